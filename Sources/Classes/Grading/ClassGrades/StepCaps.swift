import Classroom
import LabEngine
import LabFormat
import LabLibrary
import Storage

/// Giving up a step shows the solved state of all steps up to it. If the solutions were withheld, those steps earn no
/// more in the learner's other attempts than they had earned by then.
struct StepCaps {
    private let rules: CourseRules
    /// By step id, as a fraction of the step's points, because modes and editions can differ in both.
    private var shares: [String: Double] = [:]

    /// - Parameter attempts: Those of one learner on one lab, oldest first.
    init(_ attempts: [MemberAttempt], rules: CourseRules) throws(ProgressError) {
        self.rules = rules
        for source in attempts where source.capsOthers {
            for (index, step) in source.status.steps.enumerated() {
                guard let time = step.gaveUp else { continue }
                let earlier: [MemberAttempt] = attempts.filter {
                    $0.isGradedWork && ($0.attempt.id <= source.attempt.id || $0.attempt.began < time)
                }
                let best: [String: Double] = try bestShares(in: earlier, at: time)
                for id in try steps(of: source).prefix(index + 1).map(\.id) {
                    shares[id] = min(shares[id] ?? 1, best[id] ?? 0)
                }
            }
        }
    }

    /// The attempt with the points that count in its histories.
    func applied(to work: MemberAttempt) throws(ProgressError) -> MemberAttempt {
        guard !shares.isEmpty else { return work }
        let limits: [Int] = try steps(of: work).map { Int((Double($0.points) * (shares[$0.id] ?? 1)).rounded()) }
        let cap = { (entry: Activity.Reached) -> Activity.Reached in
            let excess: Int = zip(work.status.split(entry.points), limits).reduce(0) { $0 + max($1.0 - $1.1, 0) }
            return Activity.Reached(clock: entry.clock, points: entry.points - excess)
        }
        var capped: MemberAttempt = work
        (capped.status.history, capped.status.uncheckedHistory) = (
            work.status.history.map(cap), work.status.uncheckedHistory.map(cap)
        )
        return capped
    }

    private func bestShares(in attempts: [MemberAttempt], at time: Int64) throws(ProgressError) -> [String: Double] {
        var best: [String: Double] = [:]
        for work in attempts {
            let entries: [Activity.Reached] = work.status.history + work.status.uncheckedHistory
            let total: Int = entries.filter { $0.clock ?? .min <= time }.map(\.points).max() ?? 0
            for (step, points) in zip(try steps(of: work), work.status.split(total)) {
                best[step.id] = max(best[step.id] ?? 0, Double(points) / Double(max(step.points, 1)))
            }
        }
        return best
    }

    private func steps(of work: MemberAttempt) throws(ProgressError) -> [Step] {
        try rules.playedLab(work.attempt.header)?.steps(playedIn: work.attempt.header.mode) ?? []
    }
}

extension AttemptStatus {
    /// A total that the attempt had at some time, by step. The points of a step are final once the next one starts.
    fileprivate func split(_ total: Int) -> [Int] {
        var rest: Int = total
        return steps.indices.map { index in
            let points: Int = index == steps.count - 1 ? rest : min(rest, steps[index].points)
            rest -= points
            return points
        }
    }
}
