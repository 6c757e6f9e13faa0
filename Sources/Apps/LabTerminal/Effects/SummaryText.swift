import LabFormat
import LabViews

/// The rules and commands at the end of a lab.
struct SummaryText {
    let prose: ProseView

    func lines(_ summary: LabSummary) -> [String] {
        guard !summary.isEmpty else { return [] }
        let rules: [String] = summary.rules.enumerated().flatMap { index, rule -> [String] in
            prose.wrapped(rule, first: "  \(index + 1). ", rest: "     ")
        }
        let commands: [String] = summary.commands.flatMap { command -> [String] in
            prose.code(prose.values.text(command.text), language: "mongosh")
                + prose.wrapped(command.means, first: "      ", rest: "      ")
        }
        return section(LabSummary.rulesTitle, rules) + section(LabSummary.commandsTitle, commands) + [""]
    }

    private func section(_ title: String, _ lines: [String]) -> [String] {
        lines.isEmpty ? [] : ["", prose.surface.paint("\(title):", .bold)] + lines
    }
}
