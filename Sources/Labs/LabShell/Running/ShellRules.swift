/// Rules of the shell that have changed between releases. A recorded input is replayed under the rules that it ran with.
package struct ShellRules: Sendable, Hashable {
    /// Whether an unknown option is an error instead of a warning.
    package var rejectsUnknownOptions: Bool
    /// Whether an input that reaches the step limit is undone instead of keeping what it did until then.
    package var undoesAtStepLimit: Bool
    /// Whether a saga's step without a compensation stays "done" instead of counting as compensated.
    package var reportsMissingCompensation = true
    /// Whether `runCommand` and `ec2.exec` count as reads when their command only reads.
    package var recognisesReadCommands = true
    /// Whether inputs can use the `additions` of tables, arguments beyond `earlierParameters`, the parser's extended syntax,
    /// further date and duration formats, error names and `quit`.
    /// An input that failed for lack of them must fail again in a replay.
    package var isExtended = true
    /// Whether commands on documents cost fewer steps than others.
    package var discountsDocumentCommands = true
    /// Whether an input that reaches the limit on objects is undone like one at the step limit.
    package var undoesAtObjectLimit = true
    /// Whether a long run of combining marks costs steps to normalise, and is refused in a name.
    package var metersNormalization = true
    /// Whether `sh.status()` leaves out unsharded collections that have been moved, as mongosh does.
    package var listsOnlyShardedCollections = true
    /// Whether a function has `arguments`.
    package var bindsArguments = true
    /// Whether `localeCompare` sorts as in English. Otherwise it compares code points, so that "B" comes before "a".
    package var collatesLocaleCompare = true
    /// Whether a collection's `stats(scale)` keeps fractions, and a database's accepts `freeStorage`.
    package var scalesLikeMongosh = true

    package init(rejectsUnknownOptions: Bool = false, undoesAtStepLimit: Bool = true) {
        self.rejectsUnknownOptions = rejectsUnknownOptions
        self.undoesAtStepLimit = undoesAtStepLimit
    }
}
