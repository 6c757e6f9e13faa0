import CloudPlatform
import LabFormat
import LabSandbox

/// Continuing work that an earlier release recorded. The journal decides the points and passes; the replay rebuilds the
/// sandbox, and shows whether the inputs still earn them.
extension Session {
    /// Passes `rules` on to the sandboxes on which commands and checks run.
    mutating func applyRules() {
        let wanted = rules.simulation(for: plan.lab)
        if state.sandbox.rules != wanted { state.sandbox.rules = wanted }
        if stepStart.sandbox.rules != wanted { stepStart.sandbox.rules = wanted }
    }

    /// Runs the input of a recorded line, unless it was refused, and keeps the line as it was recorded.
    mutating func carryOver(_ line: JournalLine) throws(ReplayError) -> [Effect] {
        let expected = journal.lines.count + 1
        guard line.n == expected else { throw .differs(line: expected, what: "its number is \(line.n)") }
        if !line.input.isExternal { externalRun = ExternalRun() }
        let before = records[current].score
        let index = current
        deferred?.leavesFromSolution = line.record.fromSolution
        var effects = line.effectsIfUndone ?? repeatInput(of: line)
        keepScore(before, ofStep: index, changingTo: (line.record.points, line.record.passed))
        if line.input == .next, line.record.step == stepNumber + 1, stepNumber < plan.steps.count,
            hasEnded(step: stepNumber)
        {
            effects += enterRecordedStep()
        }
        guard line.record.step == stepNumber else {
            throw .differs(line: line.n, what: "step \(line.record.step) is not entered")
        }
        journal.append(line)
        return effects
    }

    private mutating func repeatInput(of line: JournalLine) -> [Effect] {
        switch line.input {
        case .replay: []
        case .next where !isDeferred: step.isReading && !hasPassed(step: stepNumber) ? check() : []
        default: line.record.refused == true ? [] : perform(line.input)
        }
    }

    /// Changes a step's score by as much as these totals differ from those of the journal's last line.
    private mutating func keepScore(
        _ score: StepScore, ofStep index: Int, changingTo totals: (points: Int, passed: Int)
    ) {
        let last = journal.lines.last?.record
        let added = max(totals.points, 0) - max(last?.points ?? 0, 0)
        let step = plan.steps[index]
        let id = step.id
        let limit = plan.lab.steps.first { $0.id == id }?.attainablePoints ?? step.points
        let points = score.points + min(max(added, -score.points), limit - score.points)
        let passes = !isDeferred && totals.passed > last?.passed ?? 0
        records[index].score.keep(points: points, passed: score.passed || passes)
    }

    /// A file that an earlier release wrote claims the result of its own replay, which can differ from the last line.
    mutating func keepScore(of seal: Submission.Seal) {
        keepScore(records[current].score, ofStep: current, changingTo: (seal.points, seal.passed))
    }

    private mutating func enterRecordedStep() -> [Effect] {
        let index = current
        let effects = enterNext()
        guard current == index else { return effects }
        records[index].hasFailedNext = true
        recover(entering: index + 1)
        return [.entered(step: stepNumber)]
    }

    /// Enters a step from the solved state of the previous one, or else from the state that was reached.
    mutating func recover(entering index: Int) {
        if let solved = passingReferenceState, (try? enter(index, from: solved)) != nil { return }
        if (try? enter(index, from: state)) != nil { return }
        // The learner keeps their work even if the lab's setup no longer runs.
        var unprepared = state
        try? unprepared.prepare(plan.steps[index], of: plan)
        exercises = ExerciseState()
        start(index, in: unprepared)
    }

    /// Adds the line after which `rules` apply.
    mutating func noteReplay(clock: Int64?) {
        externalRun = ExternalRun()
        journal.append(
            .replay(behaviour: rules.behaviour), at: state.now, clock: clock, record: record(of: []))
    }

    /// The steps that count for more than their inputs earn under the present rules.
    package var unconfirmedSteps: [UnconfirmedStep] {
        zip(1..., records).compactMap { UnconfirmedStep(step: $0, score: $1.score) }
    }

    /// The numbers of the steps that are unconfirmed, or whose state the next step could not start from.
    package var divergedSteps: [Int] {
        let failed = zip(1..., records).filter(\.1.hasFailedNext).map(\.0)
        return Set(failed + unconfirmedSteps.map(\.step)).sorted()
    }

    /// The recorded points that the replay has earned too.
    var confirmedPoints: Int { records.reduce(0) { $0 + min($1.score.points, $1.score.replayedPoints) } }

    /// Whether the replay has earned exactly what was recorded, without a recovery.
    package var matchesRecord: Bool {
        records.allSatisfy { record in
            let score = record.score
            let isSame =
                score.passesInReplay == score.passed && (score.replayedPoints == score.points || !plan.mode.counts)
            return isSame && !record.hasFailedNext
        }
    }

    /// Whether the replay of the same journal in another edition has earned the same in every step.
    package func hasSameReplay(as other: Session) -> Bool {
        records.elementsEqual(other.records) { $0.score == $1.score && $0.hasFailedNext == $1.hasFailedNext }
    }
}
