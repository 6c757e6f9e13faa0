import Signatures

/// The options of a database's methods.
enum DatabaseOptions {
    static let runCommand = [
        MethodOption("readPreference", .other("a mode, or a document with one"), "Which member answers.")
    ]
    static let listCollections: [MethodOption] = [
        MethodOption("nameOnly", .flag, "Whether to return only names and types.", default: "false"),
        MethodOption("authorizedCollections", .flag, "Whether to list only what the user may use.", default: "false"),
    ]
    static let createCollection: [MethodOption] = [
        MethodOption("capped", .flag, "Whether the oldest documents make room for new ones."),
        MethodOption("size", .integer(0...(.max)), "The maximum size of a capped collection, in bytes."),
        MethodOption("max", .integer(0...(.max)), "The maximum number of documents in a capped collection."),
        MethodOption("viewOn", .text, "The collection that a view shows."),
        MethodOption("pipeline", .other("an array of stages"), "The stages of a view."),
        MethodOption("collation", .other("a document with a locale"), "How strings are compared."),
        MethodOption("validator", .other("a document"), "What each document must match."),
        MethodOption(
            "validationLevel", .choice(["off", "strict", "moderate"]), "Which writes are validated.",
            default: "\"strict\""),
        MethodOption(
            "validationAction", .choice(["error", "warn", "errorAndLog"]), "What happens to invalid documents.",
            default: "\"error\""),
        MethodOption("clusteredIndex", .other("a document with a key"), "Stores documents in the order of `_id`."),
        MethodOption("timeseries", .other("a document with a timeField"), "Makes a time series collection."),
        MethodOption("expireAfterSeconds", .integer(0...(.max)), "When documents are deleted."),
        MethodOption("changeStreamPreAndPostImages", .other("a document"), "Whether change streams show old versions."),
        MethodOption("indexOptionDefaults", .other("a document"), "Options of the collection's indexes."),
        MethodOption("storageEngine", .other("a document"), "Settings of the storage engine."),
        MethodOption("comment", .other("any value"), "A comment for logs."),
        MethodOption(
            "writeConcern", .other("a document with w, j and wtimeout"), "Which members must acknowledge the write."),
    ]
}
