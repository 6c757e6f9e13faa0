import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// A createIndexes that waits for `indexBuildRate` or its commit quorum. Its indexes appear on all shards at its end.
package struct IndexBuild: Sendable {
    fileprivate let request: CommandRequest
    fileprivate let namespace: Namespace
    fileprivate let startedAt: Micros
    fileprivate let scans: [(shard: ShardID, documents: Int)]

    /// Long enough for loads to have switched to the new indexes when the reply arrives.
    fileprivate static let commitTime: Micros = .seconds(1 as Int64)
    static let maxQuorumWaitMinutes: Int64 = 10
    /// Lower `opid`s belong to migrations.
    fileprivate static let firstOperationNumber: Int64 = 1_000_000
}

extension Cluster {
    /// Nil if the indexes can be created at once.
    mutating func startIndexBuild(_ request: CommandRequest, on name: Namespace) -> OperationID? {
        guard indexBuildRate != nil || disturbedSets > 0, !request.hasScannedForIndexes else { return nil }
        let scans = storingShards.map { (shard: $0, documents: self[$0].collections[name]?.weightedCount ?? 0) }
        guard let documents = scans.map(\.documents).max(), documents > 0 else { return nil }
        let build = IndexBuild(
            request: request, namespace: name, startedAt: now, scans: scans.filter { $0.documents > 0 })
        guard indexBuildRate != nil || !hasCommitQuorum(build) else { return nil }
        let operation = operations.open(.buildingIndex(build))
        let duration = indexBuildRate.map { Micros.seconds(Double(documents) / Double($0)) } ?? 0
        riskHistory.lastIndexBuild = now + min(duration, request.timeLimit ?? duration)
        events.schedule(.indexBuilt(operation), at: now + duration)
        if let limit = request.timeLimit { events.schedule(.blockedCommandExpires(operation), at: now + limit) }
        return operation
    }

    /// Runs the command again, because the collection and the primaries may have changed.
    mutating func finishIndexBuild(_ operation: OperationID) {
        guard case .buildingIndex(let build) = operations[operation] else { return }
        guard
            exists(build.namespace)
                || independentSet(at: build.request.node).map({ self[$0].collections.contains(build.namespace) })
                    == true
        else { return answer(operation, CommandError.interruptedOperation.reply) }
        guard hasCommitQuorum(build) else { return awaitCommitQuorum(of: build, operation) }
        var request = build.request
        request.hasScannedForIndexes = true
        switch servers.isInUse ? beginOnProcess(request) : start(request) {
        case .reply(let reply, let latency): answer(operation, reply, latency: latency + IndexBuild.commitTime)
        case .waiting(let other): operations[operation] = .following(other)
        }
    }

    /// A server waits for ever, but a learner has no second terminal in which to bring a member back.
    private mutating func awaitCommitQuorum(of build: IndexBuild, _ operation: OperationID) {
        let delay =
            build.scans.flatMap { self[$0.shard].replicaSet.members.map(\.settings.secondaryDelaySecs) }.max() ?? 0
        let isOverdue = (now - build.startedAt) / 1_000_000 - 60 * IndexBuild.maxQuorumWaitMinutes >= delay
        guard isOverdue, build.request.timeLimit == nil, network.faults.allSatisfy({ $0.until == nil }) else {
            return events.schedule(.indexBuilt(operation), at: now + IndexBuild.commitTime)
        }
        let error = CommandError.maxTimeMSExpired(
            "The index build cannot reach its commit quorum, for which a server would keep waiting. "
                + "Bring all voting members back, or pass \"majority\" as the third argument of createIndex.")
        answer(operation, error.reply)
    }

    /// Whether enough members of each shard have received the start of a build. By default, that is every voter with data.
    private func hasCommitQuorum(_ build: IndexBuild) -> Bool {
        let quorum = build.request.document["commitQuorum"] ?? "votingMembers"
        return build.scans.allSatisfy { shard, _ in
            let set = self[shard].replicaSet
            // Without a primary, the command itself waits or fails.
            guard set.isDisturbed, let primary = set.primary else { return true }
            let builders = set.members.indices.filter { index in
                let member = set.members[index]
                return member.isDataBearing && member.settings.buildIndexes && (member.votes > 0 || quorum.isNumber)
            }
            let ready = builders.count { index in
                index == primary
                    || !set.members[index].isTooStale && isLinked(index, primary, on: shard)
                        && (now - build.startedAt) / 1_000_000 >= set.members[index].settings.secondaryDelaySecs
            }
            return Double(ready) >= quorum.double
                ?? Double(quorum == "votingMembers" ? builders.count : set.writeMajority)
        }
    }

    mutating func killIndexBuild(_ number: Int64) {
        for (id, _) in indexBuilds where IndexBuild.firstOperationNumber + Int64(id.number) == number {
            answer(id, CommandError.interruptedOperation.reply)
        }
    }

    package func isBuildingIndex(on shard: ShardID) -> Bool {
        indexBuildRate != nil
            && indexBuilds.contains { _, build in
                build.scans.contains { $0.shard == shard && $0.documents > scannedDocuments(of: build) }
            }
    }

    /// For currentOp.
    var indexBuildOperations: [(ShardID?, BSONDocument)] {
        indexBuilds.flatMap { id, build in
            build.scans.map { shard, total in
                let done = min(total, scannedDocuments(of: build))
                let operation: BSONDocument = [
                    "type": "op", "desc": "IndexBuildsCoordinatorMongod-0", "active": true,
                    "opid": .int64(IndexBuild.firstOperationNumber + Int64(id.number)),
                    "secs_running": .int64((now - build.startedAt) / 1_000_000), "op": "command",
                    "ns": .string(build.namespace.text), "command": .document(build.request.document),
                    "msg": .string("Index Build: scanning collection: \(done)/\(total) \(100 * done / total)%"),
                    "progress": ["done": .integer(done), "total": .integer(total)],
                ]
                return (shard, operation)
            }
        }
    }

    private var indexBuilds: [(OperationID, IndexBuild)] {
        zip(operations.ids, operations.all).compactMap { id, state in
            if case .buildingIndex(let build) = state { (id, build) } else { nil }
        }
    }

    private func scannedDocuments(of build: IndexBuild) -> Int {
        indexBuildRate.map { Int((now - build.startedAt).inSeconds * Double($0)) } ?? .max
    }
}
