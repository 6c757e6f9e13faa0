import BSON
import CloudPlatform
import QueryLanguage
import ShardCluster
package import SimKernel

/// A command of an external client that has no answer yet.
struct ParkedCommand: Sendable {
    enum State: Sendable {
        /// The command's node is not responding.
        case undelivered(ClientCommand)
        case running(OperationID)
        /// The reply is delayed until this time; a nil reply closes the connection instead.
        case held(BSONDocument?, until: Micros)
    }

    /// Nil once the connection has closed; the reply is then dropped.
    var client: ClientID?
    let node: NodeAddress
    var state: State

    /// The command once its connection has closed: a running one continues without a client, any other is dropped.
    var abandoned: ParkedCommand? {
        guard case .running = state else { return nil }
        return ParkedCommand(client: nil, node: node, state: state)
    }
}

extension Sandbox {
    /// The time of the next event or of the next held reply, whichever is first.
    package var nextClientEventTime: Micros? {
        var next: Micros? = nextEventTime
        for command in parked {
            if case .held(_, let due) = command.state, due > now { next = min(next ?? due, due) }
        }
        return next
    }

    /// The answers to parked commands that have ended. Call it after each command and each advance of the clock.
    package mutating func poll() -> [ClientAnswer] {
        guard !parked.isEmpty else { return [] }
        let commands: [ParkedCommand] = parked
        parked = []
        var answers: [ClientAnswer] = []
        for command in commands {
            if let answer = resume(command) { answers.append(answer) }
        }
        // A command that was delivered just now may have ended an earlier one.
        return answers.isEmpty ? answers : answers + poll()
    }

    /// Nil if the command is parked again, or has no client.
    private mutating func resume(_ command: ParkedCommand) -> ClientAnswer? {
        guard let client = command.client else {
            if case .running(let operation) = command.state, cluster.poll(operation) == nil { parked.append(command) }
            return nil
        }
        let reachability: Reachability = cluster.reachability(of: command.node)
        guard reachability != .down, platform.hasCluster else {
            if let rest = command.abandoned { parked.append(rest) }
            return ClientAnswer(client: client, reply: nil)
        }
        switch command.state {
        case .undelivered(let original): return begin(original)
        case .running(let operation):
            if reachability == .reachable, let (reply, latency) = cluster.poll(operation) {
                return deliver(reply, after: latency, to: client, from: command.node)
            }
        case .held(let reply, let due):
            if reachability == .reachable, due <= now { return ClientAnswer(client: client, reply: reply) }
        }
        parked.append(command)
        return nil
    }

    /// Answers at once, unless the latency comes from a fault, a distance, a fail point or a load of queries.
    mutating func deliver(
        _ reply: BSONDocument, after latency: Micros, to client: ClientID, from node: NodeAddress
    ) -> ClientAnswer? {
        let failure: Cluster.ConnectionFailure? = cluster.takeFailure(of: client)
        let sent: BSONDocument? = failure == .closed ? nil : reply
        guard latency > 0, failure != nil || cluster.isSlowed || platform.runsQueries else {
            return ClientAnswer(client: client, reply: sent, latency: latency)
        }
        parked.append(ParkedCommand(client: client, node: node, state: .held(sent, until: now + latency)))
        return nil
    }
}
