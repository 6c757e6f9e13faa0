package import LabEngine

/// What attempts are ranked by: the most points reached before the deadline.
///
/// With equal points, more passed steps win, then the attempt that reached its points first.
package struct AttemptScore: Sendable, Comparable {
    package let points: Int
    private let passedSteps: Int
    /// When the points were reached, in seconds since 1970; `.max` if that is not known.
    package let reached: Int64

    /// A stored attempt as it stands now.
    package init(_ summary: AttemptSummary) {
        points = summary.status.points
        passedSteps = summary.status.passedSteps
        reached = .max
    }

    /// An attempt as it stood at the deadline, by the learner's clock. Help taken later costs no points.
    package init(history: [Activity.Reached], passedSteps: Int, deadline: Int64? = nil, unchecked: Int = 0) {
        let change = history.last { ($0.clock ?? .min) <= deadline ?? .max }
        points = (change?.points ?? 0) + unchecked
        self.passedSteps = passedSteps
        reached = change?.clock ?? .max
    }

    package static func < (first: AttemptScore, second: AttemptScore) -> Bool {
        (first.points, first.passedSteps, second.reached) < (second.points, second.passedSteps, first.reached)
    }
}

extension Sequence {
    /// The attempt that counts; the last of several with the same score.
    package func best(by score: (Element) -> AttemptScore) -> Element? {
        map { (attempt: $0, score: score($0)) }.reversed().max { $0.score < $1.score }?.attempt
    }
}
