package import BSON

/// An insert has no `before`, and a delete has no `after`.
package struct DocumentChange: Sendable, Equatable {
    package let database: String
    package let collection: String
    package let before: BSONDocument?
    package let after: BSONDocument?
}

extension Cluster {
    /// The end of each shard's oplog.
    package var oplogEnds: [OpTime] { shards.map(\.history.oplog.lastOptime) }

    /// The writes since an earlier value of `oplogEnds`. Those of a transaction appear when it commits.
    package func documentChanges(after ends: [OpTime]) -> [DocumentChange] {
        let entries = zip(shards, ends).flatMap { $0.history.oplog.entries(after: $1) ?? [] }
        return entries.sorted { $0.optime.timestamp < $1.optime.timestamp }.flatMap {
            Self.changes($0.record, to: $0.object, in: $0.namespace)
        }
    }

    fileprivate static func changes(_ record: ChangeRecord?, to object: BSONDocument, in name: String)
        -> [DocumentChange]
    {
        let collection = String(name.drop { $0 != "." }.dropFirst())
        func change(from before: BSONDocument?, to after: BSONDocument?) -> [DocumentChange] {
            let database = String(name.prefix { $0 != "." })
            return [DocumentChange(database: database, collection: collection, before: before, after: after)]
        }
        switch record?.change {
        case .insert: return change(from: nil, to: object)
        case .update(_, let before): return change(from: before, to: object)
        case .delete(let before): return change(from: before, to: nil)
        case .transaction(_, _, let operations):
            return operations.flatMap { changes($0.record, to: $0.object, in: $0.namespace.text) }
        default: return []
        }
    }
}

extension Shard {
    /// Nil if the oplog has dropped some of them.
    func documentChanges(after end: OpTime) -> [DocumentChange]? {
        guard let entries = history.oplog.entries(after: end) else { return nil }
        return entries.flatMap { Cluster.changes($0.record, to: $0.object, in: $0.namespace) }
    }
}
