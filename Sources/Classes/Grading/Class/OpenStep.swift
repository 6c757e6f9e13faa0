import LabEngine
import Storage

/// The step in which an unfinished attempt ends, as of its last input.
package struct OpenStep: Codable, Sendable, Hashable {
    /// The step number, starting at 1.
    package let step: Int
    /// The titles of the required tasks that do not hold.
    package let openTasks: [String]
    /// All tasks are done, but the learner has not run a check.
    package let doneNotChecked: Bool
    package let inputs: Int
    /// Active time in the step.
    package let seconds: Int64
    /// Active time since a task last became true. Beyond ten minutes it is a lower bound.
    package let secondsWithoutProgress: Int64
    package let errorsInARow: Int
    /// Uses the dashboard's rule, which does not require a failed check.
    package var stuck: Bool
    /// Only set for work in a store, since submissions do not contain help requests.
    package var asksForHelp = false
}

/// Follows a replay to find the step in which it ends.
///
/// A check may simulate hours, so tasks are only evaluated for the last inputs, and only if their step has not passed.
struct OpenStepFinder {
    private static let maxEvaluatedInputs = 200

    private let firstEvaluated: Int
    private let lastStep: Int?
    private let lineCount: Int
    private var status = AttemptStatus()
    private var verdicts: [Verdict] = []
    private var previous: SessionState?

    init(_ lines: [JournalLine]) {
        // Progress that lies further back than this does not change whether the learner is stuck.
        var (first, seconds) = (lines.count, Int64(0))
        while first > max(lines.count - Self.maxEvaluatedInputs, 1), seconds < AttemptStatus.stuckSeconds {
            let pause = (lines[first - 1].clock ?? 0) &- (lines[first - 2].clock ?? 0)
            if (0...Activity.maxPauseSeconds).contains(pause) { seconds += pause }
            first -= 1
        }
        firstEvaluated = first
        lineCount = lines.count
        let givenUp: Int = lines.count { $0.record.gaveUp == true }
        lastStep = lines.last.flatMap { $0.record.passed &+ givenUp < $0.record.step ? $0.record.step : nil }
    }

    mutating func watch(_ session: Session, _ event: ReplayEvent) {
        guard lastStep != nil else { return }
        guard case .done(let line, let effects) = event else {
            (status, verdicts, previous) = (AttemptStatus(), [], nil)
            return
        }
        if line.n >= firstEvaluated, line.record.step == lastStep, !line.input.isExternal || line.n == lineCount {
            verdicts =
                previous.map { session.currentVerdicts(after: effects, from: $0, known: verdicts) }
                ?? session.currentVerdicts
            previous = session.state
        }
        status.add(line, InputOutcome(session: session, effects: effects, verdicts: verdicts))
    }

    /// Nil if the attempt has no input, or its last step has passed.
    var result: OpenStep? {
        guard lastStep != nil else { return nil }
        return OpenStep(
            step: status.step,
            openTasks: (status.openTasks ?? []).compactMap { id in verdicts.first { $0.id == id }?.title },
            doneNotChecked: status.isDoneUnchecked, inputs: status.currentStep.inputs,
            seconds: status.currentStep.seconds,
            secondsWithoutProgress: status.secondsWithoutProgress, errorsInARow: status.errorsInARow,
            stuck: status.isStuck)
    }
}
