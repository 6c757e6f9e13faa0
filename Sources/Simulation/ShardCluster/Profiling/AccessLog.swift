package import BSON
import QueryLanguage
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
    package private(set) var read: [Place: Int] = [:]
    package private(set) var written: [Place: Int] = [:]

    package init() {}

    /// If so, the log is incomplete.
    package var isFull: Bool { max(read.count, written.count) > Self.maxDocuments }

    /// Notes the documents that a search has examined, by following its plan again for as many.
    func note(_ query: FindQuery, of name: Namespace, in part: ReadSource.Part, examined: ReadStatistics) {
        shards.insert(part.shard)
        var left = examined.documentsExamined
        guard left > 0, !isFull,
            let plan = try? part.access(query.matcher, sort: query.sort, hint: query.hint, limits: query.limits)
        else { return }
        var statistics = ReadStatistics()
        try? plan.visit(part.stored, &statistics) { (_, document) throws(CommandError) in
            read[Place(of: document, in: name, on: part.shard)] = document.bytes.count
            left -= 1
            return left > 0 && !isFull
        }
        WorkMeter.spend(statistics.documentsExamined)
    }

    /// Notes the writes since an earlier value of `Cluster.oplogEnds`.
    package func noteWrites(in cluster: Cluster, after ends: [OpTime]) {
        for (shard, end) in zip(cluster.shards, ends) {
            for change in shard.documentChanges(after: end) where !isFull {
                guard let document = change.after ?? change.before else { continue }
                let name = Namespace(change.database, change.collection)
                shards.insert(shard.id)
                written[Place(of: document, in: name, on: shard.id)] = document.bytes.count
            }
        }
    }
}

extension Cluster {
    /// Runs the queries of a join as a server would, so that the access log has them. Nil if there is no log.
    func accessObserver(of collection: String, _ request: CommandRequest) -> JoinQuery.Observer? {
        guard accessLog != nil else { return nil }
        var copy = self
        let view = resolved(Namespace(request.database, collection))
        return { query in
            // The stage itself reports the errors of its query.
            guard let join = try? query(),
                let pipeline = try? copy.pipeline(view.stages + [["$match": .document(join.filter)]], join.constants)
            else { return }
            _ = try? copy.results(of: join.limiting(pipeline), on: view.source, nil, join.constants, request)
        }
    }
}
