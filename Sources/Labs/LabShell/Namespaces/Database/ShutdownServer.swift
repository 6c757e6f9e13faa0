import BSON
import QueryLanguage
import ShardCluster
import Signatures

let shutdownServer = Method(
    "shutdownServer", [.document("options").optional], .writes,
    "Shuts the server down; a primary hands over first. In a ready-made cluster, use `faults.kill`."
) { machine, call in
    if let cluster = machine.world.simulation?.cluster, !cluster.servers.isInUse {
        throw Interruption.error(
            ShellError(
                "", "db.shutdownServer() cannot stop a server of a ready-made cluster.", at: call.span,
                remedy: "Use faults.kill(\"shard-01-a\"), or servers.stop on bare hosts."))
    }
    let options = try machine.options(call[0], at: call.span)
    guard machine.world.simulation != nil else {
        return try machine.reply([("shutdown", 1)] + options.map { ($0.key, $0.value) }, on: "admin", call)
    }
    var command: BSONDocument = ["shutdown": 1]
    for (key, value) in options { command.append(key, value) }
    let reply = machine.send(command, on: "admin")
    guard reply["errmsg"]?.string == CommandError.closedByShutdown.message else {
        throw Interruption.error(ShellError(server: reply, at: call.span))
    }
    return .string(CommandError.closedByShutdown.message)
}
