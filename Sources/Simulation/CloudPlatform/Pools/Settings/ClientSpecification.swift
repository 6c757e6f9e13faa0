import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// The configuration of a driver's client: what it connects to, and how it reads and writes.
package struct ClientSpecification: Sendable, Hashable {
    enum Target: Sendable, Hashable {
        /// Routers, which choose the member.
        case routers([Int])
        /// The members of a shard's replica set; the driver chooses among them.
        case set(ShardID)
    }

    package let name: String
    let target: Target
    /// Where the application runs.
    let region: String
    /// Processes of the application, each with pools of its own.
    let instances: Int
    package let settings: PoolSettings
    let preference: ReadPreference
    let preferenceDocument: BSONDocument
    /// Empty if the server's default applies.
    let readConcern: BSONDocument
    let writeConcern: BSONDocument
    let retryReads: Bool
    let retryWrites: Bool
    /// False without a connection string, for a client that may do everything.
    let hasAccessControl: Bool
    let login: Credentials?

    static let instanceLimit: Int64 = 50
    /// The maximum number of connections across all pools of a client.
    static let connectionLimit = 20_000

    /// Whether writes are acknowledged, which is false for `w: 0`.
    var acknowledges: Bool { writeConcern["w"]?.int64 != 0 }
}

extension Platform {
    /// - Throws: BadValue (2), TypeMismatch (14), FailedToParse (9), AuthenticationFailed (18), IllegalOperation (20).
    func clientSpecification(
        _ name: String, _ given: Options, cluster: Cluster
    ) throws(CommandError) -> ClientSpecification {
        let uri = try given.string("uri").map { text throws(CommandError) in try DriverURI(text) }
        if uri?.isDirect == true { throw DriverURI.unsupported("directConnection") }
        let options = try Self.merged(given, uri)
        let preference = try Self.readPreference(options)
        let region = try given.region("from")
        let instances = Int(try given.integer("instances") ?? 1)
        let target = try target(options, uri, cluster)
        let servers =
            if case .set(let shard) = target { cluster[.shard(shard)].members.count } else { cluster.routers.count }
        let settings = try PoolSettings(
            options, available: ClientSpecification.connectionLimit / max(instances * servers, 1))
        guard instances * servers * settings.maxPoolSize <= ClientSpecification.connectionLimit else {
            throw .badValue(
                "\(given.owner): \(instances) instances with pools of \(settings.maxPoolSize) to \(servers) servers would be more than \(ClientSpecification.connectionLimit) connections. Lower maxPoolSize or instances."
            )
        }
        if preference.maxStaleness.map({ Micros.seconds(Double($0)) < settings.heartbeatFrequency + .seconds(10) })
            == true
        {
            throw .badValue(
                "\(given.owner): maxStalenessSeconds must be at least heartbeatFrequencyMS and 10 seconds."
            )
        }
        let server: NodeAddress = if case .set(let shard) = target { .primary(shard) } else { .router(0) }
        var login = uri?.login
        try login?.verify(on: server, in: cluster)
        return ClientSpecification(
            name: name, target: target, region: region ?? configuration.region.name, instances: instances,
            settings: settings, preference: preference.value, preferenceDocument: preference.document,
            readConcern: try Self.readConcern(options), writeConcern: try Self.writeConcern(options),
            retryReads: try options.bool("retryReads") ?? true, retryWrites: try options.bool("retryWrites") ?? true,
            hasAccessControl: uri != nil && cluster.requiresLogin(server), login: login)
    }

    /// Merges the options of the document with those of the connection string.
    private static func merged(_ given: Options, _ uri: DriverURI?) throws(CommandError) -> Options {
        var fields = given.document
        for (name, value) in uri?.options ?? BSONDocument() {
            guard given.document[name] ?? .null == .null else {
                throw .badValue(
                    "\(given.owner): \(name) is set both in the connection string and as an option. Remove one of them."
                )
            }
            fields.append(name, value)
        }
        return Options(fields, of: given.owner, ClientSpecification.options + DriverURI.options)
    }

    fileprivate static func readPreference(
        _ options: Options
    ) throws(CommandError) -> (value: ReadPreference, document: BSONDocument, maxStaleness: Int64?) {
        var document: BSONDocument
        if let inner = options.value("readPreference")?.document {
            document = inner
        } else {
            document = ["mode": .string(try options.string("readPreference") ?? "primary")]
        }
        if let tags = options.document["readPreferenceTags"] { document["tags"] = tags }
        if let seconds = options.document["maxStalenessSeconds"] { document["maxStalenessSeconds"] = seconds }
        let preference = try ReadPreference(document)
        return (preference, document, preference.maxStaleness)
    }

    fileprivate static func readConcern(_ options: Options) throws(CommandError) -> BSONDocument {
        if let level = try options.string("readConcernLevel") ?? options.value("readConcern")?.string {
            return ["level": .string(level)]
        }
        return try options.options("readConcern")?.document ?? BSONDocument()
    }

    fileprivate static func writeConcern(_ options: Options) throws(CommandError) -> BSONDocument {
        var concern = try options.options("writeConcern")?.document ?? BSONDocument()
        for (name, field) in [("w", "w"), ("journal", "j"), ("wtimeoutMS", "wtimeout")] {
            if let value = options.document[name] { concern.append(field, value) }
        }
        return concern.isEmpty ? ["w": "majority"] : concern
    }

    /// The set that `replicaSet` names, else the routers of the connection string, else all routers.
    private func target(
        _ options: Options, _ uri: DriverURI?, _ cluster: Cluster
    ) throws(CommandError) -> ClientSpecification.Target {
        if let name = try options.string("replicaSet") {
            guard let shard = cluster.shardID(named: name) else {
                throw .badValue(
                    "\(options.owner): there is no replica set \"\(name)\". Available: \(cluster.shardNames.joined(separator: ", "))."
                )
            }
            for host in uri?.hosts ?? [] {
                guard case .member(shard, _)? = cluster.address(of: host) else {
                    throw .badValue("\(options.owner): \(host) is not a member of \(name).")
                }
            }
            return .set(shard)
        }
        guard let uri else { return .routers(Array(cluster.routers.indices)) }
        var routers: [Int] = []
        for host in uri.hosts {
            guard case .router(let router)? = cluster.address(of: host) else {
                throw .badValue(
                    "\(options.owner): \(host) is not a router. Name a router, or add replicaSet to connect to a set's members."
                )
            }
            if !routers.contains(router) { routers.append(router) }
        }
        return .routers(routers)
    }
}

extension DriverURI {
    /// The fields that its options add to each read command and each write command.
    var commandOptions: (read: BSONDocument, write: BSONDocument) {
        get throws(CommandError) {
            let given = Options(options, of: "uri", ClientSpecification.options + Self.options)
            let preference = try Platform.readPreference(given)
            var read = BSONDocument()
            if preference.value.mode != .primary { read["$readPreference"] = .document(preference.document) }
            let concern = try Platform.readConcern(given)
            if !concern.isEmpty { read["readConcern"] = .document(concern) }
            guard ["w", "journal", "wtimeoutMS"].contains(where: { options[$0] != nil }) else { return (read, [:]) }
            return (read, ["writeConcern": .document(try Platform.writeConcern(given))])
        }
    }
}
