/// Rules of the shell that have changed between releases. A recorded input is replayed under the rules that it ran with.
package struct ShellRules: Sendable, Hashable {
    /// Whether an unknown option is an error instead of a warning.
    package var rejectsUnknownOptions: Bool
    /// Whether an input that reaches the step limit is undone instead of keeping what it did until then.
    package var undoesAtStepLimit: Bool

    package init(rejectsUnknownOptions: Bool = false, undoesAtStepLimit: Bool = true) {
        self.rejectsUnknownOptions = rejectsUnknownOptions
        self.undoesAtStepLimit = undoesAtStepLimit
    }
}
