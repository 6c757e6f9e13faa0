package import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// What `risks()` needs to know about users, settings, documents and routing.
extension Cluster {
    /// The replica sets that need logins and have users, none of whom can create another. Nil stands for the cluster.
    package var lockedOutSets: [String?] {
        let sets = shards.filter { $0.state != .removed && $0.users.lacksUserAdmin && requiresLogin(.member($0.id, 0)) }
        let needsLogin =
            servers.isInUse
            ? servers.processes.contains { $0.line.role == .config && $0.line.auth } : topology.authorization
        return (needsLogin && users.lacksUserAdmin ? [nil] : [])
            + sets.map { $0.isStandalone ? $0.name : $0.replicaSet.name }
    }

    /// The fields of the shard key that no document has. Empty if the collection has only generated documents.
    package func emptyKeyFields(of entry: CollectionEntry) -> [String] {
        let parts = donors(of: entry.namespace, keepingOrphans: true).map(\.stored)
        guard parts.contains(where: { $0.realCount > 0 }) else { return [] }
        return entry.pattern.fields.filter { field in !parts.contains { $0.hasValue(for: field) } }.map(\.name)
    }

    /// The processes that record nearly every operation, each with the setting that causes it.
    package func verboseHosts(minSlowMs: Int) -> [(host: String, setting: String)] {
        logs.changedSettings.sorted { $0.key < $1.key }.compactMap { host, settings in
            if settings.levels.values.contains(.all) { return (host, "profiling level 2") }
            return settings.slowMs < minSlowMs && settings.sampleRate > 0.5 ? (host, "slowms: \(settings.slowMs)") : nil
        }
    }

    /// Whether an index is hidden; nil if it does not exist.
    package func isHidden(index: String, of name: Namespace) -> Bool? {
        firstShare(of: name)?.indexes.first { $0.isNamed(index) }?.hidden
    }

    /// Whether nine in ten of the newest documents have shard keys in a range with almost no older ones.
    ///
    /// False unless `_id` shows the order of arrival, as an ObjectId or a counter does.
    package func hasRisingKey(_ entry: CollectionEntry) -> Bool {
        guard !entry.unsplittable, !entry.pattern.hasHashedPrefix else { return false }
        let parts = donors(of: entry.namespace, keepingOrphans: true).map(\.stored)
        let window = 200
        let perShard = max(window, 15 * window / max(1, parts.count))
        var sample: [(id: BSONValue, key: KeyString)] = []
        for part in parts {
            let end = sample.count + perShard
            try? part.forEach(.index(IndexSpec.id.name, ranges: [.all], reverse: true)) {
                (_, document) throws(CommandError) in
                sample.append((document["_id"] ?? .null, try entry.pattern.key(of: document)))
                return sample.count < end
            }
        }
        WorkMeter.spend(sample.count)
        guard sample.count >= 5 * window else { return false }
        sample.sort { BSONValue.compare($0.id, $1.id) > 0 }
        let span = sample[0].id.double.map { $0 - (sample[window].id.double ?? 0) }
        guard span.map({ $0 <= Double(2 * window) }) ?? (sample[0].id.type == .objectID) else { return false }
        let newest = sample.prefix(window).map(\.key).sorted()
        let range = newest[window / 20]...newest[window - window / 20]
        return 50 * sample.dropFirst(window).count { range.contains($0.key) } < sample.count
    }

    package func isBalanced(_ entry: CollectionEntry) -> Bool { entry.unsplittable || violation(of: entry) == nil }

    /// Whether an earlier shard key sent a filter to one shard, and the current key sends it to all.
    package func scatters(_ filter: BSONDocument, targetedBy old: RoutingTable) -> Bool {
        guard let table = routingTable(of: old.namespace), table.pattern != old.pattern, table.chunks.shards.count > 1,
            let matcher = try? Matcher(filter)
        else { return false }
        // While one shard had all chunks, even a query without the key asked only that shard.
        guard old.chunks.shards.count > 1 || old.pattern.key(fixedBy: matcher) != nil else { return false }
        return old.shards(matching: matcher).count == 1
            && table.shards(matching: matcher).count == table.chunks.shards.count
    }
}

extension UserDirectory {
    fileprivate var lacksUserAdmin: Bool {
        !users.isEmpty && !privileges(of: users.flatMap(\.roles)).contains { $0.allows("createUser", on: $0.resource) }
    }
}

extension StoredCollection {
    fileprivate func hasValue(for field: ShardKeyPattern.Field) -> Bool {
        var isFound = false
        var examined = 0
        try? forEach(.collectionScan) { record, document in
            examined += 1
            isFound = document.value(at: field.path) != nil
            // Generated documents come last, and all have the same fields.
            return !isFound && record != nil
        }
        WorkMeter.spend(examined / 4)
        return isFound
    }
}
