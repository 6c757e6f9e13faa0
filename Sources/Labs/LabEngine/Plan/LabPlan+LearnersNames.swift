import ShellSyntax

extension LabPlan {
    private static let changedNames: SourceCache<Set<String>> = SourceCache()

    /// The global variables that the starter code, the shown commands or a solution declare or change, in this step or a
    /// later one. Learners may change these even if they are given.
    func learnersNames(from first: StepPlan) -> Set<String> {
        var names: Set<String> = []
        for step in steps.dropFirst(first.number - 1) {
            var code = step.shells.flatMap(\.solution) + step.solutions.flatMap(\.commands)
            for exercise in step.exercises where exercise.file == nil {
                code.append(exercise.starter)
                code += exercise.answers.map(\.code)
            }
            for source in code {
                let changed = Self.changedNames.value(for: source) { (try? Parser.parse($0).get())?.changedNames ?? [] }
                names.formUnion(changed)
            }
        }
        return names
    }
}
