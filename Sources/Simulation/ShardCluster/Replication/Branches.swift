import Assertions
import BSON
package import ShardStorage

extension Shard {
    /// The collections of the acting member, which commands read and write.
    package var collections: NamespaceMap<StoredCollection> {
        _read { yield history.collections }
        _modify { yield &history.collections }
    }

    package var oplog: Oplog {
        _read { yield history.oplog }
        _modify { yield &history.oplog }
    }

    /// Retryable writes of the acting member's clients.
    var sessions: SessionTable {
        _read { yield history.sessions }
        _modify { yield &history.sessions }
    }

    func history(of member: Int) -> History { history(with: replicaSet.members[member].history) }

    func history(with id: HistoryID) -> History {
        id == history.id ? history : branches.first { $0.id == id } ?? history
    }

    /// Reads a history in place.
    @inline(__always)
    func read<Result>(_ id: HistoryID, _ body: (History) -> Result) -> Result {
        if id != history.id, let place = branches.firstIndex(where: { $0.id == id }) { return body(branches[place]) }
        return body(history)
    }

    func contains(_ point: OpTime, following member: Int) -> Bool {
        read(replicaSet.members[member].history) { $0.contains(point) }
    }

    /// A member's part of a collection, at the last entry it has applied or an older one.
    @inline(__always)  // Otherwise the call copies the shard.
    func collection(_ name: Namespace, of member: Int, at point: OpTime? = nil) -> StoredCollection? {
        let point = point ?? replicaSet.members[member].applied
        return read(replicaSet.members[member].history) { $0.collection(name, at: point) }
    }

    /// Makes a member the one whose collections commands read and write. Its history ends at the last entry it has applied.
    ///
    /// Members with more entries keep the old history, which becomes a branch.
    mutating func startActing(as member: Int) {
        exchange(with: replicaSet.members[member].history)
        acting = member
        let point = replicaSet.members[member].applied
        guard point < history.tip else { return }
        let whole = history
        history = whole.truncated(at: point, as: HistoryID(number: nextHistory))
        nextHistory &+= 1
        for index in replicaSet.members.indices
        where replicaSet.members[index].history == whole.id && replicaSet.members[index].applied <= point {
            replicaSet.follow(history.id, index)
        }
        branches.append(whole)
        dropEmptyBranches()
    }

    /// Gives a member a history of its own, so that its writes don't appear on the members that shared it.
    mutating func separate(_ member: Int) {
        let shared = history(of: member)
        var own = shared.truncated(at: replicaSet.members[member].applied, as: HistoryID(number: nextHistory))
        nextHistory &+= 1
        own.term = replicaSet.members[member].ballot.term
        replicaSet.follow(own.id, member)
        branches.append(own)
        dropEmptyBranches()
    }

    /// Swaps the current history with a branch. O(1).
    mutating func exchange(with id: HistoryID) {
        guard id != history.id else { return }
        guard let place = branches.firstIndex(where: { $0.id == id }) else {
            return Assert.fail("\(name): history \(id.number) does not exist")
        }
        swap(&history, &branches[place])
    }

    /// Moves members that have only entries of the current history from their branches to it.
    mutating func mergeFollowers() {
        for index in replicaSet.members.indices
        where replicaSet.members[index].history != history.id && history.contains(replicaSet.members[index].applied) {
            replicaSet.follow(history.id, index)
        }
        dropEmptyBranches()
    }

    /// Ends a rollback or a resync at a point of another member's history.
    mutating func restore(_ member: Int, to point: OpTime, of history: HistoryID) {
        replicaSet.restore(member, to: point, of: history)
        dropEmptyBranches()
    }

    /// Removes histories that no member follows.
    mutating func dropEmptyBranches() {
        let followed = replicaSet.members.map(\.history)
        branches.removeAll { !followed.contains($0.id) }
    }
}
