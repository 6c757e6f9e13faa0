import LabFormat
import LabShell
import ShellSyntax

extension Session {
    /// Evaluates every part of the step and scores the result; the step passes when all of them hold at once.
    mutating func check() -> [Effect] {
        var verdicts = evaluateParts()
        let earlierAnswers: [QuizRecord.State] = answers
        let settled: [Effect] = settlePredictions(atCheckWith: verdicts)
        if answers != earlierAnswers { verdicts = evaluateParts(known: verdicts) }
        let passes = verdicts.allSatisfy { $0.holds || $0.part == .goal }
        if !passes {
            records[current].hasFailedCheck = true
            offerWait(in: &verdicts)
        }
        let wasPassed = records[current].score.passed
        if !wasPassed || rules.countsImprovements {
            records[current].score.count(check: verdicts.reduce(0) { $0 + $1.points }, passes: passes)
        }
        var effects: [Effect] = settled + [.verdicts(verdicts), .points(points(ofStep: stepNumber))]
        let explanation: String? = passes && fillsExplanations ? closingText : nil
        let review = passes && fillsExplanations ? Array(risksOfStep.prefix(ReviewedRisk.maxCount)) : []
        if passes { records[current].debrief = Debrief(explanation: explanation, review: review) }
        if passes, fillsExplanations { records[current].files = unhiddenFiles }
        if passes, !wasPassed {
            effects.append(.passed(step: stepNumber, words: explanation.map { [$0] } ?? [], review: review))
            if isFinished { effects.append(.finished(points: points, of: plan.points)) }
        }
        return effects
    }

    /// The step's closing words, with values of the learner's own sandbox.
    package var closingText: String? { step.passed.map { evaluator.filled($0).markdown } }

    /// Evaluates the lab's checks and expressions on the current state.
    package var evaluator: CheckEvaluator {
        var evaluator = state.evaluator(stepStart)
        evaluator.numberStyle = plan.lab.numberStyle
        evaluator.variables = plan.values
        evaluator.knowsCause = knowsCause
        return evaluator
    }

    /// The verdicts on the step's parts, in this order: checks, built-in constraints, questions, files, exercises, goals.
    ///
    /// `known` are verdicts on the same sandbox; their checks are not run again.
    package func evaluateParts(known: [Verdict] = [], explains: Bool = true) -> [Verdict] {
        let checks = step.checks.enumerated().map { index, check in
            index < known.count && check.kind != .keep ? known[index] : verdict(check, explains: explains)
        }
        var verdicts = Self.numbered("check", checks)
        failIfScenarioChanged(&verdicts)
        verdicts += builtInVerdicts(explainsRisks: explains || isDeferred || checks.allSatisfy(\.holds))
        verdicts.withholdPointsIfConstraintIsBroken()
        verdicts += Self.numbered("quiz", step.quizzes.map(verdict))
        verdicts += Self.numbered("fill", step.fills.indices.map { verdict(fill: $0) })
        verdicts += step.queryExercises.map(verdict)
        // With deferred scoring, a goal must not reveal whether a quiz is right.
        let holds = verdicts.allSatisfy { $0.holds || isDeferred && $0.part == .quiz } && scenarioWarning == nil
        if !holds { withholdInvariantPoints(&verdicts) }
        return verdicts + Self.numbered("goal", step.goals.indices.map { verdict(goal: $0, stepHolds: holds) })
    }

    var holdsAllChecks: Bool { step.checks.allSatisfy { verdict($0, explains: false).holds } }

    private static func numbered(_ kind: String, _ verdicts: [Verdict]) -> [Verdict] {
        verdicts.enumerated().map { index, verdict in
            var verdict = verdict
            verdict.id = "\(kind)-\(index + 1)"
            return verdict
        }
    }

    /// An invariant earns no points until everything else holds, because it holds from the start.
    private func withholdInvariantPoints(_ verdicts: inout [Verdict]) {
        for index in verdicts.indices where verdicts[index].part == .keep { verdicts[index].points = 0 }
    }

    package func verdict(_ check: CheckPlan, explains: Bool) -> Verdict {
        if check.kind == .keep {
            let reasons = state.invariants.reasons(of: check.title)
            let holds = reasons.isEmpty && !check.script.assertions.isEmpty
            let part: Verdict.Part = check.isConstraint ? .constraint : .keep
            var verdict = Verdict(
                part, check.title, holds ? .holds : .fails,
                points: holds ? check.points : 0, of: check.points, reasons: reasons)
            verdict.quantity = evaluator.quantity(of: check)
            verdict.problem = problem(in: reasons.first?.message)
            return verdict
        }
        let request = requestToRunCode(before: check)
        if let request, check.script.readsTestResult { return request }
        if let error = trialError?.sentence, check.script.readsTestResult {
            var verdict = Verdict(.check, check.title, .fails, points: 0, of: check.points)
            verdict.reasons = [Reason(message: "Correct the error in your code first.")]
            verdict.problem = error
            return verdict
        }
        let tracker = fillsExplanations && !check.shows.isEmpty ? RunTracker() : nil
        let outcome = evaluator.outcome(
            of: check, measures: true, explains: explains || check.isConstraint,
            advises: state.tries.start != nil || step.hasForm,
            tracker: tracker)
        let holds = !outcome.holds.isEmpty && !outcome.holds.contains(false)
        var points = holds ? check.points : 0
        if check.kind == .each {
            points = zip(check.shares, outcome.holds).reduce(0) { $1.1 ? $0 + $1.0 : $0 }
        }
        let part: Verdict.Part = check.isConstraint ? .constraint : .check
        var verdict = Verdict(
            part, check.title, holds ? .holds : .fails, points: points,
            of: check.points, reasons: outcome.reasons)
        verdict.quantity = outcome.quantity
        verdict.failedRun = tracker?.failedRun
        verdict.passedRuns = tracker?.passedRuns ?? []
        verdict.problem = problem(in: outcome.firstReason?.message)
        verdict.adviceLine = outcome.firstReason?.adviceLine
        verdict.adviceValues = outcome.firstReason?.adviceValues ?? []
        if let request, !holds { verdict.reasons = request.reasons }
        return verdict
    }

    /// The first sentence of an advice says what is wrong. The remedy in the rest is shown only after a check.
    private func problem(in advice: String?) -> String? {
        advice.flatMap { FirstSentence.of(plan.values.plain($0)) }
    }
}
