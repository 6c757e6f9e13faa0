import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The TTL monitor: every `ttlMonitorSleepSecs` each primary deletes the documents that have expired by a TTL index.
extension Cluster {
    private static let defaultExpiryInterval: Micros = .seconds(60)

    /// Schedules the next pass on a multiple of a shard's interval, unless no collection has a TTL index.
    mutating func scheduleExpiry() {
        guard hasExpiry else { return }
        // A restart or an election can bring back the default interval at any time.
        let intervals = [Self.defaultExpiryInterval] + shards.map { span(.ttlMonitorSleepSecs, of: .shard($0.id)) }
        let passes: [Micros] = intervals.map { (now / $0 + 1) * $0 }
        guard let next = passes.min(), next < nextExpiryPass ?? .max else { return }
        nextExpiryPass = next
        events.schedule(.expiryPass, at: next)
    }

    private var hasExpiry: Bool {
        shards.contains { shard in
            shard.collections.contains { $0.1.indexes.contains { $0.expireAfterSeconds != nil } }
        }
    }

    /// Whether a shard has a writable primary whose TTL monitor runs now.
    private func expires(on shard: ShardID) -> Bool {
        self[shard].replicaSet.primary != nil && !isLocked(shard)
            && parameter(.ttlMonitorEnabled, of: .shard(shard)).truthy
            && now % span(.ttlMonitorSleepSecs, of: .shard(shard)) == 0
    }

    mutating func runExpiryPass() {
        // A shorter interval may have replaced this pass by an earlier one.
        guard now == nextExpiryPass else { return }
        nextExpiryPass = nil
        // A short interval multiplies the passes of one wait, so the additional ones count as work.
        if now % Self.defaultExpiryInterval != 0 {
            for shard in shards { for (_, stored) in shard.collections { WorkMeter.spend(4 * stored.indexes.count) } }
        }
        deleteExpired()
        for set in shards.filter({ $0.state == .unattached }).map(\.id) {
            enter(independentSet: set)
            deleteExpired()
            leave(independentSet: set)
        }
        scheduleExpiry()
    }

    private mutating func deleteExpired() {
        for shard in activeShards where expires(on: shard) {
            for (name, stored) in self[shard].collections {
                for spec in stored.indexes where spec.expireAfterSeconds != nil {
                    deleteExpired(of: name, by: spec, on: shard)
                }
            }
        }
    }

    /// Deletes documents whose field, or an element of the array in it, is an old enough date.
    private mutating func deleteExpired(of name: Namespace, by spec: IndexSpec, on shard: ShardID) {
        guard let seconds = spec.expireAfterSeconds, let direction = spec.key.first?.value.double,
            let stored = self[shard].collections[name]
        else { return }
        let newest = BSONValue.date(VirtualDate.ms(now) - seconds * 1_000)
        let isDescending = direction < 0
        let first = KeyString(isDescending ? newest : .date(.min), descending: isDescending)
        let last = KeyString(isDescending ? .date(.min) : newest, descending: isDescending)
        let range = KeyRange(low: first, high: last.afterPrefix)
        let part = ReadSource.Part(shard: shard, stored: stored, hidden: hiddenRanges(of: name, on: shard))
        let source = ReadSource(parts: [part], pattern: catalog.collections[name]?.pattern)
        var expired: [FoundDocument] = []
        try? stored.forEach(.index(spec.name, ranges: [range], reverse: false)) { (record, document) in
            if let record, !source.isOrphan(document, in: part) {
                expired.append(FoundDocument(shard: shard, record: record, document: document))
            }
            return true
        }
        for document in expired { try? remove(document, from: name) }
    }
}
