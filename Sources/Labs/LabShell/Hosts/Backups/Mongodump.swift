import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax
import Wording

extension Machine {
    /// A full dump leaves these out, except for a router's `config`.
    private static let systemDatabases: [String] = ["admin", "config", "local"]
    /// What a full dump has of a router's `config`.
    private static let dumpedConfigCollections: [String] = [
        "chunks", "collections", "databases", "settings", "shards", "tags", "version",
    ]

    mutating func dump(_ database: String?, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        try Self.checkDumpOptions(call, database: database, context)
        let query = try Self.dumpQuery(of: call)
        let hello = try command(["hello": 1], on: "admin", at: context.span)
        let isRouter = hello["msg"] != nil
        if call.has("--oplog"), isRouter { throw .toolFailure("can't use --oplog option when dumping from a mongos") }
        if call.has("--oplog"), hello["setName"] == nil, hello["isWritablePrimary"] == true {
            throw .toolFailure(
                "error getting oplog start: error getting recent oplog entry: mongo: no documents in result")
        }
        var time = BSONTimestamp(seconds: UInt32(clamping: world.date / 1_000), increment: 0)
        if case .timestamp(let latest)? = hello["operationTime"] { time = max(time, latest) }
        let newest = call.has("--oplog") ? try oplog([("sort", ["$natural": -1]), ("limit", 1)], context) : []
        var databases = if let database { [database] } else { try userDatabases(context) }
        if database == nil, isRouter { databases.append("config") }
        var output = DumpOutput(call: call, context: context)
        for name in databases {
            for info in try collectionsToDump(of: name, isFullDump: database == nil, call, context) {
                try write(try read(collection: info, of: name, matching: query, at: time, context), to: &output)
            }
        }
        var entries: [BSONDocument]?
        if call.has("--oplog") {
            entries = try oplog([("filter", ["ts": ["$gte": newest.first?["ts"] ?? .timestamp(time)]])], context)
        }
        try finish(output, oplog: entries)
        if database == nil { try markBackups(context) { $0.dumped = time } }
    }

    private static func checkDumpOptions(_ call: ProgramCall, database: String?, _ context: HostContext)
        throws(Interruption)
    {
        let hasCollection = call.has("--collection")
        let excludes = call.has("--excludeCollection")
        let conflicts = [
            (database == nil && hasCollection, "cannot dump a collection without a specified database"),
            (call.has("--query") && !hasCollection, "cannot dump using a query without a specified collection"),
            (database != nil && call.has("--oplog"), "--oplog mode only supported on full dumps"),
            (excludes && hasCollection, "--collection is not allowed when --excludeCollection is specified"),
            (excludes && database == nil, "--db is required when --excludeCollection is specified"),
            (call.has("--out") && call.has("--archive"), "--out not allowed when --archive is specified"),
        ]
        for (applies, message) in conflicts where applies { throw .toolFailure("bad option: " + message) }
        if call["--out"] == "-" {
            throw .refusal("mongodump --out - is not supported.", remedy: "Name a directory, or use --archive.")
        }
        if call["--archive"] == "-", !context.isOutputRedirected {
            throw .failure(
                "The sandbox does not write an archive to a terminal.",
                remedy: "Write --archive=FILE, or add > FILE. With docker exec, leave out -t.")
        }
    }

    private static func dumpQuery(of call: ProgramCall) throws(Interruption) -> BSONDocument {
        guard let text = call["--query"] else { return [:] }
        guard let query = (try? ExtendedJSON.parse(text))?.document else {
            throw .toolFailure("error parsing query as Extended JSON: invalid JSON input")
        }
        return query
    }

    private mutating func userDatabases(_ context: HostContext) throws(Interruption) -> [String] {
        let reply = try command(["listDatabases": 1], on: "admin", at: context.span)
        return (reply["databases"]?.array ?? []).compactMap { $0.document?["name"]?.string }.filter {
            !Self.systemDatabases.contains($0)
        }
    }

    private mutating func collectionsToDump(
        of database: String, isFullDump: Bool, _ call: ProgramCall, _ context: HostContext
    ) throws(Interruption) -> [BSONDocument] {
        let all = try documents([("listCollections", 1)], on: database, "$cmd.listCollections", context.span)
        let wanted = all.filter { info in
            let name = info["name"]?.string ?? ""
            if let collection = call["--collection"] { return name == collection }
            if isFullDump, database == "config" { return Self.dumpedConfigCollections.contains(name) }
            return !name.hasPrefix("system.") && !call.values(of: "--excludeCollection").contains(name)
        }
        if wanted.isEmpty, let collection = call["--collection"] {
            try report("namespace with DB \(database) and collection \(collection) does not exist", of: call)
        }
        return wanted
    }

    private mutating func oplog(_ options: [(String, BSONValue)], _ context: HostContext) throws(Interruption)
        -> [BSONDocument]
    {
        try documents([("find", "oplog.rs")] + options, on: "local", "oplog.rs", context.span)
    }

    private mutating func read(
        collection info: BSONDocument, of database: String, matching query: BSONDocument, at time: BSONTimestamp,
        _ context: HostContext
    ) throws(Interruption) -> DumpedCollection {
        let name = info["name"]?.string ?? ""
        let isView = info["type"] == "view"
        var indexes: [BSONDocument] = []
        if !isView, !Self.systemDatabases.contains(database) {
            let size = try command(["collStats": .string(name)], on: database, at: context.span)["size"]?.int64 ?? 0
            if query.isEmpty, size > ServerRegistry.maxDumpBytes { throw .failure(CommandError.dumpsTooLarge.message) }
            indexes = try documents([("listIndexes", .string(name))], on: database, name, context.span)
        }
        let found =
            isView
            ? []
            : try documents([("find", .string(name)), ("filter", .document(query))], on: database, name, context.span)
        let metadata: BSONDocument = [
            "indexes": .array(indexes.map(BSONValue.document)), "collectionName": .string(name),
            "options": info["options"] ?? [:], "dumpedAt": .timestamp(time),
        ]
        return DumpedCollection(database: database, name: name, metadata: metadata, documents: found)
    }
}
