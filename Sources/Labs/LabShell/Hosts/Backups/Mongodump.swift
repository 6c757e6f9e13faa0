import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax
import Wording

extension Machine {
    /// A full dump leaves these out.
    private static let systemDatabases: [String] = ["admin", "config", "local"]

    /// Runs mongodump or mongorestore on a connection of its own.
    mutating func runDumpTool(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let before = savedClient(on: context.sandbox)
        defer { restore(before) }
        let paths = call.operands.filter { !$0.hasPrefix("mongodb://") }
        guard paths.count <= (call.program == .mongodump ? 0 : 1) else {
            throw .failure(
                "error parsing command line options: too many positional arguments",
                remedy: "Usage: \(call.program.usage)")
        }
        let uri = call["--uri"] ?? call.operands.first { !paths.contains($0) }
        try openClient(for: call, address: uri, context)
        let path = uri?.prefix { $0 != "?" }.split(separator: "/").dropFirst(2).first
        let database = call["--db"] ?? path.map { String($0) }
        if call.program == .mongodump { return try dump(database, call, context) }
        guard database == nil else {
            throw .failure("A database in the URI of mongorestore is not supported.", remedy: "Use --nsInclude.")
        }
        try restoreDump(at: paths.first ?? "dump", call, context)
    }

    private mutating func dump(_ database: String?, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let query = try Self.dumpQuery(of: call, database: database)
        let hello = try command(["hello": 1], on: "admin", at: context.span)
        if call.has("--oplog"), hello["msg"] != nil {
            throw .toolFailure("can't use --oplog option when dumping from a mongos")
        }
        var time = BSONTimestamp(seconds: UInt32(clamping: world.date / 1_000), increment: 0)
        if case .timestamp(let latest)? = hello["operationTime"] { time = max(time, latest) }
        let newest = call.has("--oplog") ? try oplog([("sort", ["$natural": -1]), ("limit", 1)], context) : []
        let out = call["--out"] ?? "dump"
        guard out != "-" else { throw .failure("mongodump --out - is not supported.", remedy: "Name a directory.") }
        let databases = if let database { [database] } else { try userDatabases(context) }
        for name in databases {
            let all = try documents([("listCollections", 1)], on: name, "$cmd.listCollections", context.span)
            let wanted = all.filter { info in
                call["--collection"].map { $0 == info["name"]?.string }
                    ?? (info["name"]?.string?.hasPrefix("system.") == false)
            }
            if wanted.isEmpty, let collection = call["--collection"] {
                try print("namespace with DB \(name) and collection \(collection) does not exist")
            }
            for info in wanted { try dump(collection: info, of: name, matching: query, to: out, at: time, context) }
        }
        if call.has("--oplog") {
            let entries = try oplog([("filter", ["ts": ["$gte": newest.first?["ts"] ?? .timestamp(time)]])], context)
            try writeDump(entries, to: out + "/oplog.bson", context)
            try print("dumped \(entries.count) oplog \(entries.count == 1 ? "entry" : "entries")")
        }
        if database == nil { try markBackups(context) { $0.dumped = time } }
    }

    private static func dumpQuery(of call: ProgramCall, database: String?) throws(Interruption) -> BSONDocument {
        if database == nil, call.has("--collection") {
            throw .toolFailure("bad option: cannot dump a collection without a specified database")
        }
        if database != nil, call.has("--oplog") {
            throw .toolFailure("bad option: --oplog mode only supported on full dumps")
        }
        guard let text = call["--query"] else { return [:] }
        guard call.has("--collection") else {
            throw .toolFailure("bad option: cannot dump using a query without a specified collection")
        }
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

    private mutating func oplog(_ options: [(String, BSONValue)], _ context: HostContext) throws(Interruption)
        -> [BSONDocument]
    {
        try documents([("find", "oplog.rs")] + options, on: "local", "oplog.rs", context.span)
    }

    private mutating func dump(
        collection info: BSONDocument, of database: String, matching query: BSONDocument, to out: String,
        at time: BSONTimestamp, _ context: HostContext
    ) throws(Interruption) {
        let name = info["name"]?.string ?? ""
        let base =
            "\(out)/\(database)/"
            + name.split(separator: "/", omittingEmptySubsequences: false).joined(separator: "%2F")
        let isView = info["type"] == "view"
        var indexes: [BSONDocument] = []
        if !isView, !Self.systemDatabases.contains(database) {
            let size = try command(["collStats": .string(name)], on: database, at: context.span)["size"]?.int64 ?? 0
            if query.isEmpty, size > ServerRegistry.maxDumpBytes {
                throw .toolFailure(CommandError.dumpsTooLarge.message)
            }
            indexes = try documents([("listIndexes", .string(name))], on: database, name, context.span)
        }
        try print("writing \(database).\(name) to \(base).bson")
        let found =
            isView
            ? []
            : try documents([("find", .string(name)), ("filter", .document(query))], on: database, name, context.span)
        try writeDump(found, to: base + ".bson", context)
        let metadata: BSONValue = [
            "indexes": .array(indexes.map(BSONValue.document)), "collectionName": .string(name),
            "options": info["options"] ?? [:], "dumpedAt": .timestamp(time),
        ]
        try changeHosts(context, orFail: "Failed: \(base).metadata.json") { (cluster) throws(CommandError) in
            try cluster.writeFile(
                ExtendedJSON.canonical(metadata), at: context.directory.resolving(base + ".metadata.json"))
        }
        try print("done dumping \(database).\(name) (\(counted(found.count, "document")))")
    }

    private mutating func writeDump(_ documents: [BSONDocument], to file: String, _ context: HostContext)
        throws(Interruption)
    {
        try changeHosts(context, orFail: "Failed: \(file)") { (cluster) throws(CommandError) in
            try cluster.writeDump(documents, at: context.directory.resolving(file))
        }
    }

    mutating func markBackups(_ context: HostContext, _ change: (inout BackupMarks) -> Void) throws(Interruption) {
        let node = connection.node
        try changeHosts(context, orFail: "Failed") { $0.markBackups(at: node, change) }
    }
}

extension Interruption {
    static func toolFailure(_ message: String) -> Interruption { .failure("Failed: " + message) }
}
