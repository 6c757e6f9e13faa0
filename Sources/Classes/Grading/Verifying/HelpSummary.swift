package import LabEngine
import Wording

/// The help that a learner took, in words.
package enum HelpSummary {
    /// Such as "2 hints, 1 solution"; empty if there was none.
    package static func text(hints: Int, revealedBlanks: Int, solutions: Int, givenUpSteps: Int?) -> String {
        [
            (hints, "hint"), (revealedBlanks, "revealed blank"), (solutions, "solution"),
            (givenUpSteps ?? 0, "given-up step"),
        ].filter { $0.0 > 0 }
            .map { counted($0, $1) }.joined(separator: ", ")
    }

    /// Such as "1 solution (lab mode, attempt 1); 2 hints (practice)".
    package static func text(ofOtherAttempts help: [HelpTaken]) -> String {
        help.filter { !$0.isEmpty }.map { taken in
            let attempt = taken.practice ? "practice" : "\(taken.mode) mode, attempt \(taken.attempt)"
            return
                "\(text(hints: taken.hints, revealedBlanks: taken.revealedBlanks, solutions: taken.solutions, givenUpSteps: taken.givenUpSteps)) (\(attempt))"
        }.joined(separator: "; ")
    }
}
