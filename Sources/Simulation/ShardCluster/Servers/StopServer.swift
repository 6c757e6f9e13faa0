import BSON
package import QueryLanguage
import SimKernel

package enum ProcessSignal: Sendable {
    case term, kill
}

extension Cluster {
    /// How long a primary that shuts down waits for a secondary to catch up.
    private static let shutdownTimeoutSecs: Int64 = 15

    /// Returns the operation to wait for if the process is a primary that hands over first.
    package mutating func signalServer(_ index: Int, _ signal: ProcessSignal) -> OperationID? {
        guard servers.processes[index].state != .stopped else { return nil }
        if signal == .term { note("Received signal SIGTERM, shutting down", index) }
        guard signal == .term, rules.runsHostsLikeServers else {
            endServer(index, by: .kill)
            return nil
        }
        return shutDown(index, timeoutSecs: Self.shutdownTimeoutSecs, force: true)
    }

    /// - Throws: Unauthorized (13), CommandNotSupported (115) in a ready-made cluster.
    mutating func shutdownCommand(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        guard rules.runsHostsLikeServers, let index = server(at: request.node) else {
            throw .commandNotSupported("shutdown is not available in this cluster")
        }
        let arguments = try CommandArguments(request, fields: ["force", "timeoutSecs"])
        guard servers.processes[index].line.auth || !seat.remoteProcesses.contains(index) else {
            throw .unauthorized("shutdown must run from localhost when running db without auth")
        }
        let timeout = min(max(0, try arguments.integer("timeoutSecs") ?? Self.shutdownTimeoutSecs), 3_600)
        let force = try arguments.bool("force") ?? false
        note("Terminating via shutdown command", index)
        return shutDown(index, timeoutSecs: timeout, force: force).map { .waiting($0) }
            ?? .reply(CommandError.closedByShutdown.reply, latency: CommandCosts.roundTrip)
    }

    private mutating func shutDown(_ index: Int, timeoutSecs: Int64, force: Bool) -> OperationID? {
        guard case .member(let set, let member) = servers.processes[index].place, self[set, member].isPrimary,
            !self[set].isAlone(member)
        else {
            endServer(index, by: .term)
            return nil
        }
        disturb(set)
        let asked = AwaitedStepDown(
            set: set, member: member, waitUntil: now + .seconds(timeoutSecs), stepDownUntil: now, force: force,
            endingServer: index)
        let operation = operations.open(.steppingDown(asked))
        schedule(.stepDownPoll(operation), after: 0)
        return operation
    }

    mutating func endServer(_ index: Int, by signal: ProcessSignal) {
        guard servers.processes[index].state != .stopped else { return }
        servers.processes[index].state = .stopped
        switch servers.processes[index].place {
        case .member(let set, let member):
            if signal == .term { _ = self[set].flushJournal(of: member) }
            kill(member, in: set)
        case .router(let router): routers[router].isDown = true
        case nil: break
        }
    }
}

extension CommandError {
    /// A server does not reply to a successful `shutdown`.
    package static let closedByShutdown: CommandError = .hostUnreachable(
        "The server has shut down and closed the connection.")
}
