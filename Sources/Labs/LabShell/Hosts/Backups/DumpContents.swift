import BSON
import ShardCluster
import ShellSyntax

/// What mongorestore finds in an archive, a directory or a single file.
struct DumpContents {
    private let call: ProgramCall
    private let context: HostContext
    /// Each has the file that it comes from, as the messages name it.
    private(set) var collections: [(collection: DumpedCollection, file: String)] = []
    private(set) var oplogFiles: [String] = []
    private(set) var archivedOplog: [BSONDocument]?
    private(set) var warnings: [String] = []
    /// The real tool neither filters nor renames the collection of a single file.
    private(set) var isSingleFile: Bool = false

    init(_ target: String, database: String?, _ call: ProgramCall, _ context: HostContext) throws(Interruption) {
        self.call = call
        self.context = context
        let path = context.directory.resolving(target)
        if let archive = call["--archive"] {
            try readArchive(archive)
        } else if !context.servers.exists(path) {
            throw .toolFailure("mongorestore target '\(target)' invalid: stat \(target): no such file or directory")
        } else if !isDirectory(target) {
            guard target.hasSuffix(bsonSuffix) else {
                throw .toolFailure("file \(target) does not have .bson extension")
            }
            isSingleFile = true
            let folder = target.split(separator: "/").dropLast().last ?? "."
            let inferred = folder == "." || folder == ".." ? "test" : path.parent.name
            try readCollection(target, of: database ?? inferred)
        } else if call.has("--collection") {
            throw .toolFailure("error scanning filesystem: file \(target) is a directory, not a bson file")
        } else if let database {
            try readDatabase(database, in: target)
        } else {
            try readDump(in: target)
        }
    }

    private var bsonSuffix: String { ".bson" + call.gzipSuffix }
    private var metadataSuffix: String { ".metadata.json" + call.gzipSuffix }

    private func isDirectory(_ name: String) -> Bool { context.servers.isDirectory(context.directory.resolving(name)) }

    private func files(in directory: String) -> [String] {
        context.servers.entries(of: context.directory.resolving(directory))
            .map { directory + (directory.last == "/" ? "" : "/") + $0 }
    }

    private mutating func skip(_ file: String) {
        warnings.append(
            "don't know what to do with \(isDirectory(file) ? "subdirectory" : "file") \"\(file)\", skipping...")
    }

    private mutating func readArchive(_ name: String) throws(Interruption) {
        let file = context.archiveFile(name, call)
        let path = context.directory.resolving(file)
        if name == "-", context.input == nil {
            throw .failure(
                "mongorestore cannot read the keyboard here.", remedy: "Write --archive=FILE, or add < FILE.")
        }
        guard name == "-" || context.servers.exists(path) else {
            throw .toolFailure("stat \(file): no such file or directory")
        }
        let dump = name == "-" ? context.binaryInput : context.servers.dump(at: path)
        if call.has("--gzip"), dump?.isCompressed != true { throw .toolFailure("gzip: invalid header") }
        guard let dump, dump.isCompressed == call.has("--gzip"), case .archive(let all, let oplog) = dump.content else {
            throw .toolFailure("stream or file does not appear to be a mongodump archive")
        }
        let source = name == "-" ? "archive on stdin" : "archive '\(name)'"
        for collection in all {
            if isOplog(collection.database, collection.name) {
                archivedOplog = collection.documents
            } else {
                collections.append((collection, source))
            }
        }
        archivedOplog = oplog ?? archivedOplog
    }

    private mutating func readDump(in directory: String) throws(Interruption) {
        for file in files(in: directory) {
            let path = context.directory.resolving(file)
            if isDirectory(file) {
                try readDatabase(path.name, in: file)
            } else if path.name == "oplog.bson" {
                oplogFiles.append(file)
            } else {
                skip(file)
            }
        }
    }

    private mutating func readDatabase(_ database: String, in directory: String) throws(Interruption) {
        for file in files(in: directory) where !file.hasSuffix(metadataSuffix) {
            if file.hasSuffix(bsonSuffix), !isDirectory(file) {
                try readCollection(file, of: database)
            } else {
                skip(file)
            }
        }
    }

    private mutating func readCollection(_ file: String, of database: String) throws(Interruption) {
        let base = String(file.dropLast(bsonSuffix.count))
        let fileName = context.directory.resolving(base).name
        if isOplog(database, fileName) { return oplogFiles.append(file) }
        let metadata = try metadata(in: base + metadataSuffix)
        let name =
            call["--collection"] ?? (fileName.contains("%") ? metadata["collectionName"]?.string : nil) ?? fileName
        let collection = DumpedCollection(
            database: database, name: name, metadata: metadata, documents: try documents(in: file))
        collections.append((collection, file))
    }

    private func isOplog(_ database: String, _ collection: String) -> Bool {
        call.has("--oplogReplay") && database == "local" && collection == "oplog.rs"
    }

    private func metadata(in file: String) throws(Interruption) -> BSONDocument {
        if call.has("--gzip") { return context.documents(in: file, isCompressed: true)?.first ?? [:] }
        let text = context.servers.text(at: context.directory.resolving(file)) ?? "{}"
        guard let metadata = (try? ExtendedJSON.parse(text))?.document else {
            throw .toolFailure("error parsing metadata of \(file)")
        }
        return metadata
    }

    func documents(in file: String) throws(Interruption) -> [BSONDocument] {
        guard let documents = context.documents(in: file, isCompressed: call.has("--gzip")) else {
            let reason = call.has("--gzip") ? "gzip: invalid header" : "reading bson input: invalid BSONSize"
            throw .toolFailure("error restoring from \(file): \(reason)")
        }
        return documents
    }
}
