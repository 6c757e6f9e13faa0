import LabFormat
import LabShell

extension Session {
    /// What the step's controls show; nil if it has none.
    package var settings: TrySettings? { state.tries.lastSettings ?? step.controls.map(TrySettings.init(defaultsOf:)) }

    /// Whether the next try discards commands that are neither those of a try nor shown in the step.
    package var tryDiscardsWork: Bool {
        guard state.tries.current == nil, undoHistory.count > 0 else { return false }
        if state.tries.start != nil { return true }
        return step.controls?.start == .step
            && undoHistory.inputs.reversed().prefix { $0 != Input.restart.line() }.contains {
                !step.commands.contains(where: CommandSpelling($0).matches)
            }
    }

    /// Whether time passed before the first try, which every further try includes.
    package var triesStartLate: Bool { state.tries.start?.state.hasWaited(since: stepStart) ?? false }

    /// The rows of the list of tries, with the commands that were typed after the last one.
    ///
    /// - Parameter verdicts: The current verdicts.
    package func tries(given verdicts: [Verdict]) -> TryHistory {
        var tries: TryHistory = state.tries
        if let typed = tries.typed, let settings = tries.lastSettings {
            tries.add(result(of: settings, typed: typed, verdicts: verdicts))
        }
        return tries
    }

    var triesWithTypedWork: TryHistory { state.tries.typed == nil ? state.tries : tries(given: currentVerdicts) }

    /// Whether running the solution discards the same work as a try.
    var solutionStartsWithTries: Bool { state.tries.start != nil || triesStartWithStep }

    private var triesStartWithStep: Bool { step.controls?.start == .step || step.functionExercise != nil }

    private var startOfTries: TryHistory.Start {
        state.tries.start ?? TryHistory.Start(triesStartWithStep ? stepStart : state)
    }

    /// The state in which the commands of an input begin.
    package func startState(of input: Input) -> SessionState {
        switch input {
        case .runTry: startOfTries.state
        case .exercise(let number, _) where number == step.functionExercise?.number: startOfTries.state
        case .solution(run: true) where solutionStartsWithTries: startOfTries.state
        default: state
        }
    }

    /// The `when` of the step's controls with the values of a try; nil for any other input.
    package func decidingCondition(of input: Input) -> String? {
        guard case .runTry(let text) = input, let when = step.controls?.when, var settings = self.settings,
            settings.apply(text) == nil
        else { return nil }
        return plan.values.shell(settings.inserted(into: when.text))
    }

    /// Runs a try. Controls that the text does not name keep their values.
    mutating func runTry(_ text: String, spectator: Spectator?) -> [Effect] {
        guard let block = step.controls, var settings = self.settings else {
            return [.refused("This step has no controls.", nil)]
        }
        if let problem = settings.apply(text) { return [.refused(problem, nil)] }
        let source: String = plan.values.shell(settings.inserted(into: block.run.text))
            .split(separator: "\n").filter { !$0.allSatisfy(\.isWhitespace) }.joined(separator: "\n")
        var effects: [Effect] = [.echo(source)]
        let (before, history): (SessionState, UndoHistory) = (state, undoHistory)
        let quizzes = records[current].quizzes
        effects += fromStartOfTries(as: settings.input.line()) { $0.run(source, isTry: true, spectator: spectator) }
        if effects.contains(where: { $0.failureText != nil }) {
            // Otherwise the next try would discard whatever the learner does to repair it.
            (state, undoHistory, records[current].quizzes) = (before, history, quizzes)
            return effects.filter { if case .settled = $0 { false } else { true } }
        }
        let verdicts = evaluateParts(explains: showsAdvice)
        let result: TryResult = state.tries.add(result(of: settings, verdicts: verdicts))
        return effects + [.tried(result, verdicts: verdicts)] + scenarioNotice
    }

    /// Why a constraint is broken, or else why the first check fails; nil if all hold.
    func firstProblem(in verdicts: [Verdict]) -> String? {
        let failing = verdicts.prefix(step.checks.count).first { !$0.holds }
        guard let verdict = verdicts.brokenConstraints.first ?? failing else { return nil }
        guard scenarioWarning == nil else { return "The scenario was changed." }
        return verdict.problem ?? "Not met: \(plan.values.plain(verdict.title))."
    }

    /// The verdict if all checks hold; nil in a step without checks.
    package var successSentence: String? {
        [nil, "Meets the goal.", "Meets both goals.", "Meets all goals."][min(step.taskChecks.count, 3)]
    }

    private func result(of settings: TrySettings, typed: String? = nil, verdicts: [Verdict]) -> TryResult {
        guard !isDeferred else {
            return TryResult(settings: settings, typed: typed, quantities: [], passes: false, verdict: nil, points: 0)
        }
        let checks: [Verdict] = Array(verdicts.prefix(step.checks.count))
        let problem = firstProblem(in: verdicts)
        return TryResult(
            settings: settings, typed: typed,
            quantities: zip(step.checks, checks).filter { $0.0.hasQuantity }.map { $0.1.quantity },
            passes: successSentence != nil && problem == nil, verdict: problem ?? successSentence,
            points: verdicts.filter { $0.part != .quiz }.reduce(0) { $0 + $1.points })
    }

    /// Returns to the state from which tries start and runs `body`, as one input to undo.
    mutating func fromStartOfTries(as name: String, _ body: (inout Session) -> [Effect]) -> [Effect] {
        let (before, history): (SessionState, UndoHistory) = (state, undoHistory)
        let (start, tries): (TryHistory.Start, TryHistory) = (startOfTries, triesWithTypedWork)
        restore(start.state)
        let effects: [Effect] = body(&self)
        undoHistory = history
        state.ranLines.formUnion(before.ranLines)
        state.tries = tries.returned(to: start)
        undoHistory.remember(before, before: state, after: name)
        undoHistory.extendLast(from: start.state, to: before)
        return effects
    }
}

extension Effect {
    /// Why a command was not carried out; nil for other effects.
    package var failureText: String? {
        switch self {
        case .error(let error, _): error.text
        case .failed(let text): text
        case .refused(let refusal): refusal.message
        default: nil
        }
    }
}
