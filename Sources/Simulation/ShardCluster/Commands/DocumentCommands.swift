import QueryLanguage

/// Commands that read and write documents.
extension CommandTable {
    static let documentCommands: [CommandDefinition] = [
        CommandDefinition(
            "insert", requires: .onCollection(["insert"]),
            traits: [.write, .changesDocuments, .mayStoreMore, .allowedInTransaction], target: .newDocuments,
            help: "insert documents"
        ) {
            (cluster, request) throws(CommandError) in try cluster.insert(request)
        },
        CommandDefinition(
            "find", requires: .onCollection(["find"]),
            traits: [
                .readsDocuments, .takesReadConcern, .refusesWriteConcern, .hasDefaultTimeLimit, .allowedInTransaction,
            ], target: .filter("filter"), help: "documents that match a filter"
        ) {
            (cluster, request) throws(CommandError) in try cluster.find(request)
        },
        CommandDefinition(
            "aggregate", requires: .onCollection(["find"]),
            traits: [.mayStoreMore, .readsDocuments, .takesReadConcern, .hasDefaultTimeLimit, .allowedInTransaction],
            target: .pipeline, help: "run a pipeline"
        ) {
            (cluster, request) throws(CommandError) in try cluster.aggregate(request)
        },
        CommandDefinition(
            "getMore", requires: .login, traits: [.refusesWriteConcern, .allowedInTransaction, .continuesCursor],
            help: "the next batch of a cursor"
        ) {
            (cluster, request) throws(CommandError) in try cluster.getMore(request)
        },
        CommandDefinition(
            "killCursors", requires: .login, traits: [.refusesWriteConcern, .allowedInTransaction, .continuesCursor],
            help: "close cursors"
        ) {
            (cluster, request) throws(CommandError) in try cluster.killCursors(request)
        },
        CommandDefinition(
            "update", requires: .onCollection(["update"]),
            traits: [.write, .changesDocuments, .mayStoreMore, .allowedInTransaction], target: .statements("updates"),
            help: "change documents that match a filter"
        ) {
            (cluster, request) throws(CommandError) in try cluster.update(request)
        },
        CommandDefinition(
            "delete", requires: .onCollection(["remove"]), traits: [.write, .changesDocuments, .allowedInTransaction],
            target: .statements("deletes"), help: "delete documents that match a filter"
        ) {
            (cluster, request) throws(CommandError) in try cluster.delete(request)
        },
        CommandDefinition(
            "bulkWrite", scope: .admin, requires: .login,
            traits: [.write, .changesDocuments, .mayStoreMore, .allowedInTransaction], target: .operations,
            help: "insert, update and delete in several collections"
        ) {
            (cluster, request) throws(CommandError) in try cluster.bulkWrite(request)
        },
        CommandDefinition(
            "findAndModify", aliases: ["findandmodify"], requires: .onCollection(["find", "update"]),
            traits: [.write, .changesDocuments, .mayStoreMore, .allowedInTransaction], target: .filter("query"),
            help: "change or delete one document and return it"
        ) {
            (cluster, request) throws(CommandError) in try cluster.findAndModify(request)
        },
        CommandDefinition(
            "count", requires: .onCollection(["find"]),
            traits: [.readsDocuments, .takesReadConcern, .refusesWriteConcern, .hasDefaultTimeLimit],
            target: .filter("query"), help: "number of documents that match a filter"
        ) {
            (cluster, request) throws(CommandError) in try cluster.count(request)
        },
        CommandDefinition(
            "distinct", requires: .onCollection(["find"]),
            traits: [
                .readsDocuments, .takesReadConcern, .refusesWriteConcern, .hasDefaultTimeLimit, .allowedInTransaction,
            ], target: .filter("query"), help: "values of a field"
        ) {
            (cluster, request) throws(CommandError) in try cluster.distinct(request)
        },
        CommandDefinition(
            "explain", requires: .anybody, traits: [.reportsState, .takesReadConcern, .refusesWriteConcern],
            help: "how a command would be run"
        ) {
            (cluster, request) throws(CommandError) in try cluster.explain(request)
        },
    ]
}
