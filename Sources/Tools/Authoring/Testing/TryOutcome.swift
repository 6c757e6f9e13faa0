import LabEngine
import LabFormat

/// What the proofs need to know about one try.
struct TryOutcome {
    /// What a learner adds to a try with the page's shortest wait.
    static let longer: String = #"wait("1m")"#

    /// Why the try could not be run.
    private(set) var failure: String?
    private(set) var passes: Bool = false
    /// The indices of the checks that fail.
    private(set) var failing: [Int] = []
    /// If the verdict on the try is different after `longer`, the checks that make it so.
    private(set) var flipping: [Int] = []
    /// The step's quantities and goals, signed so that lower is better.
    private var costs: [Double?] = []

    init(of settings: TrySettings, from start: Session, waitsLonger: Bool = false) {
        var session: Session = start
        let effects: [Effect] = session.handle(settings.input)
        guard case .tried(let result, let verdicts)? = effects.last else {
            failure = "This try fails: " + effects.compactMap(\.failureText).joined(separator: " ")
            return
        }
        failure = session.templateFailure
        passes = result.passes
        failing = start.step.checks.indices.filter { !verdicts[$0].holds }
        costs = result.quantities.map { quantity -> Double? in
            guard let quantity, let value = quantity.value else { return nil }
            return quantity.isMinimum ? -value : value
        }
        for goal in start.step.goals {
            let value: Double? = session.value(of: goal)
            costs.append(goal.better == .lower ? value : value.map { -$0 })
        }
        if waitsLonger { flipping = flips(after: session) }
    }

    func costsMore(than other: TryOutcome) -> Bool {
        zip(costs, other.costs).contains { own, others in
            if let own, let others { own > others } else { false }
        }
    }

    private func flips(after end: Session) -> [Int] {
        var session: Session = end
        _ = session.perform(.command(Self.longer))
        let checks: [CheckPlan] = end.step.checks
        func holds(_ index: Int) -> Bool { session.verdict(checks[index], explains: false).holds }
        if passes { return checks.indices.filter { !holds($0) } }
        // Checks can be slow, and those that failed are the most likely to fail again.
        let order: [Int] = failing + checks.indices.filter { !failing.contains($0) }
        return order.allSatisfy(holds) ? failing : []
    }
}
