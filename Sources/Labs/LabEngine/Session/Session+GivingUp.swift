import LabFormat
import SimKernel

extension Session {
    /// Ends the current step with the points that it has. The next step then starts from the reference state.
    ///
    /// A step that passes is not given up, but the next one still starts there. This gets a learner past a setup that
    /// their inputs break, and keeps the later inputs valid when a regrade lets the step pass.
    mutating func giveUp() -> [Effect] {
        let effects: [Effect] = hasPassed(step: stepNumber) ? [] : check()
        if !hasPassed(step: stepNumber) { records[current].debrief = debriefOfSolution }
        records[current].asksForReference = true
        guard hasGivenUp(step: stepNumber) else { return effects }
        return effects + [.gaveUp(step: stepNumber)] + (isFinished ? [.finished(points: points, of: plan.points)] : [])
    }

    var refusalAfterGivingUp: [Effect] { [.refused("You have given up this step.", isFinished ? .quit : .next)] }

    /// The state after all setups and first solutions up to and including the current step, with the learner's seed.
    func referenceState() throws(SessionError) -> SessionState { try referenceSession().state }

    /// The reference state; nil if the current step's solution does not pass.
    var passingReferenceState: SessionState? {
        guard let reference = try? referenceSession() else { return nil }
        let passes = reference.step.isReading || reference.hasPassed(step: stepNumber) || reference.isDoneUnchecked
        return passes ? reference.state : nil
    }

    private func referenceSession() throws(SessionError) -> Session {
        var header: JournalHeader = journal.header
        header.behaviour = rules.behaviour
        header.scoring = nil
        var reference = try Session(plan.lab, enhancements: [], identity: identity, mode: plan.mode, header: header)
        for index in 0...current {
            if index > 0 { try reference.enter(index) }
            _ = reference.play(reference.step.solutions.first)
        }
        // The solution's commands are not the learner's, and an exam withholds them.
        reference.state.historyBox.value.actions = []
        return reference
    }

    /// Says whether the lab or the learner's inputs are the reason that the next step cannot start.
    func explanation(ofFailedSetup error: SessionError) -> Effect {
        guard var reference = try? referenceState(),
            (try? reference.prepare(plan.steps[current + 1], of: plan)) != nil
        else {
            return .failed(error.message)
        }
        return .refused(
            "Step \(stepNumber + 1) cannot start, because one of your earlier inputs conflicts with its setup.",
            .continueFromSolution(cause: error.message))
    }

    package func hasGivenUp(step number: Int) -> Bool { records[number: number]?.isGivenUp ?? false }

    /// Whether a step has passed or was given up, or with deferred scoring was left.
    package func hasEnded(step number: Int) -> Bool {
        isDeferred ? number < stepNumber : hasPassed(step: number) || hasGivenUp(step: number)
    }

    /// The inputs that a front end sends for one user action: giving up a step also enters the next one.
    package func inputs(for input: Input) -> [Input] {
        input == .giveUp && stepNumber < plan.steps.count ? [input, .next] : [input]
    }
}

extension Input {
    var affectsPoints: Bool {
        switch self {
        case .check, .giveUp, .hint, .solution, .reveal, .answer: true
        case .command, .runShown, .next, .fill, .write, .undo, .runTry, .exercise, .restart, .replay, .external: false
        }
    }
}

extension Effect {
    /// For authors: why the lab could not continue.
    package var labFailure: String? {
        if case .refused(let refusal) = self, case .continueFromSolution(let cause) = refusal.remedy { return cause }
        if case .failed(let text) = self { return text }
        return nil
    }
}
