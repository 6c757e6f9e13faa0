import LabFormat
package import LabShell

/// In a lab with a fixed scenario, a learner may change it to explore, but earns nothing until that is undone.
extension Session {
    /// What the learner has changed in this step, oldest first.
    package var scenarioChanges: [ScenarioWatch.Change] { state.scenarioChanges }

    /// Says what was changed, and how many inputs to undo. Nil if the scenario is the lab's, or nothing depends on it.
    package var scenarioWarning: Refusal? {
        guard !scenarioChanges.isEmpty, step.points > 0 || hasLaterPoints else { return nil }
        let count: Int? = undoHistory.distance { $0.scenarioChanges.isEmpty }
        let outcome: String =
            step.checks.isEmpty && step.goals.isEmpty || hasPassed(step: stepNumber) && hasLaterPoints
            ? "Undo that before you continue." : "Tasks earn no points until you undo that."
        return Refusal(
            "You changed the lab's scenario: \(scenarioChanges.text). \(outcome)",
            remedy: count.map { .restoreScenario(inputs: $0) })
    }

    /// A changed scenario must not reach a later step with points.
    var refusalToLeaveChangedScenario: Refusal? {
        hasLaterPoints && !records[current].continuesFromReference ? scenarioWarning : nil
    }

    private var hasLaterPoints: Bool { plan.steps[(current + 1)...].contains { $0.points > 0 } }

    /// Their own advice could mislead, so the checks fail without any, and `scenarioNotice` says why.
    func failIfScenarioChanged(_ checks: inout [Verdict]) {
        guard scenarioWarning != nil else { return }
        for index in checks.indices where checks[index].part != .constraint {
            (checks[index].state, checks[index].points, checks[index].reasons) = (.fails, 0, [])
        }
    }

    var scenarioNotice: [Effect] { scenarioWarning.map { [.scenarioChanged($0)] } ?? [] }

    /// Whether a command is one of the step's shown lines that have no blanks, apart from comments and indentation.
    func isShownAsWritten(_ text: String) -> Bool {
        guard plan.lab.fixesScenario || !plan.lab.secretNames.isEmpty else { return false }
        // The spelling is quick to compare, but it ignores quotes.
        let spelling = CommandSpelling(text)
        return step.commands.contains { command in
            command.blanks.isEmpty && spelling.matches(command)
                && CodeText.significant(command.text(entered: [:])) == CodeText.significant(text)
        }
    }

    /// Lets proofs look at the assertions alone.
    package mutating func forgetScenarioChanges() { state.shell.scenario?.changes = [] }
}
