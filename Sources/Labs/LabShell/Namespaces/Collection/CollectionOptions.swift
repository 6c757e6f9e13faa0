import Signatures

/// The options of a collection's methods.
enum CollectionOptions {
    private static let time = MethodOption(
        "maxTimeMS", .integer(0...2_147_483_647), "The time limit on the server, in milliseconds.")
    private static let comment = MethodOption("comment", .other("any value"), "A comment for logs.")
    private static let collation = MethodOption(
        "collation", .other("a document with a locale"), "How strings are compared.")
    private static let hint = MethodOption("hint", .other("an index's name or key"), "The index to use.")
    private static let sort = MethodOption("sort", .other("a document"), "The order, as in { qty: -1 }.")
    private static let variables = MethodOption("let", .other("a document"), "Variables for expressions.")
    private static let limit = MethodOption("limit", .integer(0...(.max)), "The maximum number of documents.")
    private static let skip = MethodOption("skip", .integer(0...(.max)), "The number of documents to skip.")
    private static let projection = MethodOption("projection", .other("a document"), "The fields to return.")
    private static let batchSize = MethodOption("batchSize", .integer(0...(.max)), "Documents per batch.")
    private static let diskUse = MethodOption("allowDiskUse", .flag, "Whether large sorts may use the disk.")
    private static let upsert = MethodOption(
        "upsert", .flag, "Whether to insert a document if none matches.", default: "false")
    private static let arrayFilters = MethodOption(
        "arrayFilters", .other("an array of documents"), "Which array elements `$[name]` changes.")
    private static let bypass = MethodOption(
        "bypassDocumentValidation", .flag, "Whether to skip the collection's validator.", default: "false")
    private static let ordered = MethodOption(
        "ordered", .flag, "Whether to stop at the first error.", default: "true")
    private static let writeConcern = MethodOption(
        "writeConcern", .other("a document with w, j and wtimeout"), "Which members must acknowledge the write.")

    private static let readPreference = MethodOption(
        "readPreference", .other("a mode, or a document with one"), "Which member to read from.")

    private static let reading: [MethodOption] = [
        time, comment,
        MethodOption("readConcern", .other("a document with a level"), "Which data is read."),
        readPreference,
    ]
    private static let writing = [time, comment, writeConcern]

    static let estimate = reading
    static let distinct = reading + [collation, hint]
    static let count = distinct + [limit, skip]
    static let find =
        count + [
            sort, projection, batchSize, diskUse, variables,
            MethodOption("min", .other("a document"), "The lowest index key; needs a hint."),
            MethodOption("max", .other("a document"), "The index key to stop before; needs a hint."),
            MethodOption("returnKey", .flag, "Whether to return index keys only."),
            MethodOption("showRecordId", .flag, "Whether to add `$recordId`."),
            MethodOption("singleBatch", .flag, "Whether to close the cursor after the first batch."),
            MethodOption("noCursorTimeout", .flag, "Whether an idle cursor stays open."),
            MethodOption("allowPartialResults", .flag, "Whether shards that do not answer may be left out."),
            MethodOption("tailable", .flag, "Whether the cursor of a capped collection stays open at the end."),
            MethodOption("awaitData", .flag, "Whether a tailable cursor waits for new documents."),
        ]
    static let aggregate =
        distinct + [
            batchSize, diskUse, variables, bypass, writeConcern,
            MethodOption("cursor", .other("a document with a batchSize"), "The same as `batchSize`."),
            MethodOption("explain", .flag, "Whether to explain the pipeline instead of running it."),
        ]

    /// The options of `watch` that are passed to `$changeStream`.
    static let changeStreamStage = [
        MethodOption("resumeAfter", .other("a resume token"), "Continues after the event with this `_id`."),
        MethodOption("startAfter", .other("a resume token"), "Like `resumeAfter`, but also after an `invalidate`."),
        MethodOption("startAtOperationTime", .other("a Timestamp"), "Starts at a cluster time."),
        MethodOption(
            "fullDocument", .choice(["default", "updateLookup", "whenAvailable", "required"]),
            "Whether an update event has the whole document.", default: "default"),
        MethodOption(
            "fullDocumentBeforeChange", .choice(["off", "whenAvailable", "required"]),
            "Whether an event has the document's previous version.", default: "off"),
        MethodOption("showExpandedEvents", .flag, "Whether to report changes of collections and indexes too."),
    ]
    static let watch =
        changeStreamStage + [
            batchSize, collation, comment, readPreference,
            MethodOption(
                "maxAwaitTimeMS", .integer(0...2_147_483_647), "How long `tryNext` waits for an event.", default: "1000"
            ),
        ]

    static let insertOne = writing + [bypass]
    static let insertMany = insertOne + [ordered]
    static let delete = writing + [collation, hint, variables]
    static let replace = delete + [bypass, upsert, sort]
    static let updateMany = delete + [bypass, upsert, arrayFilters]
    static let updateOne = updateMany + [sort]
    static let bulkWrite = insertMany + [variables]

    static let findOneAndDelete = delete + [sort, projection]
    static let findOneAndReplace =
        findOneAndDelete + [
            upsert, bypass,
            MethodOption(
                "returnDocument", .choice(["before", "after"]), "Which version to return.", default: "before"),
            MethodOption("returnNewDocument", .flag, "The old spelling of `returnDocument: \"after\"`."),
            MethodOption("returnOriginal", .flag, "False is an old spelling of `returnDocument: \"after\"`."),
            MethodOption("new", .flag, "Another old spelling of `returnDocument: \"after\"`."),
        ]
    static let findOneAndUpdate = findOneAndReplace + [arrayFilters]

    static let drop = [comment, writeConcern]
    static let createIndexes: [MethodOption] =
        writing + [
            collation,
            MethodOption("name", .text, "The index's name.", default: "derived from its fields"),
            MethodOption("unique", .flag, "Whether to reject duplicate keys.", default: "false"),
            MethodOption("sparse", .flag, "Whether to leave out documents without the fields.", default: "false"),
            MethodOption("hidden", .flag, "Whether queries ignore the index.", default: "false"),
            MethodOption("partialFilterExpression", .other("a document"), "Which documents to index."),
            MethodOption("expireAfterSeconds", .integer(0...2_147_483_647), "When documents are deleted (TTL)."),
            MethodOption("wildcardProjection", .other("a document"), "The fields of a wildcard index."),
            MethodOption("background", .flag, "No longer has an effect."),
            MethodOption("storageEngine", .other("a document"), "Settings of the storage engine."),
            MethodOption("weights", .other("a document"), "Weights of a text index's fields."),
            MethodOption("default_language", .text, "The language of a text index."),
            MethodOption("language_override", .text, "The field that names a document's language."),
            MethodOption("textIndexVersion", .integer(1...3), "The version of a text index."),
            MethodOption("2dsphereIndexVersion", .integer(1...3), "The version of a 2dsphere index."),
            MethodOption("bits", .integer(1...32), "The precision of a 2d index."),
            MethodOption("min", .other("a number"), "The lower bound of a 2d index."),
            MethodOption("max", .other("a number"), "The upper bound of a 2d index."),
            MethodOption("v", .integer(1...2), "The index's version."),
            commitQuorum,
        ]
    private static let commitQuorum = MethodOption(
        "commitQuorum", .other("a number or a string"), "Which members must be ready before the index is complete.")

    /// Options of `createIndex` that belong to the command and not to the index.
    static let createIndexesCommandOptions: Set<String> = ["maxTimeMS", "comment", "writeConcern", "commitQuorum"]
}
