import LabEngine
import LabFormat
import LabMarkup

/// Finds the enhancements that no step names, but that a text links to.
///
/// Hints and explanations are not searched, so that the appendix is the same with and without answers.
struct LinkedEnhancements {
    private let plan: LabPlan
    private var known: Set<String>

    init(_ plan: LabPlan) {
        self.plan = plan
        known = Set(plan.enhancements.map(\.id))
    }

    /// The enhancements linked from the step's text and its enhancement, transitively. Each is returned only once.
    mutating func find(in step: StepPlan) -> [Enhancement] {
        var texts = step.number == 1 ? plan.lab.intro.compactMap(\.markdown) : []
        texts += plan.lab.steps.filter { $0.id == step.id }.flatMap(\.nodes).compactMap(\.markdown)
        var found = new(in: texts, of: plan.lab.id)
        var unread = plan.enhancements.filter { $0.id == step.enhancement } + found
        while let enhancement = unread.popLast() {
            let texts = enhancement.nodes.compactMap(\.markdown) + enhancement.tips.map(\.markdown)
            let more = new(in: texts, of: enhancement.file)
            found += more
            unread += more
        }
        return found
    }

    private mutating func new(in texts: [String], of file: String) -> [Enhancement] {
        var targets: [LinkTarget] = []
        var prose = ProseMarkup(file: file, values: plan.values)
        prose.address = { target in
            targets.append(target)
            return nil
        }
        for text in texts { _ = prose.blocks(text) }
        var found: [Enhancement] = []
        for case .enhancements(let topic, let anchor) in targets {
            guard let enhancement = plan.enhancement(topic: topic, anchor: anchor) else { continue }
            if known.insert(enhancement.id).inserted { found.append(enhancement) }
        }
        return found
    }
}

extension LabNode {
    fileprivate var markdown: String? {
        switch self {
        case .prose(let text): text.markdown
        case .quiz(let quiz): quiz.ask
        case .written(let block): block.ask
        default: nil
        }
    }
}
