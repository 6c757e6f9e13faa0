/// Checks that a query exercise has an answer, and that a function exercise has checks to grade it.
enum ExerciseParts: LabRule {
    static func check(_ linted: LintedLab) {
        for step in linted.lab.steps where !step.isIncomplete {
            for exercise in step.exercises { check(exercise, in: step, linted.findings) }
        }
    }

    private static func check(_ exercise: ExerciseBlock, in step: Step, _ findings: Findings) {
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
