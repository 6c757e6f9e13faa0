import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax

extension Machine {
    /// Runs mongodump or mongorestore on a connection of its own.
    mutating func runDumpTool(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let before = savedClient(on: context.sandbox)
        defer { restore(before) }
        let database = try call.dumpDatabase()
        let target = try call.dumpTarget()
        try connectDumpTool(call, database: database, context)
        if call.program == .mongodump { return try dump(database, call, context) }
        let plan = try beginRestore(of: target, database: database, call, context)
        if plan.collections.contains(where: { $0.name.database == "config" }) {
            try refuseConfigDatabase(call, context)
        }
        try restoreDump(plan, call, context)
    }

    /// The tools look for the user in the database that they work on, even if a URI names none.
    private mutating func connectDumpTool(_ call: ProgramCall, database: String?, _ context: HostContext)
        throws(Interruption)
    {
        var uri = call.uri
        let hasSource = uri?.lowercased().firstRange(of: "authsource=") != nil
        if let given = uri, let database, !hasSource {
            uri =
                given + (given.contains("?") ? "&" : "?") + "authSource="
                + (call["--authenticationDatabase"] ?? database)
        }
        do { try openClient(for: call, address: uri, loginDatabase: hasSource ? nil : database, context) } catch {
            guard case .error(var failure) = error, failure.hasCode(.authenticationFailed), let database, !hasSource,
                !call.has("--authenticationDatabase")
            else { throw error }
            failure.remedy = "For a user of admin instead of \(database), add --authenticationDatabase admin."
            throw .error(failure)
        }
    }

    mutating func printBSONFile(_ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        let file = call.operands[0]
        guard context.servers.exists(context.directory.resolving(file)) else {
            throw .failure(
                "getting BSON reader failed: couldn't open BSON file: open \(file): no such file or directory")
        }
        guard let documents = context.documents(in: file, isCompressed: false) else {
            throw .failure("invalid BSONSize.", remedy: "bsondump reads neither archives nor compressed files.")
        }
        for document in documents {
            try step(document.bytes.count / 16)
            try print(ExtendedJSON.canonical(.document(document)))
        }
        try printNote("\(documents.count) objects found")
    }

    mutating func markBackups(_ context: HostContext, _ change: (inout BackupMarks) -> Void) throws(Interruption) {
        let node = connection.node
        try changeHosts(context, orFail: "Failed") { $0.markBackups(at: node, change) }
    }
}

extension ProgramCall {
    fileprivate var uri: String? { self["--uri"] ?? operands.first { $0.hasPrefix("mongodb://") } }

    var databaseInURI: String? { uri?.prefix { $0 != "?" }.split(separator: "/").dropFirst(2).first.map { String($0) } }

    /// The database of `--db` or of the URI.
    fileprivate func dumpDatabase() throws(Interruption) -> String? {
        if let databaseInURI, let named = self["--db"], named != databaseInURI {
            throw .failure(
                "error parsing command line options: Invalid Options: Cannot specify different database in connection "
                    + "URI and command-line option")
        }
        return self["--db"] ?? databaseInURI
    }

    /// The directory or file that mongorestore reads.
    func dumpTarget() throws(Interruption) -> String {
        let paths = operands.filter { !$0.hasPrefix("mongodb://") }
        guard paths.count <= (program == .mongodump ? 0 : 1) else {
            throw .failure(
                "error parsing command line options: too many positional arguments.",
                remedy: self["--archive"] == "-" ? "Write --archive=FILE." : "Usage: \(program.usage)")
        }
        guard paths.isEmpty || !has("--dir") else {
            throw .failure(
                "error parsing command line options: cannot use both --dir and a positional argument to set the "
                    + "target directory")
        }
        return paths.first ?? self["--dir"] ?? "dump"
    }

    /// What `--gzip` adds to the names of files.
    var gzipSuffix: String { has("--gzip") ? ".gz" : "" }
}

extension HostContext {
    /// Nil unless the file has plain documents, and is compressed as expected.
    func documents(in file: String, isCompressed: Bool) -> [BSONDocument]? {
        guard let dump = servers.dump(at: directory.resolving(file)), dump.isCompressed == isCompressed,
            case .documents(let documents) = dump.content
        else { return nil }
        return documents
    }

    /// `--archive=DIRECTORY` stands for a file in that directory.
    func archiveFile(_ name: String, _ call: ProgramCall) -> String {
        servers.isDirectory(directory.resolving(name)) ? name + "/archive" + call.gzipSuffix : name
    }
}

extension Interruption {
    /// An error that the real tool has too. The sandbox's own limits go without its prefix.
    static func toolFailure(_ message: String) -> Interruption { .failure("Failed: " + message) }
}
