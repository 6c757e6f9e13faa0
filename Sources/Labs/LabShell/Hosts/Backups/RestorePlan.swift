import BSON
import ShardCluster
import ShellSyntax

/// What mongorestore reads from its options and files before it changes anything.
struct RestorePlan {
    struct Collection {
        /// Its name after `--nsTo`.
        let name: Namespace
        let file: String
        let documents: [BSONDocument]
        let metadata: BSONDocument
    }

    private(set) var collections: [Collection] = []
    /// The entries before `--oplogLimit`; nil without `--oplogReplay`.
    private(set) var oplog: [BSONDocument]?
    let warnings: [String]

    init(_ target: String, database: String?, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        try Self.checkOptions(call, database: database)
        let limit = try call["--oplogLimit"].map(Self.timestamp)
        let contents = try DumpContents(target, database: database, call, context)
        let isDeprecated = database != nil && !target.hasSuffix(".bson")
        warnings = (isDeprecated ? [Self.deprecation] : []) + contents.warnings
        for (found, file) in contents.collections {
            let source = "\(found.database).\(found.name)"
            guard let text = contents.isSingleFile ? source : Self.destination(of: source, database: database, call)
            else { continue }
            guard let name = try? Namespace(parsing: text) else { throw .toolFailure("invalid namespace \(text)") }
            if collections.contains(where: { $0.name == name }) {
                throw .toolFailure("cannot restore with conflicting namespace destinations")
            }
            collections.append(Collection(name: name, file: file, documents: found.documents, metadata: found.metadata))
        }
        guard call.has("--oplogReplay") else { return }
        oplog = try Self.oplog(of: contents, call, context).filter { entry in
            guard let limit, limit.raw != 0, case .timestamp(let time)? = entry["ts"] else { return true }
            return time < limit
        }
    }

    private static let deprecation: String =
        "The --db and --collection flags are deprecated for this use-case; please use --nsInclude instead"

    /// Nil if the collection is left out. For an archive, `--db` and `--collection` only select, and do not rename.
    private static func destination(of source: String, database: String?, _ call: ProgramCall) -> String? {
        func matches(_ pattern: String) -> Bool { rest(of: source, after: pattern) != nil }
        var included = call.values(of: "--nsInclude")
        if let database { included.append("\(database).\(call["--collection"] ?? "*")") }
        guard included.isEmpty || included.contains(where: matches),
            !call.values(of: "--nsExclude").contains(where: matches)
        else { return nil }
        let renamed = zip(call.values(of: "--nsFrom"), call.values(of: "--nsTo")).compactMap { from, to in
            rest(of: source, after: from).map { to.filter { $0 != "*" } + $0 }
        }
        return renamed.last ?? source
    }

    private static func oplog(of contents: DumpContents, _ call: ProgramCall, _ context: HostContext)
        throws(Interruption) -> [BSONDocument]
    {
        if let archived = contents.archivedOplog { return archived }
        let files = call.values(of: "--oplogFile") + contents.oplogFiles
        guard let file = files.first else {
            throw .toolFailure("no oplog file to replay; make sure you run mongodump with --oplog")
        }
        guard files.count == 1 else {
            throw .toolFailure("cannot provide both an oplog.bson file and an oplog file with --oplogFile")
        }
        guard context.servers.exists(context.directory.resolving(file)) else {
            throw .toolFailure("error reading oplog file: stat \(file): no such file or directory")
        }
        return try contents.documents(in: file)
    }

    /// What the final `*` of a pattern stands for; nil if the name does not match.
    private static func rest(of name: String, after pattern: String) -> String? {
        guard pattern.last == "*" else { return name == pattern ? "" : nil }
        return name.hasPrefix(String(pattern.dropLast())) ? String(name.dropFirst(pattern.count - 1)) : nil
    }

    private static func checkOptions(_ call: ProgramCall, database: String?) throws(Interruption) {
        if database == nil, call.has("--collection") {
            throw .toolFailure("cannot restore a collection without a specified database")
        }
        for option in ["--oplogLimit", "--oplogFile"] where call.has(option) && !call.has("--oplogReplay") {
            throw .toolFailure("cannot use \(option) without --oplogReplay enabled")
        }
        if call.has("--oplogFile"), call.has("--archive") {
            throw .toolFailure("cannot use --oplogFile with --archive specified")
        }
        let filters = [
            (call.has("--nsInclude") || database != nil, "includes"), (call.has("--nsExclude"), "excludes"),
            (call.has("--nsFrom"), "namespace renames"),
        ]
        for (applies, words) in filters where applies && call.has("--oplogReplay") {
            throw .toolFailure("cannot use --oplogReplay with \(words) specified")
        }
        guard call.values(of: "--nsFrom").count == call.values(of: "--nsTo").count else {
            throw .toolFailure("--nsFrom and --nsTo arguments must be specified an equal number of times")
        }
        for (from, to) in zip(call.values(of: "--nsFrom"), call.values(of: "--nsTo"))
        where from.contains("*") != to.contains("*") {
            throw .toolFailure("invalid renames: Different number of asterisks in from: '\(from)' and to: '\(to)'")
        }
        for pattern in ["--nsInclude", "--nsExclude", "--nsFrom", "--nsTo"].flatMap(call.values)
        where pattern.dropLast().contains(where: "*$".contains) {
            throw .failure("The pattern \(pattern) is not supported.", remedy: "Use a full name, or * at the end.")
        }
    }

    /// Parses "seconds" or "seconds:increment".
    private static func timestamp(_ text: String) throws(Interruption) -> BSONTimestamp {
        let problem = "error parsing timestamp argument to --oplogLimit: "
        let parts = text.split(separator: ":", omittingEmptySubsequences: false)
        guard parts.count <= 2 else { throw .toolFailure(problem + "too many : characters") }
        func number(_ part: Substring, _ name: String) throws(Interruption) -> UInt32 {
            guard let number = Int(part) else {
                throw .toolFailure(
                    problem + "error parsing timestamp \(name): strconv.Atoi: parsing \"\(part)\": invalid syntax")
            }
            return UInt32(truncatingIfNeeded: number)
        }
        let increment = parts.count == 2 && !parts[1].isEmpty ? parts[1] : "0"
        return BSONTimestamp(seconds: try number(parts[0], "seconds"), increment: try number(increment, "increment"))
    }
}
