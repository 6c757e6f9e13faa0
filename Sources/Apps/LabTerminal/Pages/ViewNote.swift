import LabEngine
import LabFormat
import LabViews

/// The command that shows a live picture of the lab.
enum ViewNote {
    static func lines(_ block: ViewBlock, plan: LabPlan, surface: Surface) -> [String] {
        let title = TerminalText.cleanLine(plan.replaced(block.title))
        let call =
            switch block.kind {
            case .table where block["series"] != nil: ":chart \(title) table"
            case .chart, .table: ":chart \(title)"
            case .topology: ":topology"
            case .replication: ":replication"
            case .timeline:
                ([":timeline"] + ["last", "namespace"].compactMap { block[$0] }.map(plan.replaced))
                    .joined(separator: " ")
            }
        // A chart's command already contains its title.
        let note = call.hasPrefix(":chart") ? "See the \(block.kind.rawValue) with \(call)" : "\(title): see \(call)"
        return surface.sentence(note).map { surface.paint($0, .dim) }
    }
}
