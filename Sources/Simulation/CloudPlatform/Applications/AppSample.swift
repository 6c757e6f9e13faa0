import BSON
import QueryLanguage
import ShardCluster
import ShardStorage
import SimKernel

/// Stored documents, from which an application's request takes its values.
struct AppSample: Sendable {
    private(set) var documents: [BSONDocument] = []
    /// The set or standalone that owns the collection as long as the sharded cluster does not know its database.
    let home: ShardID
    /// The highest number in the fields that get `$$next`.
    private(set) var highestCounter: Int64 = 0

    private static let size = 1_000
    private static let maxDocumentBytes = 16_384
    /// Leaves room to count on.
    private static let maxCounter = Double(1 << 53)

    /// - Throws: BadValue (2) if the collection is too large, or has no suitable document.
    init(
        for template: QueryTemplate, matching matcher: Matcher, counters: [String], in cluster: Cluster,
        generator: inout Generator
    ) throws(CommandError) {
        let name = template.namespace
        let counts = cluster.shards.map { cluster.ownedDocuments(of: name, on: $0.id) }
        home = ShardID(counts.indices.max { counts[$0] < counts[$1] } ?? 0)
        let owners = counts.isEmpty ? [] : cluster.owners(of: name, or: home)
        let total = owners.reduce(0) { $0 + counts[$1.slot] }
        guard total <= QueryProfiler.maxDocuments else {
            throw .badValue("\(name) has more than \(QueryProfiler.maxDocuments) documents.")
        }
        WorkMeter.spend(total)
        let table = cluster.routingTable(of: name)
        var seen: UInt64 = 0
        for shard in owners {
            try cluster.shards[shard.slot].collections[name]?.forEach(.collectionScan) {
                (_, document) throws(CommandError) in
                for case let value? in counters.map({ document[$0]?.double }) where value > Double(highestCounter) {
                    highestCounter = Int64(min(value, Self.maxCounter))
                }
                guard document.bytes.count <= Self.maxDocumentBytes, try matcher.matches(document) else { return true }
                // Reservoir sampling, with the slower conditions last.
                let place = documents.count < Self.size ? documents.count : Int(generator.below(seen + 1))
                seen += 1
                guard place < Self.size, template.hasValues(in: document), table?.assigns(document, to: shard) ?? true
                else { return true }
                if place == documents.count { documents.append(document) } else { documents[place] = document }
                return true
            }
        }
        guard !documents.isEmpty else {
            throw .badValue("\(name) has no matching document of at most 16 kB with the fields that \"$$doc\" names.")
        }
    }
}

extension Cluster {
    /// The shards of a collection, or a set that is not a shard yet.
    func owners(of name: Namespace, or home: ShardID) -> [ShardID] {
        let found = shards(holding: name)
        return found.isEmpty ? [home] : found
    }

    /// A shard's document with an `_id`, even if it is an orphan.
    func document(_ id: BSONValue, of name: Namespace, on shard: ShardID) -> BSONDocument? {
        guard shards.indices.contains(shard.slot) else { return nil }
        return shards[shard.slot].collections.read(name) { $0.anyDocument(withID: id) } ?? nil
    }
}

extension RoutingTable {
    func assigns(_ document: BSONDocument, to owner: ShardID) -> Bool {
        (try? pattern.key(of: document)).map(shard(owning:)) == owner
    }
}
