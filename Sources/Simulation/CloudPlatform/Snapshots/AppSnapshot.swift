import BSON
import QueryLanguage
package import ShardCluster
package import SimKernel

/// An application, whom it talks to, and its running totals.
package struct AppSnapshot: Sendable, Equatable {
    package enum Target: Sendable, Equatable {
        /// The routers that it reaches, each as "host:port".
        case routers([String])
        case replicaSet(String, primary: String)
        /// One `mongod`, without following its set.
        case server(String)
        /// No server is available, for this reason.
        case none(String)

        package var hosts: [String] {
            switch self {
            case .routers(let hosts): hosts
            case .replicaSet(_, let host), .server(let host): [host]
            case .none: []
            }
        }
    }

    /// A failed request or a lost write.
    package struct Incident: Sendable, Equatable {
        package let request: String
        /// Such as "Unauthorized (13)"; nil for a lost write.
        package let cause: String?
        package let isMiss: Bool
        package let isRecent: Bool
    }

    package let name: String
    package let host: String
    package let isRunning: Bool
    package let namespaces: [Namespace]
    package let target: Target
    /// The shard that it connects to without a router.
    package let directShard: String?
    /// Requests per second.
    package let rate: Double
    package let failed: Int
    /// The writes that were missing when they were acknowledged, or 30 seconds later.
    package let lost: Int
    package let lastFailure: Incident?
    package let lastLoss: Incident?
    /// The inserts of the last seconds that went through a router, by namespace and shard.
    package let recentInserts: [Namespace: [String: Int]]
    let requests: Int64
    let uri: String
    let user: String?
    let authSource: String?

    var heading: BSONDocument {
        var place: BSONDocument = ["kind": "none", "name": .null, "hosts": .array(target.hosts.map { .string($0) })]
        switch target {
        case .routers: place["kind"] = "routers"
        case .server: place["kind"] = "server"
        case .replicaSet(let set, _):
            place["kind"] = "replicaSet"
            place["name"] = .string(set)
        case .none: break
        }
        return [
            "name": .string(name), "running": .bool(isRunning), "uri": .string(uri),
            "user": user.map { .string($0) } ?? .null, "authSource": authSource.map { .string($0) } ?? .null,
            "target": .document(place),
        ]
    }
}

extension Platform {
    private static let recentSpan: Micros = .seconds(5)
    private static let insertSpan: Micros = .seconds(20)

    /// - Parameter start: Earlier failures and losses are not counted.
    package func applications(in cluster: Cluster, since start: Micros) -> [AppSnapshot] {
        regions.probes.compactMap { snapshot(ofApplication: $0, in: cluster, since: start) }
    }

    func snapshot(ofApplication probe: Probe, in cluster: Cluster, since start: Micros) -> AppSnapshot? {
        guard let application = probe.application else { return nil }
        var connection = application.connection
        let target: AppSnapshot.Target
        var shard: String?
        do throws(CommandError) {
            guard hasCluster else { throw .noCluster }
            let nodes = try connection.servers(isWrite: true, from: application.host, in: cluster)
            let hosts = nodes.map(cluster.host(of:))
            if case .shard(let id)? = nodes[0].set, cluster[id].isPresent { shard = cluster[id].name }
            switch nodes[0] {
            case .router: target = .routers(hosts)
            case .primary, .config: target = .replicaSet(nodes[0].set.map { cluster[$0].name } ?? "", primary: hosts[0])
            default: target = .server(hosts[0])
            }
        } catch {
            target = .none(error.message)
        }
        let failures = application.failures[application.failures.partitioningIndex { $0.time >= start }...]
        let losses = application.losses[application.losses.partitioningIndex { $0.time >= start }...]
        return AppSnapshot(
            name: probe.specification.name, host: application.host, isRunning: now < probe.ends,
            namespaces: application.requests.map(\.template.namespace), target: target, directShard: shard,
            rate: probe.specification.reads + probe.specification.writes, failed: failures.count, lost: losses.count,
            lastFailure: failures.last.map { describe($0, of: probe) },
            lastLoss: losses.last.map { describe($0, of: probe) },
            recentInserts: recentInserts(of: probe, in: cluster),
            requests: probe.tally.successes + probe.tally.failures, uri: connection.text, user: connection.login?.user,
            authSource: connection.login?.database)
    }

    private func recentInserts(of probe: Probe, in cluster: Cluster) -> [Namespace: [String: Int]] {
        guard let requests = probe.application?.requests else { return [:] }
        var counts = requests.map { _ in cluster.shards.map { _ in 0 } }
        for operation in probe.operations.suffix(500).reversed() {
            guard operation.started >= now - Self.insertSpan else { break }
            guard let sent = operation.request, sent.isRouted, let slot = sent.shard, slot < cluster.shards.count
            else { continue }
            counts[Int(sent.request)][Int(slot)] += 1
        }
        var inserts: [Namespace: [String: Int]] = [:]
        for (request, counts) in zip(requests, counts) where request.kind == .insert {
            for (slot, count) in counts.enumerated() where count > 0 {
                inserts[request.template.namespace, default: [:]][cluster.shards[slot].name, default: 0] += count
            }
        }
        return inserts
    }

    private func describe(_ incident: Application.Incident, of probe: Probe) -> AppSnapshot.Incident {
        let operation = probe.operations[incident.operation]
        var cause: String?
        var isMiss = false
        if case .ended(.failure(let code), _) = operation.state {
            cause = probe.failures.first { $0.code == code }.map { code > 0 ? "\($0.name) (\(code))" : $0.name }
            isMiss = code == CommandError.missedCode
        }
        return AppSnapshot.Incident(
            request: probe.request(of: operation)?.name ?? "", cause: cause, isMiss: isMiss,
            isRecent: now - incident.time < Self.recentSpan)
    }
}
