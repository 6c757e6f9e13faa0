import LabEngine
import LabHosting

/// The result of the author's answer that the preview has played.
struct PreviewOutcome: Sendable {
    let text: String
    /// Whether it is the outcome that the lab declares.
    let isExpected: Bool

    /// Nil if no answer was played.
    init?(_ verdicts: [Verdict], of start: PracticeStart, in plan: LabPlan) {
        let open = verdicts.filter { !$0.holds && $0.part != .goal }
        switch start.answer {
        case nil: return nil
        case .solution:
            isExpected = open.isEmpty
            text =
                isExpected
                ? "The solution passes this step."
                : "The solution does not pass this step. Failing: \(Self.list(open.map(\.title)))."
        case .wrong(let number):
            let wrongs = plan.steps.indices.contains(start.step - 1) ? plan.steps[start.step - 1].wrongs : []
            guard wrongs.indices.contains(number - 1) else { return nil }
            let wrong = wrongs[number - 1]
            let failing = open.filter { $0.part == .check || $0.part == .keep }.map(\.title)
            isExpected = Set(failing) == Set(wrong.fails)
            let found = "\"\(wrong.name)\" fails \(Self.list(failing))"
            text = isExpected ? "\(found), as expected." : "\(found). Expected it to fail \(Self.list(wrong.fails))."
        }
    }

    private static func list(_ titles: [String]) -> String {
        titles.isEmpty ? "no task" : titles.map { "\"\($0)\"" }.joined(separator: " and ")
    }
}
