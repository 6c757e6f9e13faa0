import ShellSyntax

extension LabPlan {
    private static let changes: SourceCache<VariableChanges?> = SourceCache()

    /// The global variables that the starter code, the shown commands or a solution declare or change, in this step or a
    /// later one. Learners may change these even if they are given.
    func learnersNames(from first: StepPlan) -> Set<String> {
        let changes = steps.dropFirst(first.number - 1).flatMap(\.sampleCode).compactMap { source in
            Self.changes.value(for: source) { (try? Parser.parse($0).get()).map(VariableChanges.init) }
        }
        let names = Set(changes.flatMap(\.variables))
        let accessors = Set(changes.flatMap(\.accessors))
        guard !accessors.isEmpty else { return names }
        let given = steps.flatMap(\.given).compactMap { try? Parser.parse($0.source).get() }
        let givenNames = Set(given.flatMap(\.globalNames))
        return names.union(given.flatMap { $0.identifiers(inFunctions: accessors) }.filter(givenNames.contains))
    }
}

extension StepPlan {
    /// Solutions are listed whole, for their aliases, and as commands, because command lines do not parse.
    fileprivate var sampleCode: [String] {
        var code = shells.flatMap(\.solution)
        for solution in solutions where !solution.isFileText { code += [solution.text] + solution.commands }
        for exercise in exercises where exercise.file == nil {
            code += [exercise.starter] + exercise.answers.map(\.code)
        }
        return code
    }
}
