package import BSON
import SimKernel

/// The shards that some commands ask, and the documents that they examine and write.
///
/// It is a class, so that work on a copy of the cluster, as in a join, is noted too. Only one thread uses it.
package final class AccessLog: @unchecked Sendable {
    /// An `_id` is unique only within its shard.
    package struct Place: Sendable, Hashable {
        package let namespace: Namespace
        package let shard: ShardID
        private let id: KeyString

        package init(of document: BSONDocument, in namespace: Namespace, on shard: ShardID) {
            self.namespace = namespace
            self.shard = shard
            id = KeyString(document["_id"] ?? .null)
        }
    }

    package static let maxDocuments: Int = 10_000

    package private(set) var shards: Set<ShardID> = []
    /// The size of each document.
    package fileprivate(set) var read: [Place: Int] = [:]
    package private(set) var written: [Place: Int] = [:]
    /// Whether one command wrote more than an oplog holds, which is where writes are read from.
    package private(set) var hasOplogGap: Bool = false

    package init() {}

    package var missesReads: Bool { read.count > Self.maxDocuments }
    package var missesWrites: Bool { written.count > Self.maxDocuments || hasOplogGap }

    /// Notes that a shard is searched.
    func search(of name: Namespace, on shard: ShardID) -> Search {
        shards.insert(shard)
        return Search(log: self, name: name, shard: shard)
    }

    /// Notes the writes since an earlier value of `Cluster.oplogEnds`.
    package func noteWrites(in cluster: Cluster, after ends: [OpTime]) {
        for (shard, end) in zip(cluster.shards, ends) {
            guard let changes = shard.documentChanges(after: end) else {
                hasOplogGap = true
                shards.insert(shard.id)
                continue
            }
            for change in changes {
                guard let document = change.after ?? change.before else { continue }
                shards.insert(shard.id)
                if missesWrites { break }
                let name = Namespace(change.database, change.collection)
                written[Place(of: document, in: name, on: shard.id)] = document.bytes.count
            }
        }
    }
}

extension AccessLog {
    /// Receives the documents that one search fetches.
    struct Search: Sendable {
        fileprivate let log: AccessLog
        fileprivate let name: Namespace
        fileprivate let shard: ShardID

        var isFull: Bool { log.missesReads }

        func note(_ document: BSONDocument) {
            if !isFull { log.read[Place(of: document, in: name, on: shard)] = document.bytes.count }
        }
    }
}
