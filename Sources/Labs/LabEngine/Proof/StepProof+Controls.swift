import LabFormat

extension StepProof {
    /// A try with the default values must run without an error.
    func defaultTry() -> [ProofResult] {
        guard let block = step.controls else { return [] }
        let settings = TrySettings(defaultsOf: block)
        let failure: String? = outcome(of: settings, from: beforeControls).failure
        return [result(.controls, settings.input.line(), line: block.line, failure: failure)]
    }

    /// With the other controls at their `solution`, each end of a slider must fail the step or have a cost.
    func sliderExtremes() -> [ProofResult] {
        guard let block = step.controls else { return [] }
        let sliders: [Int] = block.controls.indices.filter {
            if case .slider = block.controls[$0].kind { true } else { false }
        }
        guard !sliders.isEmpty, !step.checks.isEmpty else { return [] }
        var solved = TrySettings(defaultsOf: block)
        solved.chosen = block.controls.map(\.solution)
        var start: Session = beforeControls
        var reference: TryOutcome = outcome(of: solved, from: start)
        if !reference.passes {
            // The step may need typed commands as well.
            start = solution(routes[0]).end
            reference = outcome(of: solved, from: start)
        }
        guard reference.passes else {
            let failure: String = "These settings do not pass the step. Give each control a `solution` that does."
            return [result(.controls, solved.input.line(), line: block.line, failure: reference.failure ?? failure)]
        }
        var results: [ProofResult] = []
        for index in sliders {
            let control: Control = block.controls[index]
            for option in [control.options[0], control.options[control.options.count - 1]] {
                var settings: TrySettings = solved
                settings.chosen[index] = option
                let extreme: TryOutcome = outcome(of: settings, from: start)
                let failure: String? =
                    extreme.passes && !extreme.costsMore(than: reference)
                    ? "The step passes with \(control.name) at its extreme of \(option.value), at no higher cost than the solution. Add a check, quantity or goal for what this setting costs."
                    : extreme.failure
                results.append(result(.controls, settings.input.line(), line: block.line, failure: failure))
            }
        }
        return results
    }

    /// The session after the predictions and the shown commands above the controls.
    private var beforeControls: Session {
        var session: Session = entry
        session.playEach(step.quizzes.filter(\.locksShell).map(Move.answer))
        for node in step.nodes {
            if case .controls = node { break }
            session.playEach(node.moves)
        }
        return session
    }

    private func outcome(of settings: TrySettings, from start: Session) -> TryOutcome {
        var session: Session = start
        let effects: [Effect] = session.handle(settings.input)
        guard case .tried(let result, _)? = effects.last else {
            return TryOutcome(failure: "This try fails: " + effects.compactMap(\.failureText).joined(separator: " "))
        }
        var costs: [Double?] = result.quantities.map { quantity -> Double? in
            guard let quantity, let value = quantity.value else { return nil }
            return quantity.isMinimum ? -value : value
        }
        for goal in step.goals {
            let value: Double? = session.state.number(goal.value, stepStart: session.stepStart)
            costs.append(goal.better == .lower ? value : value.map { -$0 })
        }
        return TryOutcome(passes: result.holdsAllChecks, costs: costs)
    }
}

private struct TryOutcome {
    var failure: String?
    var passes: Bool = false
    /// The step's quantities and goals, signed so that lower is better.
    var costs: [Double?] = []

    func costsMore(than other: TryOutcome) -> Bool {
        zip(costs, other.costs).contains { own, others in
            if let own, let others { own > others } else { false }
        }
    }
}
