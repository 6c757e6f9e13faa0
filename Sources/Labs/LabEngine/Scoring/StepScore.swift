/// The points of one step: the best single `:check`, minus the cost of help.
package struct StepScore: Sendable, Hashable {
    /// The sum of the parts that held at the best `:check`.
    package private(set) var best = 0
    /// Points deducted for hints and revealed blanks.
    package private(set) var deductions = 0
    package private(set) var solutionRevealed = false
    package private(set) var passed = false
    /// The most points since the step passed; help that is taken later does not reduce them.
    private var secured = 0

    package init() {}

    /// A step that has already passed with these points.
    init(passedWith points: Int) {
        best = points
        secured = points
        passed = true
    }

    /// The points that count.
    package var points: Int { passed ? secured : earned }

    /// Deductions are subtracted first, then a revealed solution halves the rest, rounded down.
    private var earned: Int {
        let left = max(0, best - deductions)
        return solutionRevealed ? left / 2 : left
    }

    /// Counts a `:check`. After the step has passed a better one still adds points, and a worse one removes none.
    package mutating func count(check points: Int, passes: Bool) {
        best = max(best, points)
        passed = passed || passes
        if passed { secured = max(secured, earned) }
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
