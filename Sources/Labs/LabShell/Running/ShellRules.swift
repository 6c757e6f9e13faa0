/// Rules of the shell that have changed between releases. A recorded input is replayed under the rules that it ran with.
package struct ShellRules: Sendable, Hashable {
    package let behaviour: Int

    package init(behaviour: Int = .max) { self.behaviour = behaviour }

    /// Whether an unknown option is an error instead of a warning.
    var rejectsUnknownOptions: Bool { behaviour == 9 }
    /// Whether an input that reaches the step limit is undone instead of keeping what it did until then.
    var undoesAtStepLimit: Bool { behaviour >= 10 }
    /// Whether a saga's step without a compensation stays "done" instead of counting as compensated.
    var reportsMissingCompensation: Bool { behaviour >= 11 }
    /// Whether `runCommand` and `ec2.exec` count as reads when their command only reads.
    var recognisesReadCommands: Bool { behaviour >= 11 }
    /// Whether `this` and `for (x of list)` are valid.
    package var hasExtendedSyntax: Bool { behaviour >= 14 }
    /// Whether dates may have other formats than ISO 8601, and durations may be written like "15 min".
    var readsMoreTimeFormats: Bool { behaviour >= 14 }
    /// Whether an error of the platform is named after its service. Otherwise it is a MongoServerError.
    var namesErrorsByService: Bool { behaviour >= 14 }
    /// Whether `quit` ends a script with an exit code.
    var quitsWithCode: Bool { behaviour >= 14 }
    /// Whether `secondaryOk` changes the read preference.
    var appliesSecondaryOk: Bool { behaviour >= 14 }
    /// Whether `sh.status()` has `shardedDataDistribution`.
    var showsDataDistribution: Bool { behaviour >= 14 }
    /// Whether commands on documents cost fewer steps than others.
    var discountsDocumentCommands: Bool { behaviour >= 14 }
    /// Whether an input that reaches the limit on objects is undone like one at the step limit.
    var undoesAtObjectLimit: Bool { behaviour >= 14 }
    /// Whether a long run of combining marks costs steps to normalise, and is refused in a name.
    var metersNormalization: Bool { behaviour >= 14 }
    /// Whether `sh.status()` leaves out unsharded collections that have been moved, as mongosh does.
    var listsOnlyShardedCollections: Bool { behaviour >= 15 }
    /// Whether a function has `arguments`.
    var bindsArguments: Bool { behaviour >= 15 }
    /// Whether `localeCompare` sorts as in English. Otherwise it compares code points, so that "B" comes before "a".
    var collatesLocaleCompare: Bool { behaviour >= 15 }
    /// Whether a collection's `stats(scale)` keeps fractions, and a database's accepts `freeStorage`.
    var scalesLikeMongosh: Bool { behaviour >= 16 }
    /// Whether `cluster.chunks` and similar methods keep the longs that a number would round.
    var keepsLargeLongs: Bool { behaviour >= 18 }
    /// Whether the text that `wait` returns counts late requests.
    var reportsLateRequests: Bool { behaviour >= 19 }
    /// Whether the text that `wait` returns counts the queries that an overloaded cluster did not answer.
    var reportsUnansweredQueries: Bool { behaviour >= 21 }
    /// Whether `cluster.compareKeys` recognises times that are stored as numbers.
    var readsNumericTimesInKeys: Bool { behaviour >= 21 }
    /// Whether `/a/g` is sent as `/a/s`, as in mongosh. The server rejects the flag `g`.
    var translatesGlobalFlag: Bool { behaviour >= 19 }
    /// Whether a sandbox with hosts runs lines such as `mongod --port 27000`, which used to fail.
    var takesCommandLines: Bool { behaviour >= 19 }
    /// Whether 007 and 08 are numbers, as in Node.js.
    var takesLeadingZeros: Bool { behaviour >= 19 }
    /// Whether a Map can stand for a document, as in drivers, to keep the order of numeric field names.
    var takesMapAsDocument: Bool { behaviour >= 19 }
    /// Whether `cluster.compareKeys` distrusts imported ObjectIds, has more warnings, and spends steps on indexes.
    var comparesKeysThoroughly: Bool { behaviour >= 19 }
    /// Whether hosts have `mv -T` and `--reference`. Before, no part of an input with one of them ran.
    var copiesFileAttributes: Bool { behaviour >= 21 }
    /// Whether hosts have `mv`, `mongorestore --db` and others. Before, no part of an input with one of them ran.
    var hasMoreHostPrograms: Bool { behaviour >= 20 }
    /// Whether `2>/dev/null` hides an error. Otherwise the error is shown, and fails the input.
    var discardsErrors: Bool { behaviour >= 21 }
    /// Whether a rule file's templates are checked and expanded, and it can have `record`, `interval` and `time()`.
    var readsWholeRuleFiles: Bool { behaviour >= 21 }
    /// Whether an annotation can be any valid template, and a label can have `.Value` and `.Labels`.
    var acceptsAllAnnotations: Bool { behaviour >= 22 }
    /// Whether a write concern can have the driver's names `journal` and `wtimeoutMS`.
    var translatesWriteConcern: Bool { behaviour >= 22 }
}
