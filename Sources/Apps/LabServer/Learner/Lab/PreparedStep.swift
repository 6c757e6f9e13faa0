import LabEngine
import LabFormat
import LabMarkup

/// A step's cards and rendered texts, which are kept from one input to the next.
final class PreparedStep: Sendable {
    /// What the texts depend on, besides the attempt's lab, seed and mode.
    struct Key: Equatable {
        let number: Int
        let names: PartNames
        let isReadOnly: Bool
    }

    let key: Key
    let cards: [Card]
    let texts = ProseCache()

    init(_ key: Key, of plan: LabPlan) {
        self.key = key
        cards =
            CardCutter(
                introduction: key.number == 1 ? Self.introduction(of: plan.lab) : [],
                nodes: plan.steps[key.number - 1].shownNodes, values: plan.values
            ).cards
    }

    private static func introduction(of lab: Lab) -> [PlannedNode] {
        lab.intro.compactMap { node in
            switch node {
            case .prose(let text): .prose(text)
            case .code(let block): .code(block)
            case .view(let block): .picture(block)
            default: nil
            }
        }
    }
}
