import BSON
package import ShardStorage
import SimKernel

/// Identifies a `History` within a shard.
package struct HistoryID: Sendable, Hashable {
    let number: UInt32
    package static let first = HistoryID(number: 1)
}

/// A sequence of writes of a replica set, and the collections that result from it.
///
/// Members share a history as long as their oplogs do not conflict; each member is at its own point in it. After a
/// split brain there are two histories, which diverge after a common point, until one is rolled back.
package struct History: Sendable {
    package let id: HistoryID
    /// The point before its first entry.
    let root: OpTime
    var term: Int64
    package var collections = NamespaceMap<StoredCollection>()
    package var oplog = Oplog()
    /// Only filled while the set is disturbed, because members may be at older points.
    var undo = UndoLog()
    /// Retryable writes.
    var sessions = SessionTable()
    /// Digest of all writes.
    var writes = TraceHash()

    init(id: HistoryID = .first, root: OpTime) {
        self.id = id
        self.root = root
        term = root.term
    }

    package var tip: OpTime { oplog.count > 0 ? oplog.lastOptime : root }

    /// Whether a point is in this history and still in the oplog.
    package func contains(_ point: OpTime) -> Bool { oplog.contains(point) || (point == root && !oplog.hasDropped) }

    /// Like `contains`, but also true if the point is older than the oplog.
    func mayContain(_ point: OpTime) -> Bool {
        if let first = oplog.first, oplog.hasDropped, point < first.optime { return true }
        return contains(point) || point <= root
    }

    /// A collection as it was at a point; O(changes since then).
    func collection(_ name: Namespace, at point: OpTime) -> StoredCollection? {
        guard point < tip else { return collections[name] }
        var stored = collections[name]
        undo.forEach(behind: point) { entry in
            if entry.namespace == name { entry.apply(to: &stored) }
        }
        return stored
    }

    /// A copy that ends at a point.
    func truncated(at point: OpTime, as id: HistoryID) -> History {
        var beginning = History(id: id, copy: self)
        while let entry = beginning.undo.popLast(behind: point) {
            var stored = beginning.collections[entry.namespace]
            entry.apply(to: &stored)
            beginning.collections[entry.namespace] = stored
        }
        _ = beginning.oplog.removeEntries(after: point)
        beginning.writes.combine(point.timestamp.raw)
        return beginning
    }

    private init(id: HistoryID, copy: History) {
        self.id = id
        root = copy.root
        term = copy.term
        collections = copy.collections
        oplog = copy.oplog
        undo = copy.undo
        sessions = copy.sessions
        writes = copy.writes
    }

    /// The newest common point up to `limit`; nil if the oplogs don't reach back to one.
    package func commonPoint(with other: History, upTo limit: OpTime) -> OpTime? {
        oplog.newest(upTo: limit) { other.contains($0) } ?? (root == other.root && contains(root) ? root : nil)
    }
}
