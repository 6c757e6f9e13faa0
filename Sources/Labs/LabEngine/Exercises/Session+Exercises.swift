import BSON
import CloudPlatform
import LabFormat
import LabSandbox
import LabShell
import QueryLanguage
import ShardCluster
import SimKernel
import Wording

extension Session {
    /// The text of an exercise's editor: the code that ran last, or else the starter code.
    package func code(of exercise: ExercisePlan, inStep number: Int) -> String {
        records[number - 1].code[exercise.number] ?? (number == stepNumber ? starter(of: exercise) : exercise.starter)
    }

    /// The text with which an editor of the current step starts. A file is as the step has found it, if it exists.
    package func starter(of exercise: ExercisePlan) -> String {
        exercise.file.flatMap { stepStart.sandbox.platform.text(ofFile: $0) }?.withoutFinalLineBreak ?? exercise.starter
    }

    /// Nil before the first run, and for a function once the sandbox has changed.
    package func lastResult(of exercise: ExercisePlan) -> ExerciseResult? { exercises.results[exercise.number] }

    /// The expected rows, to show before the first run. An exam must not show them.
    package func expectedTable(of exercise: ExercisePlan) -> ResultTable? {
        guard let grader = revealedGrader(of: exercise), grader.comparesValue else { return nil }
        return grader.expected.value.map { ResultTable(.init($0), omitting: exercise.block.ignored) }
    }

    /// Like `expectedTable`, for what the answer changes.
    package func expectedChanges(of exercise: ExercisePlan) -> [ChangeTable] {
        guard let grader = revealedGrader(of: exercise) else { return [] }
        return grader.tables(expected: grader.expected.change)
    }

    private func revealedGrader(of exercise: ExercisePlan) -> QueryGrader? {
        plan.mode == .expert || openPrediction != nil ? nil : exercises.graders[exercise.number]
    }

    /// The number of the first exercise that is not solved, or else of the last one.
    package var openExercise: Int {
        let all = step.exercises
        return all.first { !records[current].solvedExercises.contains($0.number) }?.number ?? max(all.count, 1)
    }

    /// Whether the last input was a run of an exercise with a budget.
    package var hasJustMeasuredQuery: Bool {
        guard exercises.lastRun?.input == journal.lines.count,
            case .exercise(let number, _)? = journal.lines.last?.input
        else { return false }
        return step.exercises[number: number].map { !$0.block.budget.isEmpty } ?? false
    }

    /// The session with the sandbox that the scene shows: right after a query exercise, the copy on which it ran.
    package var forScene: Session {
        var session = self
        if showsCheckedScene {
            session.state.sandboxBox = deferred?.checkedSandbox ?? stepStart.sandboxBox
        } else if withholdsTrials, trialReport != nil {
            // Their scenes would show the verdict.
            session.state.sandbox.lastRace = nil
            session.state.sandbox.lastMeasuredRequest = nil
        } else if let run = exercises.lastRun, run.input == journal.lines.count {
            session.state.sandboxBox = run.sandbox
        }
        return session
    }

    mutating func runExercise(_ number: Int, code: String, spectator: Spectator?) -> [Effect] {
        guard let exercise = step.exercises[number: number] else {
            return [noSuch("exercise", number, of: step.exercises.count)]
        }
        records[current].code[number] = code
        exercises.results[number] = nil
        if let question = openPrediction {
            let remedy = Remedy.answer(question: question.number, isOnly: step.quizzes.count == 1)
            return [.refused("Make a prediction first: \(plan.values.plain(question.ask))", remedy)]
        }
        let effects =
            exercise.test.map { runFunction(exercise, code: code, test: $0, spectator: spectator) }
            ?? runQuery(exercise, code: code)
        exercises.results[number] = effects.last?.exerciseResult
        if isDeferred, exercises.results[number]?.isCorrect == false { records[current].solvedExercises.remove(number) }
        return effects
    }

    func verdict(_ exercise: ExercisePlan) -> Verdict {
        let holds = records[current].solvedExercises.contains(exercise.number)
        let note = holds ? nil : lastResult(of: exercise).map { $0.hasError ? "The code has an error." : $0.summary }
        var verdict = Verdict(
            .exercise, exercise.title, holds ? .holds : .fails, points: holds ? exercise.points : 0,
            of: exercise.points,
            reasons: note.map { [Reason(notes: [$0])] } ?? [])
        verdict.id = exercise.taskID
        return verdict
    }

    package func grader(of exercise: ExercisePlan) -> QueryGrader {
        exercises.graders[exercise.number] ?? QueryGrader(exercise, of: plan.lab, on: state)
    }

    /// A function's result describes the sandbox, so it is outdated once that changes.
    mutating func discardFunctionResult() {
        if !exercises.results.isEmpty, let exercise = step.functionExercise { exercises.results[exercise.number] = nil }
    }

    private mutating func runQuery(_ exercise: ExercisePlan, code: String) -> [Effect] {
        let grader = grader(of: exercise)
        if !exercise.usesLabData {
            if let warning = scenarioWarning { return [.refused(warning)] }
            if !grader.writes, grader.expected.endsWithRepeatableWrite {
                return [
                    .refused(
                        "This exercise has nothing to change in your sandbox. If you made its change in the shell, undo that.",
                        nil
                    )
                ]
            }
            // Otherwise deleting the data would make any query right.
            guard grader.writes || grader.expected.value?.rows.contains(where: \.truthy) == true else {
                return [.refused("Your sandbox does not have the data for this exercise yet.", .rereadStep)]
            }
        }
        guard grader.expected.error == nil else {
            return [.failed("The lab's answer to this exercise fails.")]
        }
        var sandbox = grader.state.sandbox
        let run = grader.run(code, on: &sandbox)
        var result = ExerciseResult(number: exercise.number, output: run.result.text)
        var effects: [Effect] = run.result.outputs.isEmpty ? [] : [.output(result.output)]
        if var error = keepStages(of: run.result, code: code, exercise: exercise.number) {
            if case .undefinedName(let name)? = error.cause, state.shell.variableNames.contains(name) {
                error.hint = "Exercises do not see the shell's variables. Define \(name) in your answer."
                error.remedy = ""
            }
            result.fail(with: error, in: code)
            effects.append(.error(error, source: code))
        } else {
            judge(run, of: code, by: grader, into: &result)
            if result.isCorrect { records[current].solvedExercises.insert(exercise.number) }
            if fillsExplanations {
                exercises.lastRun = (journal.lines.count + 1, CopyOnWrite(sandbox))
                result.remarks += routingNote(of: sandbox, since: grader.state.sandbox)
                result.remarks += dataNote(on: run, of: code, by: grader)
            }
        }
        return effects + [.exercised(plan.mode == .expert ? result.withoutExpected : result)]
    }

    private func judge(_ run: QueryRun, of code: String, by grader: QueryGrader, into result: inout ExerciseResult) {
        guard let changes = grader.compare(run.change, with: grader.expected.change) else {
            result.summary =
                "Your code changes a collection of more than \(Shell.maxResultRows) documents, which is too large to compare."
            return
        }
        let values = grader.compareValue(of: run)
        let difference = changes.problem ?? values?.problem
        if let difference {
            result.summary = difference
            result.difference =
                changes.isEqual
                ? values.map(ResultDifference.init(of:)) : run.change?.edits.isEmpty == true ? .noChange : .otherChange
        } else if grader.ignoresData(code) {
            result.summary = "Your code does not read the data. Compute the result with a query."
        } else if let (variant, problem, other) = grader.problemOnVariants(code) {
            result.failedVariant = variant
            result.summary = plan.values.plain(problem)
            let boundary =
                code.contains("$gt") || code.contains("$lt") ? ", including values exactly at a boundary" : ""
            result.remarks = [
                "Your code is also tested on other data. Compare its conditions with the task\(boundary)."
            ]
            if fillsExplanations, let other { result.counterexample = grader.counterexample(for: code, on: other) }
        } else if rules.testsOnCopies, let other = grader.copiesFailed(by: code, prefersOneCopy: fillsExplanations) {
            result.summary = "Your \(grader.noun) works on this data, but not after some documents are copied."
            result.difference = .onCopies
            result.remarks = ["It must work for any documents that meet the task, whatever their ids and their number."]
            if fillsExplanations { result.counterexample = grader.counterexample(for: code, on: other) }
        } else if let excess = run.excess {
            result.summary = "The result is right, but your code \(excess.phrase)."
            result.difference = .overBudget
        } else {
            result.isCorrect = true
            result.summary = "Correct."
        }
        guard fillsExplanations else { return }
        if let values {
            result.actual = ResultTable(values.actual)
            result.expected = ResultTable(values.expected, omitting: grader.exercise.block.ignored)
            result.unmarked = ResultTable(.init(.array(values.actual.rows)))
        }
        result.changes = changes.tables
        result.ownChanges = grader.tables(own: run.change)
        if difference != nil || result.isOverBudget { result.advice = grader.wrongAnswer(like: run)?.title }
        if difference != nil {
            result.isUnfinished = !grader.writes && values?.differsInShape == true
            result.hint = QueryHints(code).silentMistake
        }
    }

    /// Explains why the learner's shell may show other data than the exercise.
    private func dataNote(on run: QueryRun, of code: String, by grader: QueryGrader) -> [String] {
        if grader.writes { return ["Each run starts from a fresh copy of the data."] }
        var own = state.sandbox
        guard grader.exercise.usesLabData, !grader.areEqual(grader.state.shell.query(code, on: &own).value, run.value)
        else { return [] }
        return ["The exercise uses the lab's data. On your own data, this code gives another result."]
    }

    /// Which shards the last query on a sharded collection asked; empty if there was none.
    private func routingNote(of sandbox: Sandbox, since start: Sandbox) -> [String] {
        sandbox.cluster.shardedNamespaces.compactMap { name in
            guard sandbox.cluster.lastUse(of: name) ?? 0 >= start.now else { return nil }
            let snapshot = sandbox.cluster.shardingSnapshot(of: name, arriving: [], since: start.now)
            guard let asked = snapshot.axis?.query?.shards.map({ snapshot.shards[$0].name }), !asked.isEmpty else {
                return nil
            }
            return "The query asked \(asked.count) of \(counted(snapshot.shards.count, "shard")): \(listed(asked))."
        }
    }

    private mutating func save(_ text: String, as file: String) -> [Effect] {
        do throws(CommandError) {
            try state.put(file: file, text: text.replacing("\r\n", with: "\n").withoutFinalLineBreak + "\n")
            return []
        } catch {
            return [.failed(error.message)]
        }
    }

    /// Runs or saves the code, and then runs its test, from the step's start. After an error, neither this run nor the
    /// previous one remains, so that no verdict or picture is about code that has been replaced.
    private mutating func runFunction(_ exercise: ExercisePlan, code: String, test: String, spectator: Spectator?)
        -> [Effect]
    {
        let before = self
        var result = ExerciseResult(number: exercise.number)
        let name = exercise.file.map { "the test of \($0)" } ?? "the run of your code"
        let effects = fromStartOfTries(as: name) { session in
            let effects = exercise.file.map { session.save(code, as: $0) } ?? session.run(code, spectator: spectator)
            return effects.contains { $0.failureText != nil }
                ? effects : effects + session.run(test, spectator: spectator)
        }
        let outputs = effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } }
        result.output = outputs.filter { $0 != trialLines }.joined(separator: "\n")
        for case .error(let error, let source) in effects {
            self = before
            if let file = exercise.file {
                // Otherwise the tasks and the graph would show the file that the step began with.
                _ = fromStartOfTries(as: name) { $0.save(code, as: file) }
                state.sandbox.show(nil)
            } else if state.tries.start != nil {
                _ = fromStartOfTries(as: name) { _ in [] }
            }
            let inFile = exercise.file.flatMap { error.located(inFile: $0, text: code) }
            let isInCode = inFile != nil || exercise.file == nil && source == code
            result.fail(
                with: inFile ?? error, in: isInCode ? code : nil,
                namesColumn: inFile != nil && error.filePosition?.column != nil)
            return (result.output.isEmpty ? [] : [.output(result.output)]) + [
                .error(inFile ?? error, source: isInCode ? code : source), .exercised(result),
            ]
        }
        let verdicts = evaluateParts(explains: showsAdvice)
        let problem = firstProblem(in: verdicts)
        result.verdicts = verdicts
        result.isCorrect = problem == nil
        result.summary = problem ?? "\(exercise.file ?? "Your code") passes the test."
        if exercise.file == nil { result.explainRace(in: state.sandbox, since: stepStart.sandbox) }
        if let line = trialError?.line { result.errorLine = line }
        return effects + [.exercised(result)]
    }
}
