import BSON
import LabFormat

extension Session {
    /// A goal earns points once the step passes, by how close its value is to par; it never prevents the step from passing.
    package func verdict(goal index: Int, stepHolds: Bool) -> Verdict {
        let goal = step.goals[index]
        let pars = records[current].pars
        guard let par = pars.indices.contains(index) ? pars[index] : nil else {
            return Verdict(
                .goal, goal.title, .fails, points: 0, of: goal.points,
                reasons: [Reason(assertion: goal.value, notes: ["the lab defines no target for this goal"])])
        }
        guard let value = value(of: goal) else {
            return Verdict(
                .goal, goal.title, .fails, points: 0, of: goal.points,
                reasons: [Reason(assertion: goal.value, notes: ["no data yet"])])
        }
        let earned = GolfScore.points(goal.points, value: value, par: par, better: goal.better)
        let reached = earned == goal.points
        if reached, !stepHolds {
            return Verdict(
                .goal, goal.title, .fails, points: 0, of: goal.points,
                reasons: [Reason(notes: ["counts once the other tasks are done"])])
        }
        return Verdict(
            .goal, goal.title, reached ? .holds : .fails, points: stepHolds ? earned : 0, of: goal.points,
            reasons: reached ? [] : [Self.shortfall(goal, value: value, par: par)])
    }

    /// Nil unless it is a finite number.
    package func value(of goal: GoalPlan) -> Double? {
        var evaluator = state.evaluator(stepStart)
        evaluator.provide(ViewBlock.actionsName, as: .array(actions.map(\.value)))
        guard let number = evaluator.value(goal.value)?.double, number.isFinite else { return nil }
        return number
    }

    private static func shortfall(_ goal: GoalPlan, value: Double, par: Double) -> Reason {
        let direction = goal.better == .lower ? "less" : "more"
        func text(_ number: Double) -> String { QuantityText.joined(figure(number), unit: goal.unit) }
        return Reason(
            assertion: goal.value,
            notes: ["you have \(text(value)); full points at \(text(par)) or \(direction)"],
            message: "This goal is optional. You can improve it and check again until you start the next step.")
    }

    /// Formats with at most three decimals: 12, 0.125.
    private static func figure(_ value: Double) -> String {
        let rounded = (value * 1_000).rounded() / 1_000
        return Int(exactly: rounded).map { "\($0)" } ?? "\(rounded)"
    }

    /// Each goal's own par, or else the best value that a solution reaches when it is played from the step's start.
    func pars() -> [Double?] {
        var best: [Double?] = step.goals.map(\.par)
        guard best.contains(nil) else { return best }
        let ends = step.solutions.map { route in
            var trial = self
            trial.deferred = nil
            _ = trial.play(route)
            return trial
        }
        // Starting from the learner's state, a solution may fail and reach a value that no passing solution can.
        let passing = ends.filter(\.holdsAllChecks)
        for trial in passing.isEmpty ? ends : passing {
            for (index, goal) in step.goals.enumerated() where goal.par == nil {
                guard let value = trial.value(of: goal) else { continue }
                best[index] = best[index].map { goal.better == .lower ? min($0, value) : max($0, value) } ?? value
            }
        }
        return best
    }
}

/// Points for a value at a goal.
enum GolfScore {
    /// All points at par or better; otherwise in proportion to the ratio of value and par, rounded down.
    ///
    /// Ratios need positive numbers: worse than par, a zero or negative value or par earns nothing.
    static func points(_ points: Int, value: Double, par: Double, better: GoalBlock.Better) -> Int {
        let reached = better == .lower ? value <= par : value >= par
        if reached { return points }
        guard value > 0, par > 0, value.isFinite, par.isFinite else { return 0 }
        let ratio = better == .lower ? par / value : value / par
        return Int((Double(points) * ratio).rounded(.down))
    }
}
