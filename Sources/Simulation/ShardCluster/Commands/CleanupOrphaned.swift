import BSON
import QueryLanguage

extension Cluster {
    /// cleanupOrphaned: waits until a shard has deleted a collection's orphans, each after its own delay.
    mutating func cleanupOrphaned(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["startingFromKey", "secondaryThrottle"])
        let name = try arguments.namespace()
        let shard: ShardID
        switch request.node {
        case .primary(let id): shard = id
        case .member(let id, let member):
            guard self[id].replicaSet.primary == member else { throw .notWritablePrimary("not primary") }
            shard = id
        case .router, .config, .configMember, .server, .nowhere: throw request.noSuchCommand
        }
        guard self[shard].orphans.contains(where: { $0.namespace == name }) else {
            return .reply(success(), latency: CommandCosts.catalogRead)
        }
        return .waiting(operations.open(.cleaningOrphans(name, on: shard)))
    }

    /// Replies to the commands that were waiting for orphans to be deleted.
    mutating func answerCleanups() {
        for id in operations.ids {
            switch operations[id] {
            case .cleaningOrphans(let name, let shard):
                if !self[shard].orphans.contains(where: { $0.namespace == name }) { answer(id, success()) }
            case .deletingRange(let orphans, let shard, let reply, let start):
                if !self[shard].orphans.contains(where: { $0.id == orphans }) {
                    answerMove(id, reply, startedAt: start)
                }
            default: break
            }
        }
    }
}
