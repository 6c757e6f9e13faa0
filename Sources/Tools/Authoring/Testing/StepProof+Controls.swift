package import LabEngine
import LabFormat

extension StepProof {
    /// A try with the default values must run without an error.
    func defaultTry() -> [ProofResult] {
        guard let block = step.controls else { return [] }
        let settings = TrySettings(defaultsOf: block)
        let failure: String? = TryOutcome(of: settings, from: entry.beforeControls).failure
        return [result(.controls, settings.input.line(), line: block.line, failure: failure)]
    }

    /// Each form must run without an error, with its `solution` or its defaults, at some point of the step.
    func forms() -> [ProofResult] {
        guard step.hasForm else { return [] }
        var sessions = [entry.beforeControls, entry]
        for move in step.moves(routes[0]) {
            var session = sessions[sessions.count - 1]
            session.playEach([move])
            sessions.append(session)
        }
        return step.nodes.compactMap { node in
            // A text field may have no usable default.
            guard case .form(let form) = node,
                !form.block.controls.contains(where: { $0.isText && $0.solution.value.isEmpty })
            else { return nil }
            let commands = [form.command(TrySettings(solutionOf: form.block)), form.example]
            var errors: [String] = []
            for session in sessions {
                for command in commands {
                    var copy = session
                    guard let error = copy.handle(.command(command)).compactMap(\.failureText).first else { return nil }
                    errors.append(error)
                }
            }
            let failure = "This form fails with its defaults and with its `solution`: \(errors[0])"
            return result(.controls, Self.shortened(commands[0]), line: form.block.line, failure: failure)
        }
    }

    /// Tests a sample of the controls' combinations.
    ///
    /// - Parameter end: The state after the first solution.
    /// - Parameter isFirstSeed: Further seeds get a wider sample, and need not pass with the controls' `solution`.
    func controls(solvedAt end: Session, isFirstSeed: Bool) -> [ProofResult] {
        guard let block = step.controls, !step.checks.isEmpty else { return [] }
        var sample = ControlSample(block, from: entry.beforeControls)
        var warnings: [ProofResult] = []
        if !sample.play(sample.grid.solution).passes {
            // The step may need typed commands as well.
            var later = ControlSample(block, from: end)
            let reference: TryOutcome = later.play(later.grid.solution)
            let advice = "These settings do not pass the step. Give each control a `solution` that does."
            let settings = sample.grid.settings(at: sample.grid.solution)
            let finding = result(
                .controls, settings.input.line(), line: block.line, failure: reference.failure ?? advice)
            if isFirstSeed, sample.grid.sliders.isEmpty {
                // Choices that are only there to explore need no solution, and no setting of them passes.
                sample.fill(isWide: false)
                let isWrong = !reference.passes && settings != TrySettings(defaultsOf: block)
                if isWrong || sample.points.contains(where: { sample[$0]?.passes == true }) {
                    warnings = [finding.asWarning]
                }
            } else if isFirstSeed, !reference.passes {
                return [finding]
            }
            if reference.passes { sample = later }
        }
        sample.fill(isWide: !isFirstSeed)
        let findings: [ProofResult] = sample.grid.sliders.flatMap { gaps(in: sample, along: $0) } + flips(in: sample)
        let passed: ProofResult = result(.controls, "a sample of the settings", line: block.line, failure: nil)
        let hasPassed = findings.allSatisfy { $0.noteLine != nil }
        return warnings + (isFirstSeed ? extremes(in: sample) : []) + findings + (hasPassed ? [passed] : [])
    }

    /// With the other controls at their `solution`, each end of a slider must fail the step or have a cost.
    private func extremes(in sample: ControlSample) -> [ProofResult] {
        guard let reference = sample[sample.grid.solution] else { return [] }
        var results: [ProofResult] = []
        for index in sample.grid.sliders {
            let control: Control = sample.grid.block.controls[index]
            for option in [0, control.options.count - 1] {
                let point: ControlSample.Point = sample.grid.solution.with(option, at: index)
                guard let extreme = sample[point] else { continue }
                let failure: String? =
                    extreme.passes && !extreme.costsMore(than: reference)
                    ? "The step passes with \(control.name) at its extreme of \(control.options[option].value), at no higher cost than the solution. Add a check, quantity or goal for what this setting costs."
                    : extreme.failure
                let subject = sample.grid.settings(at: point).input.line()
                results.append(result(.controls, subject, line: sample.grid.block.line, failure: failure))
            }
        }
        return results
    }

    /// The values of a slider that fail between two that pass, up to the first that no comment allows.
    private func gaps(in sample: ControlSample, along slider: Int) -> [ProofResult] {
        var results: [ProofResult] = []
        let control: Control = sample.grid.block.controls[slider]
        for point in sample.points {
            let checks: [CheckPlan] = reported(of: sample[point]?.failing)
            guard let check = checks.first else { continue }
            let passing: [Int] = sample.line(through: point, along: slider).filter { sample[$0]?.passes == true }
                .map { $0[slider] }
            guard let below = passing.last(where: { $0 < point[slider] }),
                let above = passing.first(where: { $0 > point[slider] })
            else { continue }
            let values: [String] = [point[slider], below, above].map { control.options[$0].value }
            let failure: String =
                "The check \"\(check.title)\" fails with \(control.name) at \(values[0]), although \(values[1]) and \(values[2]) pass. Judge the worst of several timings, or move the limit away from these results. \(Self.exception)"
            results += checks.map { finding(about: sample.grid.settings(at: point), in: $0, failure: failure) }
            if check.noteLine(for: .controls) == nil { break }
        }
        return results
    }

    /// For each check, the first try whose verdict it changes when the run is a little longer.
    private func flips(in sample: ControlSample) -> [ProofResult] {
        var results: [ProofResult] = []
        for point in sample.points {
            guard let outcome = sample[point] else { continue }
            let checks = reported(of: outcome.flipping).filter { check in !results.contains { $0.line == check.line } }
            guard let check = checks.first else { continue }
            let (first, then): (String, String) = outcome.passes ? ("passes", "fails") : ("fails", "passes")
            let failure: String =
                "The check \"\(check.title)\" \(first) after this try, but \(then) after a further `\(TryOutcome.longer)`. Measure over a longer time, or move the limit away from this result. \(Self.exception)"
            results += checks.map { finding(about: sample.grid.settings(at: point), in: $0, failure: failure) }
        }
        return results
    }

    private static let exception: String = "If it is intended, add `// controls ok: reason` to the check."

    private func finding(about settings: TrySettings, in check: CheckPlan, failure: String) -> ProofResult {
        var found = scenarioResult(.controls, settings.input.line(), line: check.line, failure: failure)
        found.noteLine = check.noteLine(for: .controls)
        return found
    }

    /// The first of some checks that is not exempt. If all are, it returns all, because each needs its comment.
    private func reported(of indices: [Int]?) -> [CheckPlan] {
        let checks = (indices ?? []).map { step.checks[$0] }
        return checks.first { $0.noteLine(for: .controls) == nil }.map { [$0] } ?? checks
    }
}

extension Session {
    /// The session after the predictions and the shown commands above the controls.
    package var beforeControls: Session {
        var session = self
        session.playEach(step.quizzes.filter(\.locksShell).map(Move.answer))
        for node in step.nodes {
            if case .controls = node { break }
            session.playEach(node.moves)
        }
        return session
    }
}
