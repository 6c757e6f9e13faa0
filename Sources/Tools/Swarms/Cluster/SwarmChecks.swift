import BSON
import QueryLanguage
import ShardCluster
import ShardStorage
import SimKernel

/// Invariants that look at the stored data.
extension Swarm {
    /// Checks the cluster's invariants, and the writes acknowledged since the last call.
    mutating func checkAll() {
        note(cluster.allViolations)
        let (tokens, items) = (model.freshTokens, model.freshItems)
        model.freshTokens = []
        model.freshItems = []
        let counters = held(Self.counters)
        let accounts = held(Self.accounts)
        for token in tokens {
            if isInDoubt(token: token) {
                model.freshTokens.append(token)
                continue
            }
            switch model.tokens[token].place {
            case .counter(let key): note(counters.faults(token, at: key))
            case .accounts(let from, let to): note(accounts.faults(token, at: from) + accounts.faults(token, at: to))
            }
        }
        let stored = held(Self.items)
        for item in items where model.items[item].removed == nil {
            if !stored.has(item, key: model.items[item].key) { note(["item \(item) was acknowledged but is missing"]) }
        }
    }

    /// Whether a participant without a majority has not yet heard that the token's transaction was committed. Until it has,
    /// it keeps the prepared writes, and reads may miss them.
    private func isInDoubt(token: Int) -> Bool {
        guard case .accounts = model.tokens[token].place else { return false }
        return cluster.transactions.open.contains { transaction in
            transaction.coordinator?.decision == .commit
                && transaction.participants.contains { participant in
                    participant.state == .prepared
                        && participant.operations.contains { operation in
                            operation.object["log"]?.array?.contains { $0.int64 == Int64(token) } ?? false
                        }
                }
        }
    }

    private func held(_ name: Namespace) -> HeldCollection {
        HeldCollection(name: name, entry: cluster.catalog.collections[name], shards: cluster.shards)
    }

    /// A collection's documents without orphans. A shard without hidden ranges owns all that it stores, so its documents'
    /// keys need no check.
    func owned(_ name: Namespace) -> [BSONDocument] {
        guard let entry = cluster.catalog.collections[name] else { return [] }
        let (pattern, chunks) = (entry.pattern, entry.chunks.chunks)
        var documents: [BSONDocument] = []
        for shard in cluster.activeShards {
            guard let stored = cluster[shard].collections[name] else { continue }
            let isWhole = cluster.hiddenRanges(of: name, on: shard) == nil
            try? stored.forEach(.collectionScan) { _, document throws(CommandError) in
                if isWhole {
                    documents.append(document)
                } else {
                    let key = try pattern.key(of: document)
                    if chunks[chunks.index(containing: key)].shard == shard { documents.append(document) }
                }
                return true
            }
        }
        return documents
    }
}

/// A collection's present state, for finding documents on the shards that own their keys.
private struct HeldCollection {
    let name: Namespace
    private let pattern: ShardKeyPattern?
    private let chunks: ChunkList
    private var stores: [StoredCollection] = []
    /// Indexes into `stores` by the shard's slot; nil where a shard has no documents of the collection.
    private var places: [Int?] = []

    init(name: Namespace, entry: CollectionEntry?, shards: [Shard]) {
        self.name = name
        pattern = entry?.pattern
        chunks = entry?.chunks.chunks ?? ChunkList([])
        for slot in shards.indices {
            let stored = shards[slot].collections[name]
            places.append(stored == nil ? nil : stores.count)
            if let stored { stores.append(stored) }
        }
    }

    func has(_ id: Int, key: Int) -> Bool {
        guard let place = owner(of: key) else { return false }
        return stores[place].record(withID: .integer(id)) != nil
    }

    /// Checks that an acknowledged write appears exactly once in a key's document, and returns any violation.
    func faults(_ token: Int, at key: Int) -> [String] {
        var count = 0
        if let place = owner(of: key), let record = stores[place].record(withID: .integer(key)) {
            count = stores[place].document(record)?.count(of: token) ?? 0
        }
        return count == 1 ? [] : ["\(name) \(key): write \(token), acknowledged, exists \(count) times"]
    }

    /// The owner's index into `stores`.
    private func owner(of key: Int) -> Int? {
        guard let pattern else { return nil }
        let bound = KeyString(pattern.routed(.integer(key), at: 0))
        return places[chunks[chunks.index(containing: bound)].shard.slot]
    }
}

extension BSONDocument {
    /// How often a token is in the log. Reads the bytes directly, which is faster than decoding the array.
    fileprivate func count(of token: Int) -> Int {
        withCursor { cursor in
            guard cursor.find("log"), cursor.type == .array else { return 0 }
            var entries = cursor.nested
            var count = 0
            while entries.next() { if entries.value.int64 == Int64(token) { count += 1 } }
            return count
        }
    }
}
