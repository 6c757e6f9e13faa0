import LabFormat

/// Tests that Check does not fail beside a healthy picture.
extension StepProof {
    /// - Parameter wrong: The result of a wrong answer.
    func missingEvidence(after wrong: ProofResult) -> [ProofResult] {
        guard let unexplained = wrong.unexplained else { return [] }
        let advice =
            "It fails \(Self.list(unexplained.tasks)), but the stage does not show why. Add a `quantity` that "
            + "misses its limit or a `show` block, or move the condition into a `check constraint`. If nothing can be "
            + "drawn, add `// evidence ok: reason` to the check."
        var found = result(.evidence, wrong.subject, line: wrong.line, failure: advice).asWarning
        found.noteLine = unexplained.noteLine
        return [found]
    }

    /// Without a wrong answer, nothing shows that the checks reject anything but an untouched step.
    func missingWrongAnswer() -> [ProofResult] {
        let written = entry.plan.lab.steps.first { $0.line == step.line }
        guard !step.taskChecks.isEmpty, step.points > 0, written?.wrongs.isEmpty ?? false else { return [] }
        let advice = "This step has no wrong answer. Add a `shell wrong` block with a mistake that learners would make."
        return [result(.wrong, LabTest.missingAnswer, line: step.line, failure: advice).asWarning]
    }
}

extension Session {
    /// The first failing check, unless there is a figure that misses its goal, a run to show, or a broken constraint.
    /// An editor shows its own result instead of the stage.
    func checkWithoutEvidence(in verdicts: [Verdict]) -> CheckPlan? {
        guard step.exercises.isEmpty, let first = verdicts.firstIndex(where: { !$0.holds && $0.part == .check })
        else { return nil }
        let missesGoal = verdicts.contains { verdict in
            guard !verdict.holds, let quantity = verdict.quantity else { return false }
            return quantity.value != nil && !quantity.isMet
        }
        guard !missesGoal, verdicts.firstBrokenRule == nil,
            shownRun(ofCheck: first + 1, in: verdicts, hasFailed: true) == nil
        else { return nil }
        return step.checks[first]
    }
}
