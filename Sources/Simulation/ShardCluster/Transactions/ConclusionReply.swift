import BSON

extension Cluster {
    /// The reply to a commitTransaction or abortTransaction that has completed.
    ///
    /// If a shard can never satisfy the command's write concern, the reply has a `writeConcernError`, but the
    /// transaction's outcome is unchanged.
    func concluded(_ transaction: Transaction?, _ concern: WriteConcern) -> BSONDocument {
        // A command that waits for members gets the error from its write concern.
        guard context.node == nil else { return success() }
        for participant in transaction?.participants ?? [] {
            guard let error = unsatisfiable(concern, on: participant.shard) else { continue }
            return success(Self.adding(error, ["writeConcern": .document(concern.document)], to: [:]))
        }
        return success()
    }

    /// Names a shard that has written, from which another router can learn the outcome of the commit.
    func recoveryToken(of transaction: Transaction?) -> BSONValue {
        guard let writer = transaction?.participants.first(where: { !$0.isReadOnly }) else { return [:] }
        return ["recoveryShardId": .string(self[writer.shard].name)]
    }
}
