/// The points of one step: the best single `:check`, minus the cost of help.
package struct StepScore: Sendable, Hashable {
    private struct Checks: Hashable {
        /// The sum of the parts that held at the best `:check`.
        var best: Int = 0
        var passed: Bool = false
        /// The most points since the step passed; help that is taken later does not reduce them.
        var secured: Int = 0
    }

    /// Points deducted for hints and revealed blanks.
    package private(set) var deductions = 0
    package private(set) var solutionRevealed = false
    private var counted: Checks = Checks()
    /// The same as `counted`, unless an earlier release recorded another result.
    private var replayed: Checks = Checks()

    package init() {}

    package var passed: Bool { counted.passed }
    /// The points that count.
    package var points: Int { points(of: counted) }

    /// What the inputs earn under the present rules.
    var replayedPoints: Int { points(of: replayed) }
    var passesInReplay: Bool { replayed.passed }

    private func points(of checks: Checks) -> Int { checks.passed ? checks.secured : afterHelp(checks.best) }

    /// The most that the step can still earn, if all of its parts together are worth `possible`.
    func attainablePoints(of possible: Int) -> Int { max(points, afterHelp(possible)) }

    /// Deductions are subtracted first, then a revealed solution halves the rest, rounded down.
    private func afterHelp(_ points: Int) -> Int {
        let left = max(0, points - deductions)
        return solutionRevealed ? left / 2 : left
    }

    /// Counts a `:check`. After the step has passed a better one still adds points, and a worse one removes none.
    package mutating func count(check points: Int, passes: Bool) {
        func updated(_ old: Checks) -> Checks {
            var checks = Checks(best: max(old.best, points), passed: old.passed || passes, secured: old.secured)
            if checks.passed { checks.secured = max(old.secured, afterHelp(checks.best)) }
            return checks
        }
        (counted, replayed) = (updated(counted), updated(replayed))
    }

    /// Replaces the points, as deferred scoring does after each input.
    mutating func set(points: Int) {
        counted.best = points
        replayed.best = points
    }

    /// Counts the result that an earlier release recorded, whatever its replay has earned.
    mutating func keep(points: Int, passed: Bool) {
        counted = Checks(best: replayed.best, passed: passed, secured: passed ? points : 0)
        // Later help is deducted from the recorded points as usual.
        if self.points != points { counted.best = (solutionRevealed ? 2 * points : points) + deductions }
    }

    /// Charges for a hint or a revealed blank and returns the cost to show. That is 0 after the step has passed, but
    /// the charge still limits what a better solution can add.
    @discardableResult
    package mutating func charge(_ cost: Int) -> Int {
        let (sum, overflow) = deductions.addingReportingOverflow(cost)
        deductions = overflow ? Int.max : sum
        return passed ? 0 : cost
    }

    /// Halves the remaining points, now and at every later `:check`; points of a passed step stay.
    package mutating func revealSolution() {
        solutionRevealed = true
    }
}
