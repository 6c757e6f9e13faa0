import BSON
import CloudPlatform
import QueryLanguage
package import ShardCluster
import SimKernel

/// Commands of external clients. Unlike `run`, none of them moves time: a command that has to wait is parked, other
/// clients continue, and `poll` returns its answer later.
extension Sandbox {
    /// Empty while there is no cluster.
    package func describeNodes(includingMembers: Bool) -> [NodeDescription] {
        platform.hasCluster ? cluster.describeNodes(includingMembers: includingMembers) : []
    }

    /// Returns the answer to a command that finishes immediately; nil otherwise.
    package mutating func handle(_ event: ClientEvent) -> ClientAnswer? {
        switch event {
        case .opened(let client, let application, let nonce): open(client, application: application, nonce: nonce)
        case .command(let command): return begin(command)
        case .closed(let client): close(client)
        }
        return nil
    }

    package mutating func open(_ client: ClientID, application: String?, nonce: String) {
        cluster.openConnection(client, application: application, nonce: nonce)
    }

    /// A command in progress continues, and its reply is dropped.
    package mutating func close(_ client: ClientID) {
        cluster.closeConnection(client)
        parked = parked.compactMap { $0.client == client ? $0.abandoned : $0 }
    }

    /// Nil if the command is parked.
    package mutating func begin(_ command: ClientCommand) -> ClientAnswer? {
        let client: ClientID = command.client
        switch platform.hasCluster ? cluster.reachability(of: command.node) : .down {
        case .reachable: break
        case .down: return ClientAnswer(client: client, reply: nil)
        case .silent:
            parked.append(ParkedCommand(client: client, node: command.node, state: .undelivered(command)))
            return nil
        }
        if let refusal = refusal(of: command.document) { return ClientAnswer(client: client, reply: refusal.reply) }
        platform.describeLoads(to: &cluster, for: command.document, waits: true)
        let (outcome, isExhausted) = metered { sandbox in
            sandbox.cluster.begin(command.document, database: command.database, on: command.node, as: client)
        }
        switch outcome {
        case .reply(let reply, let latency):
            var sent: BSONDocument = isExhausted ? CommandError.workLimitExceeded.reply : reply
            if cluster.loadActivity.clients > 0, command.document.firstKey == "serverStatus" {
                sent = withConnections(sent)
            }
            return deliver(sent, after: latency, to: client, from: command.node)
        case .waiting(let operation):
            parked.append(ParkedCommand(client: client, node: command.node, state: .running(operation)))
            return nil
        }
    }

    /// Called on a restored snapshot: takes over the connections of the sandbox that it replaces, and interrupts their
    /// commands. Change streams continue.
    package mutating func adoptConnections(of replaced: Sandbox) -> [ClientAnswer] {
        cluster.adoptConnections(of: replaced.cluster)
        let error = CommandError(.interrupted, "The cluster was restored while the command was running.")
        var answers: [ClientAnswer] = []
        for command in replaced.parked {
            guard let client = command.client else { continue }
            var batch: BSONDocument?
            if case .running(let operation) = command.state {
                batch = cluster.emptyBatch(for: operation, of: replaced.cluster)
            }
            answers.append(ClientAnswer(client: client, reply: batch ?? error.reply))
        }
        return answers
    }

    /// A copy in which no client waits for an answer.
    package var withoutClients: Sandbox {
        var copy: Sandbox = self
        copy.parked = parked.compactMap(\.abandoned)
        return copy
    }
}
