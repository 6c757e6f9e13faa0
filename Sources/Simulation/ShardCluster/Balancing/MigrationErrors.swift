import BSON
import QueryLanguage
import ShardStorage

extension CommandError {
    static func collectionGone(_ name: Namespace) -> CommandError {
        .namespaceNotFound("Collection \(name) does not exist or was sharded again while the range was being moved")
    }

    /// The donor's error when the recipient still has orphans from when it last owned the range.
    static let rangeDeletionTimedOut = CommandError.operationFailed(
        "Command request failed on source shard. :: caused by :: Data transfer error: migrate failed: ExceededTimeLimit: "
            + "Migration failed because the orphans cleanup routine didn't clear yet a portion of the range being migrated "
            + "that was previously owned by the recipient shard.")

    static let interruptedByStateChange = CommandError(
        .interruptedDueToReplStateChange, "operation was interrupted because the replica set's state changed")
}

extension Cluster {
    func noPrimary(of shard: ShardID) -> CommandError {
        CommandError(
            .failedToSatisfyReadPreference,
            "Could not find host matching read preference { mode: \"primary\" } for set " + self[shard].replicaSet.name)
    }

    /// The error for a shard that is already in the migration `other`; a shard allows one at a time.
    func conflict(on shard: ShardID, with other: Migration) -> CommandError {
        let verb = other.from == shard ? "donating" : "receiving"
        let (relation, peer) = other.from == shard ? ("to", other.to) : ("from", other.from)
        return .conflictingOperationInProgress(
            "Unable to start new balancer operation because this shard is currently \(verb) range "
                + "'\(text(other.range))' for namespace \(other.namespace) \(relation) shard \(self[peer].name)")
    }

    func text(_ range: ShardKeyRange) -> String {
        "[\(range.min.document.serverText), "
            + "\(range.max.document.serverText))"
    }

    /// ChunkTooBig if the range exceeds the server's limit, twice the documents that fill one range size; otherwise
    /// nil.
    func chunkTooBig(
        _ share: DocumentTotals, _ range: ShardKeyRange, of entry: CollectionEntry, on shard: ShardID
    ) -> CommandError? {
        guard let stored = self[shard].collections[entry.namespace], stored.count > 0 else { return nil }
        let limit = rangeSizeBytes(of: entry)
        let most = 2 * SplitSearch.documents(filling: limit, of: stored)
        guard share.count > most else { return nil }
        return CommandError(
            .chunkTooBig,
            "Cannot move chunk: the maximum number of documents for a chunk is \(stored.weight.scaled(most)), the maximum chunk size "
                + "is \(limit), average document size is \(stored.dataBytes / Int64(stored.count)). Found "
                + "\(stored.weight.scaled(share.count)) documents in chunk  ns: \(entry.namespace) \(range.min.document.serverText) -> "
                + range.max.document.serverText)
    }
}
