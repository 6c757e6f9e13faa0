import BSON
import PlatformCore
package import QueryLanguage
import ShardCluster
import SimKernel

extension Platform {
    package var sendsBatches: Bool { loads.loads.contains { $0.running && !$0.hasQueries } }

    /// Documents per second; null if no batch has ended in the window.
    func throughput(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let window = try Window(arguments.value(0), now: now)
        let seconds = window.seconds(start: loads.began ?? 0, now: now)
        guard seconds > 0, loads.inserted.count(from: window.from, to: window.to) > 0 else { return .null }
        return .double(loads.inserted.sum(from: window.from, to: window.to) / seconds)
    }

    /// When a shard joined; nil if there is none of that name, or if it was there before the first load began.
    func joinTime(_ arguments: Arguments, _ cluster: Cluster) throws(CommandError) -> Micros? {
        let name = try arguments.string(0, "the shard's name")
        guard let shard = cluster.presentShards.last(where: { $0.name == name }), let began = loads.began else {
            return nil
        }
        return shard.joinedAt > began ? shard.joinedAt : nil
    }

    var loadStatus: BSONDocument {
        [
            "running": .bool(loads.running), "batches": .number(loads.batches), "documents": .number(loads.documents),
            "failed": .number(loads.failed),
            "loads": .array(loads.loads.map { .document($0.document) }),
        ]
    }
}

extension Load {
    var document: BSONDocument {
        var document: BSONDocument = [
            "id": .int32(Int32(id)), "namespace": .string(specification.namespace.text), "running": .bool(running),
            "clients": .int32(Int32(specification.clients)), "batch": .number(specification.batch),
            "thinkTimeMs": .number(specification.thinkTime / 1_000), "batches": .number(finished),
            "documents": .number(documents), "began": .date(VirtualDate.ms(began)),
        ]
        if let name { document.append("name", .string(name)) }
        if owner != .learner {
            document.append("hostSeconds", .double(host.seconds(toBuild: specification.batch)))
            document.append(
                "networkSeconds", .double(Double(specification.batch / ServiceModel.subInsert) * host.roundTripSeconds))
        }
        if isPaused { document.append("paused", true) }
        guard hasQueries else { return document }
        for key in ["batch", "thinkTimeMs"] { document[key] = nil }
        return document.setting("queries", .array(queries.map { .string($0.name) }))
    }
}

extension LoadRegistry.Failure {
    var document: BSONDocument {
        [
            "ts": .date(VirtualDate.ms(first)), "code": .int32(code), "message": .string(message),
            "count": .number(count),
        ]
    }
}

extension CommandError {
    /// The driver's error when there is no cluster.
    package static var noCluster: CommandError {
        CommandError(
            .hostUnreachable, "There is no cluster yet. Create one with atlas.createCluster, and wait until it is IDLE."
        )
    }
}
