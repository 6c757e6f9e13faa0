import BSON
import ShardCluster
import SimKernel

/// The collections, documents and clients that a swarm begins with.
extension Swarm {
    mutating func prepare() {
        if let first = cluster.shardNames.first {
            complete(["enableSharding": .string(Self.database), "primaryShard": .string(first)], in: "admin")
        }
        for name in [Self.registers, Self.items, Self.accounts] {
            complete(["shardCollection": .string(name.text), "key": ["key": 1]], in: "admin")
        }
        complete(cluster.shardCollection(Self.counters, hashing: "key", chunks: 8))
        fill(Self.registers, count: SwarmModel.registerCount) { ["v": 0] }
        fill(Self.counters, count: SwarmModel.counterCount) { ["n": 0, "log": .array([])] }
        fill(Self.accounts, count: SwarmModel.accountCount) { ["n": .int64(SwarmModel.balance), "log": .array([])] }
        spread()
        for number in 0..<plan.clients {
            clients.append(
                SwarmClient(
                    readyAt: cluster.now + Micros(chance.below(1_000_000)),
                    router: number % plan.topology.routers))
        }
        nextFault = cluster.now + Micros(chance.exponential(mean: plan.faultGap))
        nextAdminOperation = cluster.now + Micros(chance.exponential(mean: plan.adminOperationGap))
        nextCheck = cluster.now + Self.checkInterval
        monitor.begin(cluster)
    }

    /// Gives each shard a range of each collection.
    private mutating func spread() {
        let names = cluster.shardNames
        for (name, keys) in [
            (Self.registers, SwarmModel.registerCount), (Self.items, 1_000), (Self.accounts, SwarmModel.accountCount),
        ] {
            for (place, shard) in names.enumerated().dropFirst() {
                let low = keys * place / names.count
                complete(
                    [
                        "moveRange": .string(name.text), "min": ["key": .integer(low)], "max": ["key": .maxKey],
                        "toShard": .string(shard),
                    ], in: "admin")
            }
        }
    }

    private mutating func fill(_ name: Namespace, count: Int, _ fields: () -> BSONDocument) {
        let documents = (0..<count).map { key -> BSONValue in
            var document: BSONDocument = ["_id": .integer(key), "key": .integer(key)]
            for (field, value) in fields() { document.append(field, value) }
            return .document(document)
        }
        complete(["insert": .string(name.collection), "documents": .array(documents)], in: Self.database)
    }

    /// Runs a command to its end; there are no clients and faults yet.
    private mutating func complete(_ command: BSONDocument, in database: String) {
        complete(cluster.begin(command, database: database))
    }

    private mutating func complete(_ outcome: CommandOutcome) {
        var reply: BSONDocument?
        switch outcome {
        case .reply(let answer, let latency):
            reply = answer
            cluster.advance(to: cluster.now + latency)
        case .waiting(let operation):
            while reply == nil, let next = cluster.nextEventTime {
                cluster.advance(to: next)
                reply = cluster.poll(operation)?.reply
            }
        }
        if let reply, SwarmOutcome(reply) != .acknowledged {
            note(["the preparation failed: \(reply["errmsg"]?.string ?? "")"])
        }
    }
}
