import BSON
import QueryLanguage

extension Migration {
    /// The migration's `opid` in currentOp; a router prefixes it with the shard's name.
    var operationNumber: Int64 { Int64(id.number) }
}

extension CommandError {
    static let interruptedOperation: CommandError = CommandError(.interrupted, "operation was interrupted")
}

extension Cluster {
    /// killOp: aborts an index build, or a migration that has not reached its commit. As on a server, the reply does not
    /// say whether there was such an operation.
    mutating func killOperation(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["op"])
        guard let given = arguments["op"] else { throw .location(50759, "Did not provide \"op\" field") }
        switch request.node {
        case .primary(let shard), .member(let shard, _):
            kill(try arguments.integer("op") ?? 0, on: shard)
            return .reply(success(["info": "attempting to kill op"]), latency: CommandCosts.local)
        default: break
        }
        // A number names an operation of the router itself.
        guard let text = given.string else {
            _ = try arguments.integer("op")
            return .reply(success(), latency: CommandCosts.local)
        }
        let parts = text.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 2 else {
            throw .location(
                28625,
                "The op argument to killOp must be of the format shardid:opid but found \"\(text)\"")
        }
        guard let shard = shardID(named: parts[0]) else { throw .shardNotFound("Shard \(parts[0]) not found") }
        guard let number = Int32(parts[1]) else { throw .failedToParse("Did not consume whole string.") }
        kill(Int64(number), on: shard)
        let reply: BSONDocument = ["shard": .string(parts[0]), "shardid": .int32(number)]
        return .reply(success(reply), latency: CommandCosts.roundTrip)
    }

    private mutating func kill(_ number: Int64, on shard: ShardID) {
        killIndexBuild(number)
        guard let migration = migrations.active.first(where: { $0.operationNumber == number && $0.from == shard })
        else {
            return
        }
        switch migration.phase {
        case .committing, .undecided, .releasing: return
        default:
            fail(migration, .interruptedOperation)
        }
    }
}
