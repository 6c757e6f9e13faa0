import Wording

/// A step for which an earlier release recorded more than its inputs earn under the present rules.
package struct UnconfirmedStep: Sendable, Hashable, Codable, CustomStringConvertible {
    /// From 1.
    package let step: Int
    package let claimedPoints: Int
    package let claimedPass: Bool
    package let replayedPoints: Int
    package let replayedPass: Bool

    /// Nil if the replay has earned at least the recorded result.
    init?(step: Int, score: StepScore) {
        guard score.points > score.replayedPoints || score.passed && !score.passesInReplay else { return nil }
        self.step = step
        claimedPoints = score.points
        claimedPass = score.passed
        replayedPoints = score.replayedPoints
        replayedPass = score.passesInReplay
    }

    package var description: String {
        let failure = claimedPass && !replayedPass ? " and does not pass" : ""
        return
            "step \(step) claims \(counted(claimedPoints, "point")), but its replay earns \(replayedPoints)\(failure)"
    }
}

extension [UnconfirmedStep] {
    package var text: String { map(\.description).joined(separator: "; ") }
}
