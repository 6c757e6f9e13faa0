import BSON
import LabSandbox
import MongoWire
import NIOCore
import ShardCluster
import Synchronization

/// A client's socket. It handles one request at a time, and reads at most one request ahead.
final class Connection: ChannelDuplexHandler, @unchecked Sendable {
    // Only the network thread uses it.
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    enum State {
        case idle
        /// The backend is running the command.
        case running(Envelope, WireCommand)
        /// A hello waits for a change, for its timer, or for a silent node.
        case awaitingHello(Envelope, WireCommand, timer: Scheduled<Void>?)
        /// An exhaust cursor's getMore is repeated once the client has read the last batch.
        case exhausting(Envelope, WireCommand)
        case closed
    }

    private static let lastNumber = Atomic<Int>(0)

    let id = ClientID(connection: lastNumber.add(1, ordering: .relaxed).newValue)
    let node: ServedNode
    let registry: ConnectionRegistry
    var state = State.idle
    var application: String?
    /// Nil once the socket is closed.
    private(set) var context: ChannelHandlerContext?
    private(set) var bufferedBytes = 0
    private(set) var lastActive: ContinuousClock.Instant = .now
    private var inbox = Inbox()
    private var unsentBytes = 0
    private var lastReplyID: Int32 = 0
    private var isKnownToBackend = false
    private var isProcessing = false
    private var hasDeferredRead = false

    init(to node: ServedNode, registry: ConnectionRegistry) {
        self.node = node
        self.registry = registry
    }

    func channelActive(context: ChannelHandlerContext) {
        self.context = context
        if !registry.admit(self) { close() }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        if case .closed = state { return }
        let bytes: ByteBuffer = unwrapInboundIn(data)
        registry.traffic.bytesIn += Int64(bytes.readableBytes)
        lastActive = .now
        inbox.append(bytes)
        process()
    }

    /// Reading continues while a command waits, to notice when the client disconnects.
    func read(context: ChannelHandlerContext) {
        if inbox.hasMessage { hasDeferredRead = true } else { context.read() }
    }

    func channelWritabilityChanged(context: ChannelHandlerContext) { process() }

    /// Complete requests still run: a client may send writes with `w: 0` and exit.
    func channelInactive(context: ChannelHandlerContext) {
        self.context = nil
        process()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    /// Starts the requests that have arrived, unless the client has yet to read the last reply.
    func process() {
        guard !isProcessing else { return }
        isProcessing = true
        if case .exhausting(let envelope, let command) = state, context?.channel.isWritable == true {
            run(command, envelope)
        }
        while case .idle = state, context?.channel.isWritable ?? true, let next = inbox.next() {
            switch next {
            case .success(let request): start(request)
            case .failure: close()
            }
        }
        isProcessing = false
        if context == nil, !hasWorkLeft { return close() }
        account()
        if hasDeferredRead, !inbox.hasMessage {
            hasDeferredRead = false
            context?.read()
        }
    }

    private var hasWorkLeft: Bool {
        guard case .running(let envelope, _) = state else { return false }
        return !envelope.expectsReply && inbox.hasMessage
    }

    private func start(_ request: WireRequest) {
        registry.traffic.requests += 1
        switch request.command {
        case .failure(let error): send(error.reply, to: request.envelope)
        case .success(let command) where command.isHello: startHello(command, request.envelope)
        case .success(let command) where request.envelope.isLegacy && command.definition?.isAllowedInHandshake != true:
            send(RequestError.unsupportedQuery(command.document.firstKey ?? "").reply, to: request.envelope)
        case .success(let command): run(command, request.envelope)
        }
    }

    func run(_ command: WireCommand, _ envelope: Envelope) {
        if !isKnownToBackend {
            isKnownToBackend = true
            let nonce: String = Base64.text((0..<18).map { _ in UInt8.random(in: 0 ... .max) })
            registry.forward(.opened(id, application: application, nonce: nonce))
            if case .closed = state { return }
        }
        state = .running(envelope, command)
        let forwarded = ClientCommand(
            client: id, node: node.description.node, database: command.database, document: command.document)
        registry.forward(.command(forwarded))
    }

    func receive(_ answer: ClientAnswer) {
        guard case .running(let envelope, let command) = state else { return }
        guard let reply = answer.reply else { return close() }
        state = .idle
        if command.isHello, reply["ok"]?.truthy == true {
            sendHello(command, envelope, fresh: reply)
        } else if envelope.allowsExhaust, envelope.expectsReply, command.continuesExhaust(after: reply), let context {
            var next: Envelope = envelope
            next.requestID = send(reply, to: envelope, moreToCome: true)
            if case .idle = state { state = .exhausting(next, command) }
            // Yield to other connections between two batches.
            return context.eventLoop.execute { self.process() }
        } else {
            send(addingProcessStats(to: reply, of: command), to: envelope)
        }
        process()
    }

    /// Returns the ID of the reply.
    @discardableResult
    func send(_ document: BSONDocument, to request: Envelope, moreToCome: Bool = false) -> Int32 {
        lastReplyID &+= 1
        guard request.expectsReply, let context else { return lastReplyID }
        let reply = WireReply(document, id: lastReplyID, to: request, moreToCome: moreToCome)
        let count: Int = reply.head.count + reply.body.count
        var buffer: ByteBuffer = context.channel.allocator.buffer(capacity: count)
        buffer.writeBytes(reply.head)
        buffer.writeBytes(reply.body)
        registry.traffic.bytesOut += Int64(count)
        lastActive = .now
        context.writeAndFlush(wrapOutboundOut(buffer), promise: nil)
        unsentBytes = count
        return lastReplyID
    }

    func close() {
        if case .closed = state { return }
        if case .awaitingHello(_, _, let timer) = state { timer?.cancel() }
        state = .closed
        inbox = Inbox()
        let closing: ChannelHandlerContext? = context
        context = nil
        account()
        registry.remove(self)
        closing?.close(promise: nil)
        if isKnownToBackend { registry.forward(.closed(id)) }
    }

    private func account() {
        var count: Int = inbox.byteCount + (context?.channel.isWritable == false ? unsentBytes : 0)
        switch state {
        case .running(_, let command), .awaitingHello(_, let command, _), .exhausting(_, let command):
            count += command.document.bytes.count
        case .idle, .closed: break
        }
        let growth: Int = count - bufferedBytes
        bufferedBytes = count
        registry.addBufferedBytes(growth)
    }
}

extension WireCommand {
    /// An empty batch ends the stream, so that a tailable cursor does not spin.
    fileprivate func continuesExhaust(after reply: BSONDocument) -> Bool {
        guard document.firstKey == "getMore", let cursor = reply["cursor"]?.document else { return false }
        return cursor["id"]?.truthy == true
            && cursor.withCursor { $0.find("nextBatch") && $0.valueBytes.count > BSONDocument().bytes.count }
    }
}
