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
    private(set) var skippedFiles: [String] = []

    init(_ target: String, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        try Self.checkOptions(call)
        let limit = try call["--oplogLimit"].map(Self.timestamp)
        let servers = context.servers
        guard servers.exists(context.directory.resolving(target)) else {
            throw .toolFailure("mongorestore target '\(target)' invalid: stat \(target): no such file or directory")
        }
        func files(in name: String) -> [String] {
            let path = context.directory.resolving(name)
            return servers.isDirectory(path)
                ? servers.entries(of: path).map { name + (name.last == "/" ? "" : "/") + $0 } : [name]
        }
        var oplogs = call.values(of: "--oplogFile")
        for entry in files(in: target) {
            for file in files(in: entry) {
                let path = context.directory.resolving(file)
                let isAtTop = file == entry && entry != target
                if isAtTop && path.name == "oplog.bson"
                    || call.has("--oplogReplay") && path.path.hasSuffix("/local/oplog.rs.bson")
                {
                    oplogs.append(file)
                } else if !isAtTop, file.hasSuffix(".bson") {
                    try add(file, call, context)
                } else if isAtTop || !file.hasSuffix(".metadata.json") {
                    skippedFiles.append(file)
                }
            }
        }
        guard call.has("--oplogReplay") else { return }
        guard let file = oplogs.first else {
            throw .toolFailure("no oplog file to replay; make sure you run mongodump with --oplog")
        }
        guard oplogs.count == 1 else {
            throw .toolFailure("cannot provide both an oplog.bson file and an oplog file with --oplogFile")
        }
        guard servers.exists(context.directory.resolving(file)) else {
            throw .toolFailure("error reading oplog file: stat \(file): no such file or directory")
        }
        oplog = try Self.documents(in: file, context).filter { entry in
            guard let limit, limit.raw != 0, case .timestamp(let time)? = entry["ts"] else { return true }
            return time < limit
        }
    }

    private mutating func add(_ file: String, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let base = context.directory.resolving(String(file.dropLast(".bson".count)))
        let text = context.servers.text(at: base.resolving(base.path + ".metadata.json")) ?? "{}"
        guard let metadata = (try? ExtendedJSON.parse(text))?.document else {
            throw .toolFailure("error parsing metadata of \(file)")
        }
        let source =
            base.parent.name + "."
            + (base.name.contains("%") ? metadata["collectionName"]?.string ?? base.name : base.name)
        let included = call.values(of: "--nsInclude")
        guard included.isEmpty || included.contains(where: { Self.rest(of: source, after: $0) != nil }) else { return }
        let renamed = zip(call.values(of: "--nsFrom"), call.values(of: "--nsTo")).compactMap { from, to in
            Self.rest(of: source, after: from).map { to.filter { $0 != "*" } + $0 }
        }
        let target = renamed.last ?? source
        guard let name = try? Namespace(parsing: target) else { throw .toolFailure("invalid namespace \(target)") }
        collections.append(
            Collection(name: name, file: file, documents: try Self.documents(in: file, context), metadata: metadata))
    }

    /// What the final `*` of a pattern stands for; nil if the name does not match.
    private static func rest(of name: String, after pattern: String) -> String? {
        guard pattern.last == "*" else { return name == pattern ? "" : nil }
        return name.hasPrefix(String(pattern.dropLast())) ? String(name.dropFirst(pattern.count - 1)) : nil
    }

    private static func documents(in file: String, _ context: HostContext) throws(Interruption) -> [BSONDocument] {
        guard let documents = context.servers.documents(at: context.directory.resolving(file)) else {
            throw .toolFailure("error restoring from \(file): reading bson input: invalid BSONSize")
        }
        return documents
    }

    private static func checkOptions(_ call: ProgramCall) throws(Interruption) {
        for option in ["--oplogLimit", "--oplogFile"] where call.has(option) && !call.has("--oplogReplay") {
            throw .toolFailure("cannot use \(option) without --oplogReplay enabled")
        }
        for (option, words) in [("--nsInclude", "includes"), ("--nsFrom", "namespace renames")]
        where call.has(option) && call.has("--oplogReplay") {
            throw .toolFailure("cannot use --oplogReplay with \(words) specified")
        }
        guard call.values(of: "--nsFrom").count == call.values(of: "--nsTo").count else {
            throw .toolFailure("--nsFrom and --nsTo arguments must be specified an equal number of times")
        }
        for (from, to) in zip(call.values(of: "--nsFrom"), call.values(of: "--nsTo"))
        where from.contains("*") != to.contains("*") {
            throw .toolFailure("invalid renames: Different number of asterisks in from: '\(from)' and to: '\(to)'")
        }
        for pattern in ["--nsInclude", "--nsFrom", "--nsTo"].flatMap(call.values)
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
