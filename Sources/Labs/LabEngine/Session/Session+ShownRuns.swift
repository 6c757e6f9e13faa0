import BSON
package import LabFormat
package import LabSandbox
import LabShell
package import SimKernel

/// A run of a check that its author has marked with a `show` block.
package struct ShownRun: Sendable {
    /// The check's position in its step, from 1.
    package let check: Int
    package let block: ShowBlock
    package let hasFailed: Bool
    fileprivate let run: TimedRun

    /// After the seconds that the block skips, unless the run is shorter.
    package var start: Micros {
        let start = run.start + Micros.seconds(Int64(block.skippedSeconds))
        return start < end ? start : run.start
    }

    package var end: Micros { run.end }
}

extension Session {
    /// The run on which the step's first failing check has failed, if the learner may see it.
    ///
    /// - Parameter kept: A check whose run is on the stage. It stays there after it passes, unless another run fails.
    package func shownRun(in verdicts: [Verdict], keeping kept: Int? = nil) -> ShownRun? {
        guard showsAdvice, !hidesCase, scenarioWarning == nil,
            !hasOpenPrediction
        else { return nil }
        let failing = verdicts.firstIndex { !$0.holds }
        return failing.flatMap { shownRun(ofCheck: $0 + 1, in: verdicts, hasFailed: true) }
            ?? kept.flatMap {
                shownRun(ofCheck: $0, in: verdicts, hasFailed: true)
                    ?? shownRun(ofCheck: $0, in: verdicts, hasFailed: false)
            }
    }

    /// A learner who has started on the task without making an optional prediction has skipped it.
    private var hasOpenPrediction: Bool {
        let hasStarted = state.hasOwnWrites || state.tries.start != nil
        return zip(step.quizzes, answers).contains { quiz, answer in
            quiz.predict && !isAnswered(quiz: quiz.number) && !(quiz.isOptional && answer == .open && hasStarted)
        }
    }

    /// Ignores whether the learner may see it yet.
    package func shownRun(ofCheck number: Int, in verdicts: [Verdict], hasFailed: Bool) -> ShownRun? {
        guard let check = step.checks[number: number], !check.isSecret, let verdict = verdicts[number: number],
            let run = hasFailed ? verdict.failedRun : verdict.passedRun,
            let block = check.shows.first(where: { $0.function.map { run.names.contains($0.text) } ?? true })
        else { return nil }
        return ShownRun(check: number, block: block, hasFailed: hasFailed, run: run)
    }

    /// Simulates the run again, and returns the sandbox at its end.
    package func replay(_ shown: ShownRun, sampler: @escaping (Micros) -> WaitSampler?) -> Sandbox? {
        evaluator.replay(shown.run, of: step.checks[shown.check - 1], sampler: sampler)
    }

    /// The value of the block's `peak`, or 1 if its `when` is true, in a sample of the run.
    package func weight(of sandbox: Sandbox, in shown: ShownRun) -> Double? {
        guard let source = shown.block.peak?.text ?? shown.block.when.map({ "(\($0.text)\n) ? 1 : null" }) else {
            return nil
        }
        var evaluator = state.evaluator(stepStart, in: CopyOnWrite(sandbox))
        evaluator.forbidForks()
        let elapsed = (sandbox.now - shown.start).inSeconds
        return evaluator.value("(\(ShowBlock.elapsedName) => (\(plan.values.shell(source))\n))(\(elapsed))")?.double
    }
}
