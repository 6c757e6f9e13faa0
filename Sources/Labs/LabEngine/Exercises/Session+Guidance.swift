import BSON
import LabFormat
import LabSandbox
import LabShell
import ShellSyntax

extension Session {
    /// The journal's lines in this step, the latest first.
    private var recentLines: some Sequence<JournalLine> {
        journal.lines.reversed().prefix { $0.record.step == stepNumber }
    }

    /// The exercises that have run in this step, the latest first, with the numbers of their inputs.
    package var exerciseRuns: [(exercise: Int, input: Int)] {
        recentLines.compactMap { if case .exercise(let number, _) = $0.input { (number, $0.n) } else { nil } }
    }

    /// Whether a query exercise is open, and the learner has used the database in the shell since the last run.
    /// They may believe that this was their answer.
    package var hasUngradedQuery: Bool {
        guard step.exercises[number: openExercise]?.isQuery == true,
            !records[current].solvedExercises.contains(openExercise)
        else { return false }
        for line in recentLines {
            if case .exercise = line.input { break }
            guard case .command(let text) = line.input, text.contains("db.") || text.contains("db[") else { continue }
            if !step.commands.contains(where: CommandSpelling(text).matches) { return true }
        }
        return false
    }

    /// The verdict on a check that grades a function exercise whose test has not run; nil for any other.
    func requestToRunCode(before check: CheckPlan) -> Verdict? {
        guard let exercise = step.functionExercise, !check.holdsFromStart, state.shell.testResult == nil else {
            return nil
        }
        // Other checks can also be met from the shell or by a driver.
        let isUntouched = state.tries.start == nil && state.shell.calls.writes == stepStart.shell.calls.writes
        guard check.script.readsTestResult || check.line > exercise.block.line && isUntouched else { return nil }
        let advice = exercise.file == nil ? "Run your code first." : "Test your file first."
        return Verdict(.check, check.title, .fails, points: 0, of: check.points, reasons: [Reason(message: advice)])
    }
}

extension ExerciseResult {
    /// Points to the cause if the function's test has just failed a race.
    mutating func explainRace(in sandbox: Sandbox, since start: Sandbox) {
        guard !isCorrect, sandbox.lastRace != start.lastRace, let history = sandbox.lastRace?.failure?.history else {
            return
        }
        hint = history.strayWrite?.hint
        errorLine = history.decidingLine
    }
}

extension ResultComparison {
    /// Whether the result is empty or has other fields, so that comparing its rows tells the learner nothing.
    var differsInShape: Bool {
        guard !isEqual, !expected.rows.isEmpty else { return false }
        return actual.rows.isEmpty || actual.fields.isEmpty != expected.fields.isEmpty
            || !actual.ownFields.isEmpty || !expected.ownFields.isEmpty
    }
}
