import BSON
import SimKernel

extension Cluster {
    /// Whether the donor deletes its copy right after the commit, instead of after `orphanCleanupDelaySecs`.
    func skipsCleanupDelay(_ migration: Migration) -> Bool {
        switch migration.requester {
        case .command(_, let reply): reply.waitsForDelete
        case .balancer: rules.waitsForDelete && catalog.settings.document("balancer")?["_waitForDelete"]?.truthy == true
        }
    }

    /// Answers the command of a committed migration, or lets it wait for the range deleter.
    mutating func answerMove(_ operation: OperationID, _ reply: Migration.Reply, of migration: Migration) {
        let orphans = self[migration.from].orphans.last {
            $0.namespace == migration.namespace && $0.range == migration.range
        }
        guard reply.waitsForDelete, let orphans else {
            return answerMove(operation, reply, startedAt: migration.startedAt)
        }
        operations[operation] = .deletingRange(
            orphans: orphans.id, on: migration.from, reply, startedAt: migration.startedAt)
    }

    mutating func answerMove(_ operation: OperationID, _ reply: Migration.Reply, startedAt: Micros) {
        answer(operation, success(reply.hasDuration ? ["millis": .integer((now - startedAt) / 1000)] : [:]))
    }
}
