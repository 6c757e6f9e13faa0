import BSON
import MongoWire
import NIOCore
import ShardCluster

extension WireCommand {
    var definition: CommandDefinition? { CommandTable.definition(of: document) }

    var isHello: Bool { definition?.isHello == true }

    /// How long a monitor's hello waits for a change; at least 10 ms, so that a stream cannot keep the thread busy.
    fileprivate var maxAwaitTime: TimeAmount? {
        document["maxAwaitTimeMS"]?.int64.map { .milliseconds(min(max($0, 10), Int64(Int32.max))) }
    }
}

/// hello is answered in wall-clock time and without the backend.
extension Connection {
    func startHello(_ command: WireCommand, _ envelope: Envelope) {
        registry.applyUpdate()
        if case .closed = state { return }
        if let name = command.document.value(at: ["client", "application", "name"])?.string {
            guard name.utf8.count <= 128 else {
                let error = RequestError(
                    code: 184, codeName: "ClientMetadataAppNameTooLarge",
                    "The application name may have at most 128 bytes"
                )
                send(error.reply, to: envelope)
                return
            }
            application = application ?? name
        }
        switch (command.document["topologyVersion"]?.document, command.maxAwaitTime) {
        case (let version?, let timeout?) where node.isCurrent(version): awaitChange(command, envelope, for: timeout)
        case (.some, .some), (nil, nil): finishHello(command, envelope)
        case (.some, nil), (nil, .some):
            let error = RequestError(
                code: 31_368, "A request with a 'topologyVersion' must include 'maxAwaitTimeMS', and the reverse")
            send(error.reply, to: envelope)
        }
    }

    /// Answers the hello that is waiting for a change, if there is one.
    func nodeDidChange() {
        guard case .awaitingHello(let envelope, let command, let timer) = state else { return }
        timer?.cancel()
        state = .idle
        finishHello(command, envelope)
        process()
    }

    private func awaitChange(_ command: WireCommand, _ envelope: Envelope, for timeout: TimeAmount) {
        let timer: Scheduled<Void>? = context?.eventLoop.scheduleTask(in: timeout) { self.nodeDidChange() }
        state = .awaitingHello(envelope, command, timer: timer)
    }

    private func finishHello(_ command: WireCommand, _ envelope: Envelope) {
        if node.reachability == .silent {
            state = .awaitingHello(envelope, command, timer: nil)
        } else if node.description.failsHello || command.document.contains("lsid") {
            // Only an application's own hello has a session, and it may rely on the cluster time.
            run(command, envelope)
        } else {
            sendHello(command, envelope, fresh: nil)
        }
    }

    /// - Parameter fresh: the backend's reply to this hello, if it has seen it.
    func sendHello(_ command: WireCommand, _ envelope: Envelope, fresh: BSONDocument?) {
        guard let channel = context?.channel else { return }
        // Close the connection of a monitor that has stopped reading, or its streamed replies would pile up.
        guard channel.isWritable else { return close() }
        let hello = HelloReply(
            request: command.document, node: node, registry: registry, connection: id.connection ?? 0,
            host: channel.localAddress?.ipAddress ?? "127.0.0.1", fresh: fresh)
        guard envelope.allowsExhaust, envelope.expectsReply, let timeout = command.maxAwaitTime else {
            send(hello.document, to: envelope)
            return
        }
        var next: Envelope = envelope
        next.requestID = send(hello.document, to: envelope, moreToCome: true)
        if case .idle = state { awaitChange(command, next, for: timeout) }
    }
}
