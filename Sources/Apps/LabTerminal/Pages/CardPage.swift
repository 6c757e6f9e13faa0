import LabEngine
import LabFormat
import LabScenes
import LabViews

/// The cards of the current step as text.
struct CardPage {
    private let page: StepPage
    private let verdicts: [Verdict]

    init(_ session: Session, verdicts: [Verdict], surface: Surface) {
        page = StepPage(session, surface: surface, held: CompletedParts.titles(of: verdicts), verdicts: verdicts)
        self.verdicts = verdicts
    }

    var heading: [String] { page.heading }

    /// What follows the last card.
    var ending: [String] { Self.spaced([page.prose.footnotes(of: page.step.proseTexts), page.more(), page.goals()]) }

    func rule(number: Int, of count: Int) -> [String] {
        guard count > 1 else { return [] }
        let dash: String = page.surface.glyphs == .unicode ? "─" : "-"
        return ["", page.surface.paint("\(dash)\(dash) \(number) of \(count) \(dash)\(dash)", .dim)]
    }

    func lines(of card: Card, isCurrent: Bool) -> [String] {
        var sections: [[String]] = []
        for piece in card.pieces {
            switch piece {
            case .prose(let blocks):
                sections.append(
                    page.prose.lines(blocks.withoutSceneSentences))
            case .node(let node): sections += [page.section(node), page.blanks(node.blanks)]
            }
        }
        let tasks = isCurrent ? tasks(of: card) : []
        return Self.spaced(sections + [tasks.isEmpty ? [] : page.words()]) + tasks
    }

    func tasks(of card: Card) -> [String] {
        Self.spaced([page.goals(titled: Set(verdicts.filter { card.tasks.contains($0.id) }.map(\.title)))])
    }

    private static func spaced(_ sections: [[String]]) -> [String] {
        sections.filter { !$0.isEmpty }.flatMap { [""] + $0 }
    }
}

extension PlannedNode {
    fileprivate var blanks: [OpenBlank] {
        switch self {
        case .shell(let plan): plan.blanks
        case .fill(let plan): plan.blanks
        default: []
        }
    }
}
