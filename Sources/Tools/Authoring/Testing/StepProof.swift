import BSON
import LabEngine
import LabFormat
import LabShell
import ShellSyntax

/// The proofs of one step, each on a copy of the session that has just entered it.
struct StepProof {
    let entry: Session

    var step: StepPlan { entry.step }
    var player: RoutePlayer { RoutePlayer(entry: entry) }
    var block: Step? { entry.writtenStep }

    /// The step's solutions; a step of questions alone has one without commands.
    var routes: [Route?] { step.solutions.isEmpty ? [nil] : step.solutions }

    /// Plays a solution: none of its commands may fail, and it must pass.
    ///
    /// - Parameter isForAuthor: Whether failing checks run again to show their constants, which may be secret.
    func solution(_ route: Route?, isForAuthor: Bool = false) -> (result: ProofResult, end: Session) {
        let commands = route.map(player.commands) ?? []
        let (failure, errors, end) = player.play(step.moves(route), commands, isForAuthor: isForAuthor)
        if failure == nil, let missing = missingError(of: commands, among: errors) { return (missing, end) }
        let name =
            route.map { $0.isOwn ? "the step's own commands" : $0.name.isEmpty ? "unnamed" : $0.name } ?? "the answers"
        let line = failure?.line ?? route?.line ?? step.line
        let text = isForAuthor ? failure.map { adding(skippedCommandsOf: route, to: $0.text) } : failure?.text
        return (result(.solution, name, line: line, failure: text ?? missedPar(in: end)), end)
    }

    /// A solution must meet each goal that states its own par.
    private func missedPar(in end: Session) -> String? {
        for (index, goal) in step.goals.enumerated() where goal.par != nil {
            let verdict = end.verdict(goal: index, stepHolds: true)
            if !verdict.holds { return "It misses the goal \"\(goal.title)\" (\(TaskFailure(verdict.reasons).text))." }
        }
        return nil
    }

    /// Before anything is done, each constraint must hold, and every other check but `keep` must be false; with `each`,
    /// every assertion of it.
    func untouched() -> [ProofResult] {
        var session = entry
        let verdicts = session.verdictsOfCheck()
        session.ignoresDiagnosis = true
        let advice = entry.plan.labCase == nil ? [] : FreeAdvice.all(in: session.verdictsWithAdvice, of: session)
        return zip(step.checks, verdicts).compactMap { check, verdict in
            if check.isConstraint {
                let failure =
                    "The constraint is broken before the learner has done anything. Make it an ordinary check."
                return result(.untouched, check.title, line: check.line, failure: verdict.holds ? nil : failure)
            }
            guard check.kind != .keep else { return nil }
            let assertions = check.script.assertions.count
            let holding = session.state.evaluator(session.stepStart).run(check.script).outcomes.count(where: \.holds)
            var failure: String?
            if verdict.holds {
                failure =
                    "The check passes before the learner has done anything. Make it test the result of the step, or use `check constraint` for what must stay true."
            } else if check.kind == .each, holding > 0 {
                failure =
                    "\(holding) of its \(assertions) assertions pass before the learner has done anything. All of them must fail at that point."
            }
            var result = result(.untouched, check.title, line: check.line, failure: failure)
            result.warning = skippedCondition(in: verdict)
            result.freeAdvice = advice
            return result
        }
    }

    /// A wrong answer must fail at exactly the checks that it names, or else at any.
    func wrong(_ route: Route) -> ProofResult {
        var session = entry
        let errors = session.playEach(step.moves(route))
        session.forgetScenarioChanges()
        let allVerdicts = session.verdictsOfCheck()
        let verdicts = allVerdicts.filter { !$0.holds && $0.nameInWrongAnswer != nil }
        // A goal is missed whenever a check fails, so only the named ones count.
        let goals = allVerdicts.filter { $0.part == .goal && !$0.holds }.map(\.title).filter(route.fails.contains)
        let failing = verdicts.compactMap(\.nameInWrongAnswer) + goals
        var failure: String?
        if !route.expects(failing: failing) {
            failure =
                "It should fail \(route.expectedFailures), but fails \(Route.list(checks: failing))"
                + (player.firstError(errors, player.commands(of: route)) ?? ".")
        } else {
            // The error in a file is all that a learner reads about it.
            let texts = (route.isFileText ? errors.map(\.text) : []) + verdicts.flatMap(self.advice(in:))
            failure = missingWords(of: route, in: texts) ?? session.templateFailure
        }
        if failure == nil, let missing = missingError(of: player.commands(of: route), among: errors) { return missing }
        var result = result(.wrong, route.name, line: route.line, failure: failure)
        let advice = verdicts.flatMap(\.reasons).compactMap(\.message).first { $0.contains(FilledText.placeholder) }
        result.warning =
            advice.map { "A {{= ...}} in this advice has no value: \(ProseLiteral.unquoted($0))" }
            ?? verdicts.compactMap(skippedCondition).first ?? undeclaredError(among: errors, of: route)
        return result
    }

    /// Without a wrong answer, nothing shows that the checks reject anything but an untouched step.
    func missingWrongAnswer() -> [ProofResult] {
        let written = entry.plan.lab.steps.first { $0.line == step.line }
        guard !step.taskChecks.isEmpty, step.points > 0, written?.wrongs.isEmpty ?? false else { return [] }
        let advice = "This step has no wrong answer. Add a `shell wrong` block with a mistake that learners would make."
        return [result(.wrong, LabTest.missingAnswer, line: step.line, failure: advice).asWarning]
    }

    /// The advice of a verdict, as plain text.
    func advice(in verdict: Verdict) -> [String] { verdict.reasons.compactMap(\.message).map(entry.plan.values.plain) }

    private func missingWords(of route: Route, in advice: [String]) -> String? {
        // Figures are joined to their units by no-break spaces.
        let spaced = { (text: String) in String(text.map { $0.isWhitespace ? " " : $0 }) }
        guard let words = route.says.first(where: { words in !advice.contains { spaced($0).contains(spaced(words)) } })
        else {
            return nil
        }
        let found = advice.isEmpty ? "there is none." : "is: " + advice.joined(separator: " ")
        return "The advice should say \"\(words)\", but \(found)"
    }

    private func skippedCondition(in verdict: Verdict) -> String? {
        guard let skipped = verdict.reasons.flatMap(\.skippedConditions).first, let check = step.check(of: verdict)
        else { return nil }
        return
            "The advice on line \(check.line + skipped.line) is skipped, because its condition fails (\(skipped.error)). "
            + "Handle this state in an `if` above it, or use `?.`."
    }

    /// Each keep and each constraint must be named by a wrong answer that breaks it, in any case.
    func keeps() -> [ProofResult] {
        let wrongs: [WrongBlock] = entry.plan.lab.steps.first { $0.line == step.line }?.wrongs ?? []
        return step.checks.filter(\.holdsFromStart).map { keep in
            let isNamed = wrongs.flatMap(\.fails).contains { entry.plan.values.text($0.name) == keep.title }
            return result(
                .keep, keep.title, line: keep.line,
                failure: isNamed
                    ? nil : "No wrong answer breaks it. Add a shell wrong block with fails=\"\(keep.title)\".")
        }
    }

    /// With the blanks empty and everything else done, the step must not pass.
    func emptyBlanks() -> [ProofResult] {
        guard !step.blanks.isEmpty else { return [] }
        var session = entry
        session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for command in step.commands where command.blanks.isEmpty { _ = session.handle(.runShown(command.number)) }
        session.playEach(step.quizzes.filter { !$0.predict }.map(Move.answer))
        _ = session.verdictsOfCheck()
        let passes = session.hasPassed(step: step.number)
        return [
            result(
                .blanks, "blanks in \(entry.plan.mode.rawValue) mode", line: step.line,
                failure: passes
                    ? "The step passes with its blanks left empty. Put the blanks on values that a check depends on."
                    : nil)
        ]
    }

    func result(_ kind: ProofResult.Kind, _ subject: String, line: Int, failure: String?) -> ProofResult {
        ProofResult(kind, subject, in: entry, line: line, failure: failure)
    }

    /// A result that is only a warning in a lab that lets learners change its scenario.
    func scenarioResult(_ kind: ProofResult.Kind, _ subject: String, line: Int, failure: String) -> ProofResult {
        let found: ProofResult = result(kind, subject, line: line, failure: failure)
        return entry.plan.lab.fixesScenario ? found : found.asWarning
    }

}

extension StepProof {
    /// Warns about questions whose answer learners will round, although it must be exact.
    func fractions(after end: Session) -> [ProofResult] {
        let blocks = block?.quizzes ?? []
        return zip(step.quizzes, blocks).compactMap { quiz, block -> ProofResult? in
            guard case .expression(let source, within: nil) = quiz.response,
                let number = end.evaluator.value(source)?.double,
                !ExpectedAnswer.isClose((number * 1_000).rounded() / 1_000, to: number, within: nil)
            else { return nil }
            let message = "The answer has more than three decimals. Add `within`, so that learners can round it."
            return result(.value, "question \(quiz.number)", line: block.line, failure: message).asWarning
        }
    }

    /// Tests that the step is not fully guided: revealing every blank and running the shown commands must not pass it.
    ///
    /// A step with a question is never fully guided, because commands do not answer it. A prediction does not count,
    /// because it never blocks a step.
    func shownCommandsOnly() -> ProofResult {
        result(
            .shownCommandsOnly, "the shown commands", line: step.line,
            failure: step.quizzes.allSatisfy(\.predict) && shownCommandsSolveTasks
                ? "The shown commands alone pass this step, and another step is already fully guided. Show fewer commands, and move the rest to a `shell solution`."
                : nil)
    }

    /// Whether the step has checks or files, and the shown commands with their blanks revealed get all of them right.
    var shownCommandsSolveTasks: Bool {
        var session = entry
        session.playEach(step.quizzes.filter(\.predict).map(Move.answer))
        for node in step.nodes {
            switch node {
            case .fill(let fill): session.playEach(fill.blanks.map(Move.fill))
            case .shell(let shell):
                session.playEach(shell.blanks.map(Move.fill))
                for command in shell.commands { _ = session.handle(.runShown(command.number)) }
            case .controls: _ = session.handle(.runTry(""))
            default: break
            }
        }
        let tasks = session.verdictsOfCheck().filter { $0.part != .quiz && $0.part != .goal }
        return tasks.count > tasks.constraints.count && tasks.allSatisfy(\.holds)
    }
}
