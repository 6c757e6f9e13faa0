import BSON
import ShardStorage
import SimKernel

extension Cluster {
    /// The donors and the recipients of the running resharding, as currentOp shows them.
    var reshardingOperations: [(shard: ShardID?, operation: BSONDocument)] {
        guard let resharding else { return [] }
        let originating = BSONDocument(resharding.command.filter { $0.key.first != "$" && $0.key != "lsid" })
        func entry(of role: String, _ fields: BSONDocument) -> BSONDocument {
            var entry: BSONDocument = [
                "type": "op", "desc": .string("ReshardingMetrics\(role)Service"), "op": "command",
                "ns": .string(resharding.namespace.text), "originatingCommand": .document(originating),
                "totalOperationTimeElapsedSecs": .int64((now - resharding.startedAt) / 1_000_000),
            ]
            entry.append(fieldsOf: fields)
            entry.append("provenance", .string(resharding.provenance.rawValue))
            return entry
        }
        let states = states(of: resharding)
        let all = weightedTotals(of: resharding.namespace)
        let expected = all.part(1 / Double(resharding.shares.count))
        var operations: [(shard: ShardID?, operation: BSONDocument)] = []
        for (shard, share) in zip(resharding.chunks.shards, resharding.shares) {
            let copied = copied(share, of: resharding)
            let fields: BSONDocument = [
                "recipientState": .string(states.recipient),
                "remainingOperationTimeEstimatedSecs": .int64(remainingTime(of: resharding) / 1_000_000),
                "approxDocumentsToCopy": .int64(Int64(expected.count)), "approxBytesToCopy": .int64(expected.bytes),
                "bytesCopied": .int64(copied.bytes), "documentsCopied": .int64(Int64(copied.count)),
            ]
            operations.append((shard, entry(of: "Recipient", fields)))
        }
        let donor = entry(of: "Donor", ["donorState": .string(states.donor)])
        return operations + owners(of: resharding.namespace).map { ($0, donor) }
    }

    /// The coordinator's document in `config.reshardingOperations`.
    func coordinatorDocument(of resharding: Resharding) -> BSONDocument {
        let states = states(of: resharding)
        func participants(_ shards: [ShardID], in state: String) -> BSONValue {
            .array(shards.map { ["id": .string(self[$0].name), "mutableState": ["state": .string(state)]] })
        }
        let expected = weightedTotals(of: resharding.namespace).part(1 / Double(resharding.shares.count))
        return [
            "_id": .binary(resharding.uuid), "ns": .string(resharding.namespace.text),
            "reshardingKey": .document(resharding.pattern.document),
            "startTime": .date(VirtualDate.ms(resharding.startedAt)),
            "provenance": .string(resharding.provenance.rawValue), "state": .string(states.coordinator),
            "donorShards": participants(owners(of: resharding.namespace), in: states.donor),
            "recipientShards": participants(resharding.chunks.shards, in: states.recipient), "active": true,
            "approxBytesToCopy": .int64(expected.bytes), "approxDocumentsToCopy": .int64(Int64(expected.count)),
        ]
    }

    /// A server's recipients stay in `cloning` for the minimum duration, even if they have copied everything.
    private func states(of resharding: Resharding) -> (coordinator: String, donor: String, recipient: String) {
        let cloning = ("cloning", "donating-initial-data", "cloning")
        switch resharding.phase {
        case .initializing: return ("preparing-to-donate", "preparing-to-donate", "awaiting-fetch-timestamp")
        case .blockingWrites: return ("blocking-writes", "blocking-writes", "applying")
        case .committing: return ("committing", "blocking-writes", "strict-consistency")
        case .cloning: return cloning
        case _ where now - resharding.startedAt < minimumDuration: return cloning
        case .buildingIndex: return ("cloning", "donating-initial-data", "building-index")
        case .applying: return ("applying", "donating-oplog-entries", "applying")
        }
    }

    /// The size of the copy that the running resharding has made on a shard; nil if the shard takes no part.
    package func reshardingBytes(on shard: ShardID) -> Int64? {
        guard let resharding else { return nil }
        guard let place = resharding.chunks.shards.firstIndex(of: shard) else {
            return owners(of: resharding.namespace).contains(shard) ? 0 : nil
        }
        return copied(resharding.shares[place], of: resharding).bytes
    }

    /// What the recipient with this share of the data has so far.
    private func copied(_ share: Double, of resharding: Resharding) -> DocumentTotals {
        switch resharding.phase {
        case .initializing: return DocumentTotals()
        case .cloning(let documents, let bytes):
            let own = DocumentTotals(count: documents, bytes: bytes).part(share)
            return own.part(min(1, Double(now - resharding.phaseBegan) / Double(cloneTime(of: own))))
        case .buildingIndex, .applying, .blockingWrites, .committing:
            return weightedTotals(of: resharding.namespace).part(share)
        }
    }

    /// The shortest time until writes are blocked.
    func remainingTime(of resharding: Resharding) -> Micros {
        let work: Micros =
            switch resharding.phase {
            case .initializing, .cloning:
                cloneTime(of: weightedTotals(of: resharding.namespace), in: resharding) + indexBuildTime(of: resharding)
            case .buildingIndex: indexBuildTime(of: resharding)
            case .applying, .blockingWrites, .committing: 0
            }
        return max(0, max(resharding.startedAt + minimumDuration, resharding.phaseBegan + work) - now)
    }

    var minimumDuration: Micros { span(.reshardingMinimumOperationDurationMillis, of: .config) }
}

extension DocumentTotals {
    func part(_ fraction: Double) -> DocumentTotals {
        DocumentTotals(
            count: Int((Double(count) * fraction).rounded()), bytes: Int64((Double(bytes) * fraction).rounded()))
    }
}
