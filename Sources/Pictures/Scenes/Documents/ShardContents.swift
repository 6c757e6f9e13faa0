import BSON
import QueryLanguage
import ShardCluster
import ShardStorage
import Wording

/// The documents of several collections on one shard, without orphans.
struct ShardContents: Equatable {
    enum Use: String {
        case read, written
    }

    struct Tile: Equatable {
        let document: BSONDocument
        let use: Use?
    }

    struct Collection: Equatable {
        let name: String
        /// Nil unless the collection is sharded.
        let key: String?
        let tiles: [Tile]
        /// Says what has no tile.
        let rest: String?
    }

    let name: String
    let isAsked: Bool
    let collections: [Collection]

    static let maxTiles: Int = 8
    private static let maxSearched: Int = 500

    init(of shard: ShardID, collections names: [Namespace], in cluster: Cluster, accesses: AccessLog?) {
        name = cluster[shard].name
        isAsked = accesses?.shards.contains(shard) ?? false
        let hasOneDatabase = Set(names.map(\.database)).count == 1
        collections = names.compactMap { name in
            let count = cluster.ownedDocuments(of: name, on: shard)
            guard count > 0 else { return nil }
            let tiles = Self.tiles(of: name, on: shard, in: cluster, accesses: accesses)
            let used = Set((accesses.map { Array($0.read.keys) + $0.written.keys } ?? []))
                .count { $0.namespace == name && $0.shard == shard }
            let hidden = count - tiles.count
            let hiddenUsed = min(used - tiles.count { $0.use != nil }, hidden)
            let rest = "and \(Figure.whole(hidden)) more" + (hiddenUsed > 0 ? ", \(Figure.whole(hiddenUsed)) used" : "")
            let key = cluster.shardKey(of: name)?.fields.map { $0.hashed ? "hashed \($0.name)" : $0.name }
            return Collection(
                name: hasOneDatabase ? name.collection : name.text, key: key?.joined(separator: ", "), tiles: tiles,
                rest: hidden > 0 ? rest : nil)
        }
    }

    /// In the order of the shard key. If there are too many, those that the request has used are kept.
    private static func tiles(of name: Namespace, on shard: ShardID, in cluster: Cluster, accesses: AccessLog?)
        -> [Tile]
    {
        let pattern = cluster.shardKey(of: name)
        let orphans = cluster.hiddenRanges(of: name, on: shard) ?? []
        var found: [(tile: Tile, key: KeyString)] = []
        var searched = 0
        try? cluster[shard].collections[name]?.forEach(.collectionScan) { (_, document) throws(CommandError) in
            searched += 1
            let key = (try? pattern?.key(of: document)) ?? KeyString(BSONValue.null)
            if !orphans.contains(where: { $0.contains(key) }) {
                let use = accesses?.use(of: AccessLog.Place(of: document, in: name, on: shard))
                found.append((Tile(document: document, use: use), key))
            }
            return searched < maxSearched
        }
        let kept =
            found.indices.filter { found[$0].tile.use != nil } + found.indices.filter { found[$0].tile.use == nil }
        return kept.prefix(maxTiles).sorted { (found[$0].key, $0) < (found[$1].key, $1) }.map { found[$0].tile }
    }
}

extension AccessLog {
    fileprivate func use(of place: Place) -> ShardContents.Use? {
        if written[place] != nil { return .written }
        return read[place] == nil ? nil : .read
    }
}
