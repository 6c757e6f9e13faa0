/// Checks that a query exercise has an answer, and that a function exercise has checks to grade it.
enum ExerciseParts: LabRule {
    static func check(_ linted: LintedLab) {
        for step in linted.lab.steps where !step.isIncomplete {
            for exercise in step.exercises {
                check(exercise, in: step, linted.findings)
                if linted.lab.legacy.hasSafeGrading { checkOrder(of: exercise, linted.findings) }
            }
        }
    }

    /// In "the three largest", the sort selects the rows, and the task may or may not ask for their order.
    private static func checkOrder(of exercise: ExerciseBlock, _ findings: Findings) {
        guard exercise.mayImplyOrder, let answer = exercise.answers.first?.fragment.filled,
            ExerciseBlock.sortsAndLimits(answer)
        else { return }
        findings.report(
            .missingKey, atLine: exercise.line,
            "The answer sorts and limits, so it is not clear whether the order counts",
            "Add `order=` with the sorted fields of the result, or `order=any`")
    }

    private static func checkAttributes(of exercise: ExerciseBlock, _ findings: Findings) {
        if exercise.keepsChange, exercise.usesSandbox || exercise.test != nil {
            findings.report(
                .unknownAttribute, atLine: exercise.line, "`keep` cannot be combined with `data=sandbox` or `test=`",
                "Remove `keep`: it changes only the lab's data")
        }
        for field in exercise.renamable where field.contains(".") {
            findings.report(
                .value, atLine: exercise.line, "`anyname=` cannot name the nested field `\(field)`",
                "Use a top-level field of the result")
        }
        for field in exercise.ignored where (exercise.order + exercise.renamable).contains(field) {
            findings.report(
                .value, atLine: exercise.line, "`\(field)` is ignored, so it cannot be in `order=` or `anyname=`",
                "Remove it from one of the attributes")
        }
    }

    private static func check(_ exercise: ExerciseBlock, in step: Step, _ findings: Findings) {
        checkAttributes(of: exercise, findings)
        guard exercise.test != nil else {
            guard exercise.answers.isEmpty else { return }
            return findings.report(
                .stepUnsolved, atLine: exercise.line, "This exercise has no answer",
                "Add an `exercise answer` block below it, or `test=` if learners write a function")
        }
        if let part = exercise.parts.first {
            findings.report(
                .blockPlace, atLine: part.line, "An exercise with `test=` cannot have answers or variants",
                "Use `shell solution` and `shell wrong` blocks")
        }
        if step.checks.isEmpty {
            findings.report(
                .stepUnchecked, atLine: exercise.line, "Nothing grades this exercise", "Add a `check` block to its step"
            )
        }
        if step.controls != nil || step.exercises.contains(where: { $0.test != nil && $0.line < exercise.line }) {
            findings.report(
                .blockPlace, atLine: exercise.line, "This step already has `controls` or an exercise with `test=`",
                "Move this exercise to another step, because each run restarts the step")
        }
    }
}
