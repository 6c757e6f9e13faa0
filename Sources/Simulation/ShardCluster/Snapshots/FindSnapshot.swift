package import BSON
import QueryLanguage
import ShardStorage
package import SimKernel

/// A find with the data that it reads. Taking the snapshot is cheap; only `trace` plans and runs the query.
package struct FindSnapshot: Sendable {
    package let namespace: Namespace
    package let command: BSONDocument
    private let node: NodeAddress
    private let cluster: CopyOnWrite<Cluster>

    /// In units of `WorkMeter`.
    private static let maxWork: Int = 150_000
    private static let maxCommandBytes: Int = 16_384

    package init(_ command: BSONDocument, on namespace: Namespace, in cluster: Cluster, node: NodeAddress? = nil) {
        self.namespace = namespace
        self.command = command
        self.node = node ?? cluster.defaultNode
        self.cluster = CopyOnWrite(cluster)
    }

    /// Whether an earlier snapshot of the same run has the same query, documents and indexes.
    package func isUnchanged(since earlier: FindSnapshot) -> Bool {
        namespace == earlier.namespace && command == earlier.command && node == earlier.node
            && basis.change(since: earlier.basis) == 0
    }

    private var basis: ProfileBasis { ProfileBasis(of: namespace, in: cluster.value) }

    /// Runs the query on one of the shards that it asks: a preferred one, or else the first that returns a document.
    package func trace(preferring shards: [String] = []) -> Result<ScanTrace, ScanTrace.Obstacle> {
        guard command.bytes.count <= Self.maxCommandBytes else { return .failure(.tooLarge) }
        guard !cluster.value.catalog.views.contains(namespace) else { return .failure(.view) }
        // With its own meter, the work is not charged to the learner's input.
        let meter = WorkMeter(limit: Self.maxWork)
        return meter.measure {
            do throws(CommandError) {
                return try run(preferring: shards).map { .success($0) } ?? .failure(.noCollection)
            } catch {
                return .failure(meter.isExhausted ? .tooLarge : .error(error.message))
            }
        }
    }

    private func run(preferring shards: [String]) throws(CommandError) -> ScanTrace? {
        let all = try planners()
        let preferred = all.filter { shards.contains(cluster.value[$0.part.shard].name) }
        let candidates = preferred.isEmpty ? all : preferred
        func trace(_ planner: TrialPlanner) throws(CommandError) -> ScanTrace {
            try ScanTrace(planner, shard: cluster.value[planner.part.shard].name, askedShards: all.count)
        }
        guard let planner = candidates.first else { return nil }
        let first = try trace(planner)
        for planner in candidates.dropFirst() where first.returned == 0 {
            if let other = try? trace(planner), other.returned > 0 { return other }
        }
        return first
    }

    private func planners() throws(CommandError) -> [TrialPlanner] {
        let cluster = cluster.value
        let request = CommandRequest(calledAs: "find", document: command, database: namespace.database, node: node)
        let query = try cluster.findQuery(try Cluster.findArguments(request), on: namespace)
        let asked =
            request.isOnRouter
            ? cluster.shards(holding: namespace, matching: query.matcher)
            : cluster.shards.map(\.id).filter { cluster.isOn($0, node) }
        let parts = asked.compactMap { shard in
            cluster[shard].collections[namespace].map {
                ReadSource.Part(
                    shard: shard, stored: $0, hidden: cluster.hiddenRanges(of: namespace, on: shard),
                    computesBulk: cluster.computesBulkReads)
            }
        }
        let source = ReadSource(parts: parts, pattern: cluster.routingTable(of: namespace)?.pattern)
        let key = request.isOnRouter ? cluster.filteredKey(of: namespace, for: query.matcher) : nil
        return parts.map {
            TrialPlanner(query: query, write: nil, command: command, part: $0, source: source, filteredKey: key)
        }
    }
}

extension Cluster {
    /// The last find that the shell or a driver ran or explained.
    package func lastFind(since start: Micros = .min) -> FindSnapshot? {
        guard let find = shellRequests.find, find.time >= start, let collection = find.command["find"]?.string else {
            return nil
        }
        return FindSnapshot(find.command, on: Namespace(find.database, collection), in: self, node: find.node)
    }

    /// A find that opens a collection's newest index, or its documents if it has only that on `_id`.
    package func listing(of collection: String) -> FindSnapshot? {
        guard let name = shards.flatMap(\.collections.names).first(where: { $0.text == collection }) else { return nil }
        var command: BSONDocument = ["find": .string(name.collection), "limit": 1]
        let indexes = donors(of: name, keepingOrphans: true).first?.stored.indexes ?? []
        if let index = indexes.dropFirst().last(where: { !$0.hidden && $0.special == nil }) {
            command.append("hint", .string(index.name))
        }
        return FindSnapshot(command, on: name, in: self)
    }
}
