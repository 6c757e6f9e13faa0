import CloudPlatform
import LabSandbox

/// Continuing work that was recorded under another behaviour of the engine.
extension Session {
    /// Passes `rules` on to the sandboxes on which commands and checks run.
    mutating func applyRules() {
        let wanted = rules.simulation(for: plan.lab)
        if state.sandbox.rules != wanted { state.sandbox.rules = wanted }
        if stepStart.sandbox.rules != wanted { stepStart.sandbox.rules = wanted }
    }

    /// Runs the input of a recorded line under the rules of its behaviour, and keeps the line as it was recorded.
    ///
    /// Refused inputs are skipped. A step that had passed with this line stays passed and keeps its points.
    mutating func carryOver(_ line: JournalLine, from behaviour: Int) throws(ReplayError) -> [Effect] {
        let expected = journal.lines.count + 1
        guard line.n == expected else { throw .differs(line: expected, what: "its number is \(line.n)") }
        if rules.behaviour != behaviour { rules = InputRules(behaviour: behaviour) }
        if !line.input.isExternal { externalRun = ExternalRun() }
        let effects = line.effectsIfUndone ?? (isRepeated(line) ? perform(line.input) : [])
        guard current + 1 == line.record.step else {
            let reasons = effects.compactMap(\.labFailure)
            let place = "step \(line.record.step) is not entered"
            throw .notCarriedOver(line: line.n, what: ([place] + reasons).joined(separator: ": "))
        }
        try keepPassed(line, from: behaviour)
        journal.append(line)
        return effects
    }

    /// `:next` is repeated only if it entered the next step in the recording, too.
    private func isRepeated(_ line: JournalLine) -> Bool {
        switch line.input {
        case .replay: false
        case .next: line.record.step == current + 2 || current + 1 == plan.steps.count
        default: line.record.refused != true
        }
    }

    /// Marks the step that passed with this line, even if the same inputs do not pass it under the present behaviour.
    ///
    /// A check that improved the step counts as the one that passed it.
    private mutating func keepPassed(_ line: JournalLine, from behaviour: Int) throws(ReplayError) {
        var kept = records.compactMap(\.kept)
        let passed = line.record.passed
        let givenUp: [StepRecord] = records.prefix(current).filter(\.isGivenUp)
        let (total, step) = (
            max(0, line.record.points) - givenUp.reduce(0) { $0 + $1.score.points }, passed &+ givenUp.count
        )
        let hasMorePoints = total > kept.reduce(0) { $0 + $1.points }
        if line.input == .check, passed == kept.count, step == stepNumber, hasMorePoints { kept.removeLast() }
        guard passed > kept.count else { return }
        guard passed == kept.count + 1, step <= records.count else {
            throw .differs(line: line.n, what: "it passes \(passed - kept.count) steps at once")
        }
        let claimed = total - kept.reduce(0) { $0 + $1.points }
        let points = max(0, min(claimed, plan.steps[step - 1].points))
        let score = records[step - 1].score
        let isEarned = score.passed && score.points == points
        let difference = ReplayDifference(
            step: step, behaviour: behaviour, recordedPoints: points, points: score.points, passes: score.passed)
        if !isEarned { records[step - 1].score = StepScore(passedWith: points) }
        records[step - 1].kept = KeptPass(points: points, difference: isEarned ? nil : difference)
    }

    /// Adds the line after which the present behaviour applies.
    mutating func noteReplay(clock: Int64?) {
        externalRun = ExternalRun()
        journal.append(
            .replay(behaviour: rules.behaviour), at: state.now, clock: clock, record: record(of: []))
    }

    /// Steps that count as passed because a journal of another behaviour says so, although their inputs give a
    /// different result here.
    package var unreplayedSteps: [ReplayDifference] { records.compactMap { $0.kept?.difference } }
}
