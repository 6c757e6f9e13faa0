package import BSON
package import PlatformCore
package import QueryLanguage
package import ShardCluster

/// Answers a method. It throws only `CommandError`.
package typealias PlatformBody = @Sendable (inout Platform, Arguments, inout Cluster) throws -> BSONValue
package typealias PlatformMethod = MethodDefinition<PlatformBody>
package typealias PlatformNamespace = NamespaceDefinition<PlatformBody>

extension Platform {
    /// All namespaces, in the order in which the reference lists them.
    package static let namespaces: [PlatformNamespace] =
        [
            clusterNamespace, loadNamespace, appNamespace, metricsNamespace, alertsNamespace, atlasNamespace,
            ec2Namespace,
            filesNamespace, chartsNamespace, regionsNamespace, poolsNamespace, trafficNamespace, stressNamespace,
            databasesNamespace, costNamespace,
        ] + elasticNamespaces + [eventsNamespace]

    /// All methods by qualified name, such as "databases.create".
    package static let methods: [String: PlatformMethod] = Dictionary(
        uniqueKeysWithValues: namespaces.flatMap { namespace in
            namespace.methods.map { ("\(namespace.name).\($0.name)", $0) }
        })

    /// Answers a method of the platform's namespaces, such as "load.start".
    ///
    /// - Throws: the error of the service that the method belongs to; CommandNotFound (59) for an unknown method.
    package mutating func call(
        _ name: String, _ values: [BSONValue], cluster: inout Cluster
    ) throws(CommandError) -> BSONValue {
        if name.contains(".") { trace.combine(name) }
        guard let method = Self.methods[name] else {
            throw CommandError(.commandNotFound, "no such method: '\(name)'")
        }
        let arguments = Arguments(name, values, parameters: method.parameters)
        try arguments.atMost(method.parameters.count)
        let value: BSONValue
        do {
            value = try method.body(&self, arguments, &cluster)
        } catch {
            throw error as? CommandError ?? CommandError(.internalError, "\(error)")
        }
        observeRentals(cluster)
        return method.roundsFigures ? value.withRoundedFigures : value
    }

    /// Runs a command on the cluster as a driver would, without waiting for long-running operations.
    mutating func execute(_ command: BSONDocument, database: String, cluster: inout Cluster) -> BSONDocument {
        switch cluster.begin(command, database: database) {
        case .reply(let reply, _): reply
        case .waiting: ["ok": 1]
        }
    }
}
