import BSON
import QueryLanguage

/// What a change stream watches.
enum ChangeStreamScope: Sendable {
    case collection(Namespace)
    case database(String)
    case cluster

    private static let internalDatabases: [Substring] = ["admin", "config", "local"]

    /// - Throws: InvalidOptions (72), InvalidNamespace (73), IllegalOperation (20).
    init(_ request: CommandRequest, isForCluster: Bool) throws(CommandError) {
        let database = request.database
        let name = request.target.string == nil ? nil : try request.namespace()
        if isForCluster {
            guard database == "admin", name == nil else {
                throw .invalidOptions(
                    "A $changeStream with 'allChangesForCluster:true' may only be opened on the 'admin' database, and "
                        + "with no collection name; found \(name?.text ?? database + ".$cmd.aggregate")")
            }
            self = .cluster
            return
        }
        if database == "local", request.isOnRouter {
            throw .illegalOperation("Can't use 'local' database through mongos")
        }
        guard !Self.internalDatabases.contains(database[...]) else {
            throw .invalidNamespace("$changeStream may not be opened on the internal \(database) database")
        }
        if let name, name.collection.hasPrefix("system.") {
            throw .invalidNamespace("$changeStream may not be opened on the internal \(name) collection")
        }
        self = name.map(Self.collection) ?? .database(database)
    }

    /// The namespace of its cursor.
    var namespace: String {
        switch self {
        case .collection(let name): name.text
        case .database(let name): name + ".$cmd.aggregate"
        case .cluster: "admin.$cmd.aggregate"
        }
    }

    func contains(_ namespace: String) -> Bool {
        if case .collection(let name) = self { return name.text == namespace }
        let (database, collection) = Self.parts(of: namespace)
        if collection.hasPrefix("system.") { return false }
        if case .database(let name) = self { return name == database }
        return !Self.internalDatabases.contains(database)
    }

    /// Whether an event of this kind ends the stream.
    func isInvalidated(by kind: DefinitionChange.Kind) -> Bool {
        switch self {
        case .collection: kind == .drop || kind == .rename
        case .database: kind == .dropDatabase
        case .cluster: false
        }
    }

    static func parts(of namespace: String) -> (database: Substring, collection: Substring) {
        guard let dot = namespace.utf8.firstIndex(of: UInt8(ascii: ".")) else { return (namespace[...], "") }
        return (namespace[..<dot], namespace[namespace.utf8.index(after: dot)...])
    }
}
