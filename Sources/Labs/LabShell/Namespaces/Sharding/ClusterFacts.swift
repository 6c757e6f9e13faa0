import BSON
import CloudPlatform
import QueryLanguage
import ShardCluster
import ShellSyntax
import Signatures
import SimKernel

extension Machine {
    fileprivate func document(of facts: ShardFacts) -> BSONDocument {
        var document: BSONDocument = [
            "name": .string(facts.name), "host": .string(facts.host), "tier": .string(facts.tier),
            "state": facts.isDraining ? "draining" : "active", "chunks": .int64(Int64(facts.chunks)),
            "documents": .int64(Int64(facts.documents)), "bytes": .int64(facts.bytes),
        ]
        if let region = facts.region { document.append("region", .string(region)) }
        return document
    }

    func namespace(_ value: Value, at span: SourceSpan) throws(Interruption) -> Namespace {
        do {
            return try Namespace(parsing: string(value))
        } catch {
            throw .error(ShellError(error, at: span))
        }
    }

    /// All shards, or the one with a name.
    fileprivate mutating func shardDocuments(named name: String?, _ call: Call) throws(Interruption) -> [BSONDocument] {
        try step(50, at: call.span)
        if let catalog = remoteCatalog {
            let shards = try reading(at: call.span) { () throws(ShellError) in try catalog.shards() }
            return shards.filter { name == nil || $0.name == name }.map(\.document)
        }
        let cluster = try simulation(for: "cluster.shards", at: call.span).cluster
        guard let name else { return cluster.shardFacts.map { document(of: $0) } }
        return cluster.shardFacts(name).map { [document(of: $0)] } ?? []
    }

    fileprivate mutating func chunkDocuments(_ call: Call) throws(Interruption) -> [BSONDocument] {
        try step(50, at: call.span)
        let name = try namespace(call[0], at: call.span)
        if let catalog = remoteCatalog {
            return try reading(at: call.span) { () throws(ShellError) in try catalog.measuredChunks(of: name) }
        }
        let cluster = try simulation(for: "cluster.chunks", at: call.span).cluster
        do {
            return try cluster.chunkFacts(name).map { facts in
                var chunk: BSONDocument = [
                    "min": .document(facts.min), "max": .document(facts.max), "shard": .string(facts.shard),
                    "documents": .int64(Int64(facts.documents)), "bytes": .int64(facts.bytes),
                ]
                if facts.jumbo { chunk.append("jumbo", true) }
                return chunk
            }
        } catch {
            throw .error(ShellError(error, at: call.span))
        }
    }

    /// The number of documents per shard: from the shards' counters, or from explaining a find if there is a filter.
    fileprivate mutating func documentCountsByShard(_ call: Call) throws(Interruption) -> BSONDocument {
        let name = try namespace(call[0], at: call.span)
        let filter = try bsonDocument(call[1], at: call.span)
        var result = BSONDocument()
        if let catalog = remoteCatalog {
            let all = try reading(at: call.span) { () throws(ShellError) in try catalog.documentsByShard(of: name) }
            guard !filter.isEmpty else { return all }
            let found = try explainedCounts(name, filter, call)
            return BSONDocument(all.keys.map { ($0, .int64(found[$0] ?? 0)) })
        }
        let cluster = try simulation(for: "cluster.where", at: call.span).cluster
        guard !filter.isEmpty else {
            for id in cluster.activeShards {
                result.append(cluster[id].name, .int64(Int64(cluster.ownedDocuments(of: name, on: id))))
            }
            return result
        }
        let found = try explainedCounts(name, filter, call)
        for shard in cluster.shardNames { result.append(shard, .int64(found[shard] ?? 0)) }
        return result
    }

    private mutating func explainedCounts(
        _ name: Namespace, _ filter: BSONDocument, _ call: Call
    ) throws(Interruption) -> [String: Int64] {
        let find: BSONDocument = ["find": .string(name.collection), "filter": .document(filter)]
        // This only measures, so a scene must not show it as the learner's query.
        let sandbox = world.simulation
        let requests = world.simulation?.shellRequests
        defer { if let requests { sandbox?.shellRequests = requests } }
        let reply = try command(
            ["explain": .document(find), "verbosity": "executionStats"], on: name.database, at: call.span)
        let stages = reply["executionStats"]?.document?["executionStages"]?.document
        var counts: [String: Int64] = [:]
        for entry in stages?["shards"]?.array ?? [] {
            guard let shard = entry.document, let name = shard["shardName"]?.string else { continue }
            let returned = shard["nReturned"] ?? shard["executionStages"]?.document?["nReturned"]
            counts[name, default: 0] += returned?.int64 ?? 0
        }
        return counts
    }

    fileprivate mutating func migrationDocuments(_ call: Call) throws(Interruption) -> [BSONDocument] {
        try step(50, at: call.span)
        let (since, until) = try dateWindow(call)
        if let catalog = remoteCatalog {
            let moves = try reading(at: call.span) { () throws(ShellError) in try catalog.migrations() }
            return moves.filter { move in move.end.map { $0 >= since && $0 <= until } ?? false }.map(\.document)
        }
        let cluster = try simulation(for: "cluster.migrations", at: call.span).cluster
        return cluster.migrations.history.compactMap { record in
            let end = VirtualDate.ms(record.end)
            return end >= since && end <= until ? cluster.document(of: record) : nil
        }
    }

    /// Converts longs to numbers, except in fields where that would round one, such as the bounds of a hashed key.
    fileprivate mutating func plain(_ documents: [BSONDocument]) throws(Interruption) -> Value {
        let values = documents.map { value(of: .document($0), plain: true) }
        for case (let document, .object(let reference)) in zip(documents, values) {
            for (name, field) in document where field.hasLargeLong {
                let exact = value(of: field)
                _ = state.heap.keep(exact, as: name, of: reference)
            }
        }
        return try array(values)
    }
}

extension BSONValue {
    fileprivate var hasLargeLong: Bool {
        if case .int64(let number) = self { return number.magnitude > 1 << 53 }
        return (array ?? document?.values ?? []).contains { $0.hasLargeLong }
    }
}

let clusterTable = platformTable(
    Platform.clusterNamespace,
    own: [
        Method(
            "shards", [], .reads,
            "The shards in the order in which they were added, with their chunks, documents and bytes.",
            example: "cluster.shards()"
        ) { machine, call in
            try machine.plain(try machine.shardDocuments(named: nil, call))
        },
        Method(
            "shard", [.string("name")], .reads, "One shard, or null.", example: "cluster.shard(\"shard-01\").documents"
        ) { machine, call in
            guard let shard = try machine.shardDocuments(named: machine.string(call[0]), call).first else {
                return .null
            }
            return machine.value(of: .document(shard), plain: true)
        },
        Method(
            "chunks", [.string("namespace")], .reads,
            "The chunks in key order, with their documents, bytes and jumbo flag.",
            example: "cluster.chunks(\"shop.orders\")"
        ) { machine, call in try machine.plain(try machine.chunkDocuments(call))
        },
        Method(
            "where", [.string("namespace"), .document("filter").optional], .reads,
            "The number of matching documents on each shard.",
            example: "cluster.where(\"shop.orders\", { customer: 5 })"
        ) { machine, call in
            machine.value(of: .document(try machine.documentCountsByShard(call)), plain: true)
        },
        compareKeysMethod,
        Method(
            "migrations", [.document("window").optional], .reads, "Finished migrations, oldest first.",
            example: "cluster.migrations({ last: \"1h\" })"
        ) { machine, call in try machine.plain(try machine.migrationDocuments(call))
        },
        Method(
            "transactions", [], .reads,
            "Transactions: first the finished ones, then the open ones with their participants' states.",
            example: "cluster.transactions().at(-1).state"
        ) { machine, call in
            try machine.plain(
                try machine.simulation(for: "cluster.transactions", at: call.span).cluster.transactionFacts)
        },
        Method(
            "rollbacks", [], .reads,
            "The rollbacks after changes of primary, each with the number of documents that it removed, and its files.",
            example: "cluster.rollbacks().map(r => r.documents)"
        ) { machine, call in
            let records = try machine.simulation(for: "cluster.rollbacks", at: call.span).cluster.rollbackDocuments
            try machine.step(50 + records.count, at: call.span)
            return try machine.plain(records)
        },
        writesMethod,
        Method(
            "events", [.document("window").optional], .reads,
            "Events of members and sets, such as elections, step-downs and faults, oldest first.",
            example: "cluster.events({ last: \"5m\" })"
        ) { machine, call in try machine.plain(try machine.eventDocuments(call))
        },
        Method(
            "balanced", [.string("namespace")], .reads, "Whether the balancer has nothing to do for a collection.",
            example: "cluster.balanced(\"shop.orders\")"
        ) { machine, call in
            do throws(Interruption) {
                let reply = try machine.command(
                    ["balancerCollectionStatus": .string(machine.string(call[0]))], on: "admin", at: call.span)
                return .bool(reply["balancerCompliant"]?.truthy == true)
            } catch {
                // While a shard has no primary, the balancer cannot compare the shards.
                guard case .error(let failure) = error, failure.code == 133 else { throw error }
                return .bool(false)
            }
        },
        Method("time", [], .reads, "The virtual time.", example: "cluster.time()") { machine, _ in
            try machine.object(.date(Double(machine.world.date)))
        },
    ])
