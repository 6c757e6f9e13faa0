package import ShellSyntax

extension Library {
    /// All diagnostics of the folder, in the order of its files.
    ///
    /// References to labs and enhancements are resolved in the folder and in `outer`. Without `vocabulary` the shell's names are
    /// not checked, and without `scenes` the names of scenes.
    package func lint(
        vocabulary: Vocabulary? = nil, scenes: [String]? = nil, metrics: [KnownMetric]? = nil,
        isSelected: (_ path: String) -> Bool = { _ in true }
    ) -> [Diagnostic] {
        let linter = Linter(vocabulary: vocabulary, index: index, scenes: scenes, metrics: metrics)
        let labs = labs.filter { $0.lab.map { isSelected($0.path) } ?? true }
        let all =
            labs.flatMap(linter.diagnostics(of:)) + enhancementFiles.flatMap(linter.diagnostics(of:))
            + courses.flatMap(linter.diagnostics(of:)) + unreadable
        return all.filter { isSelected($0.origin) }.sorted()
    }
}
