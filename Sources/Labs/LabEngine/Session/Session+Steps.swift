import LabFormat
import LabSandbox
import PlatformCore
import SimKernel

extension Session {
    /// Enters a step: runs its set-up, and saves the state that `start` refers to.
    package mutating func enter(_ index: Int) throws(SessionError) {
        guard index > 0, records[index - 1].continuesFromReference else { return try enter(index, from: state) }
        if records[index - 1].needsRecovery { return recover(entering: index) }
        try enter(index, from: referenceState())
    }

    mutating func enter(_ index: Int, from previous: SessionState) throws(SessionError) {
        var next = previous
        try next.prepare(plan.steps[index], of: plan)
        exercises = try exercises.entering(index, of: self)
        start(index, in: next)
    }

    /// Makes a step the current one, after its set-up has run.
    mutating func start(_ index: Int, in prepared: SessionState) {
        records[current].debrief = currentDebrief
        state = prepared
        records[current].replies = [:]
        current = index
        undoHistory = UndoHistory()
        stepStart = state
        writeCompleteFiles()
        state.historyBox.value.labRiskCauses = Set(state.sandbox.riskCauses.map(\.id))
        state.evaluateInvariants(stepStart: stepStart)
        stepStart = state
        records[index].alert = step.alert.map { evaluator.filled($0.markdown).markdown }
        if !step.goals.isEmpty { records[index].pars = pars() }
        if isDeferred { deferred = DeferredStep(startingWith: evaluateParts(explains: false)) }
    }

    /// The numbers of the shown commands that Next would skip in a reading step, up to the first with an empty blank.
    package var remainingCommands: [Int] {
        guard step.isReading, plan.mode != .demo, stepNumber < plan.steps.count else { return [] }
        return step.commands.filter { !hasRun(line: $0.number) }
            .prefix { $0.blanks.allSatisfy { state.entered[$0] != nil } }.map(\.number)
    }

    /// Enters the next step once this one has ended. A step with nothing to check passes at this point.
    mutating func enterNext() -> [Effect] {
        if step.isReading || hasEnded(step: stepNumber), let refusal = refusalToLeaveLostDocuments {
            return [.refused(refusal)]
        }
        var effects: [Effect] = []
        if step.isReading, !records[current].score.passed { effects += check() }
        guard hasEnded(step: stepNumber) else {
            return [.refused("Step \(current + 1) has not passed yet.", .check)]
        }
        guard current + 1 < plan.steps.count else {
            return effects.isEmpty ? [.refused("This is the last step.", .quit)] : effects
        }
        if let refusal = refusalToLeaveChangedScenario { return effects + [.refused(refusal)] }
        do {
            var next = self
            try next.enter(current + 1)
            if let refusal = refusalOfDeadEnd(next) { return effects + [.refused(refusal)] }
            self = next
            return effects + [.entered(step: current + 1)]
        } catch {
            return effects + [explanation(ofFailedSetup: error)]
        }
    }
}
