import BSON
import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import SimKernel
import Wording

extension Session {
    /// The text of an exercise's editor: the code that ran last, or else the starter code.
    package func code(of exercise: ExercisePlan, inStep number: Int) -> String {
        records[number - 1].code[exercise.number] ?? exercise.starter
    }

    /// Nil before the first run, and for a function once the sandbox has changed.
    package func lastResult(of exercise: ExercisePlan) -> ExerciseResult? { exercises.results[exercise.number] }

    /// The expected rows, to show before the first run. An exam must not show them.
    package func expectedTable(of exercise: ExercisePlan) -> ResultTable? {
        guard plan.mode != .expert, openPrediction == nil else { return nil }
        return exercises.graders[exercise.number]?.expected?.value.map { ResultTable(.init($0)) }
    }

    /// The number of the first exercise that is not solved, or else of the last one.
    package var openExercise: Int {
        let all = step.exercises
        return all.first { !records[current].solvedExercises.contains($0.number) }?.number ?? max(all.count, 1)
    }

    /// The session for the scene. Right after a query exercise, it has the copy on which that query ran.
    package var showingLastQuery: Session {
        guard let run = exercises.lastRun, run.input == journal.lines.count else { return self }
        var session = self
        session.state.sandboxBox = run.sandbox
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
            exercise.test.map { runFunction(number, code: code, test: $0, spectator: spectator) }
            ?? runQuery(exercise, code: code)
        exercises.results[number] = effects.last?.exerciseResult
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

    func grader(of exercise: ExercisePlan) -> QueryGrader {
        exercises.graders[exercise.number] ?? QueryGrader(exercise, on: state)
    }

    /// A function's result describes the sandbox, so it is outdated once that changes.
    mutating func discardFunctionResult() {
        if !exercises.results.isEmpty, let exercise = step.functionExercise { exercises.results[exercise.number] = nil }
    }

    private mutating func runQuery(_ exercise: ExercisePlan, code: String) -> [Effect] {
        let grader = grader(of: exercise)
        if !exercise.usesLabData {
            if let warning = scenarioWarning { return [.refused(warning)] }
            // Otherwise deleting the data would make any query right.
            guard grader.expected?.value?.rows.contains(where: \.truthy) == true else {
                return [.refused("Your sandbox does not have the data for this exercise yet.", .rereadStep)]
            }
        }
        guard let expected = grader.expected?.value else {
            return [.failed("The lab's answer to this exercise fails.")]
        }
        var sandbox = grader.state.sandbox
        let run = grader.state.shell.query(code, on: &sandbox)
        var result = ExerciseResult(number: exercise.number, output: run.text)
        var effects: [Effect] = run.outputs.isEmpty ? [] : [.output(run.text)]
        if let error = keepStages(of: run, code: code, exercise: exercise.number) {
            result.fail(with: error, in: code)
            effects.append(.error(error, source: code))
        } else if let value = run.value {
            let comparison = grader.compare(value, with: expected)
            let problem = comparison.problem ?? grader.problemOnOtherData(code).map(plan.values.plain)
            result.isCorrect = problem == nil
            result.summary = problem ?? "Correct."
            if result.isCorrect { records[current].solvedExercises.insert(exercise.number) }
            if fillsExplanations {
                exercises.lastRun = (journal.lines.count + 1, CopyOnWrite(sandbox))
                result.notes = routingNote(of: sandbox, since: grader.state.sandbox)
                explain(&result, of: code, comparison, by: grader)
            }
        }
        return effects + [.exercised(plan.mode == .expert ? result.withoutExpected : result)]
    }

    private func explain(
        _ result: inout ExerciseResult, of code: String, _ comparison: ResultComparison, by grader: QueryGrader
    ) {
        let value = BSONValue.array(comparison.actual.rows)
        result.actual = ResultTable(comparison.actual)
        result.expected = ResultTable(comparison.expected)
        result.unmarked = ResultTable(.init(value))
        if !comparison.isEqual {
            result.advice =
                grader.exercise.wrongs.first { grader.areEqual(value, grader.run($0.code, isAuthors: true).value) }?
                .title
            result.isUnfinished = comparison.differsInShape
            result.hint = QueryHints(code).silentMistake
        }
        if comparison.isEqual, !result.isCorrect {
            result.notes.append(
                "These tables match, but your code also runs on other data. It must not depend on particular documents."
            )
        }
        var own = state.sandbox
        if grader.exercise.usesLabData, !grader.areEqual(grader.state.shell.query(code, on: &own).value, value) {
            result.notes.append("The exercise uses the lab's data. On your own data, this code gives another result.")
        }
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

    /// Runs the code and then its test from the step's start. After an error, the sandbox is as it was before.
    private mutating func runFunction(_ number: Int, code: String, test: String, spectator: Spectator?) -> [Effect] {
        let before = self
        var result = ExerciseResult(number: number)
        let effects = fromStartOfTries(as: "the run of your code") { session in
            let effects = session.run(code, spectator: spectator)
            return effects.contains { $0.failureText != nil }
                ? effects : effects + session.run(test, spectator: spectator)
        }
        result.output = effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } }.joined(
            separator: "\n")
        for case .error(let error, let source) in effects {
            self = before
            result.fail(with: error, in: source == code ? code : nil)
            return (result.output.isEmpty ? [] : [.output(result.output)]) + [
                .error(error, source: source), .exercised(result),
            ]
        }
        let verdicts = currentVerdicts
        let problem = firstProblem(in: verdicts)
        result.verdicts = verdicts
        result.isCorrect = problem == nil
        result.summary = problem ?? "Your code passes the test."
        result.explainRace(in: state.sandbox, since: stepStart.sandbox)
        return effects + [.exercised(result)]
    }
}
