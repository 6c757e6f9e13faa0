import NIOCore
import NIOPosix

/// One end of a socket pair that carries frames: a length, the number of a request, and a payload.
struct FrameChannel: Sendable {
    private let channel: EventLoopFuture<any Channel>

    /// Takes over the socket. `receive` runs on a network thread, and is not called after `whenClosed`.
    init(
        socket: Int32, receive: @escaping @Sendable (Frame, any Channel) -> Void,
        whenClosed: @escaping @Sendable () -> Void
    ) {
        channel = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture {
                    try channel.pipeline.syncOperations.addHandlers(
                        ByteToMessageHandler(FrameDecoder()), FrameReceiver(receive))
                }
            }
            .withConnectedSocket(socket)
        channel.flatMap { $0.closeFuture }.whenComplete { _ in whenClosed() }
    }

    /// A frame that cannot be sent is dropped, since the channel is closing then.
    func send(_ frame: Frame) {
        channel.whenSuccess { frame.write(to: $0) }
    }
}

struct Frame: Sendable {
    /// The number that marks frames with a worker's `MetricValues`. Requests are numbered from 1.
    static let report = 0

    let number: Int
    let payload: ByteBuffer

    func write(to channel: any Channel) {
        var bytes = channel.allocator.buffer(capacity: 16 + payload.readableBytes)
        bytes.writeMultipleIntegers(Int64(8 + payload.readableBytes), Int64(number))
        bytes.writeImmutableBuffer(payload)
        channel.writeAndFlush(bytes, promise: nil)
    }
}

private struct FrameDecoder: NIOSingleStepByteToMessageDecoder {
    func decode(buffer: inout ByteBuffer) -> Frame? {
        guard var payload = buffer.readLengthPrefixedSlice(as: Int64.self),
            let number = payload.readInteger(as: Int64.self)
        else { return nil }
        return Frame(number: Int(number), payload: payload)
    }

    func decodeLast(buffer: inout ByteBuffer, seenEOF: Bool) -> Frame? { decode(buffer: &buffer) }
}

private final class FrameReceiver: ChannelInboundHandler {
    typealias InboundIn = Frame

    private let receive: (Frame, any Channel) -> Void

    init(_ receive: @escaping (Frame, any Channel) -> Void) {
        self.receive = receive
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        receive(unwrapInboundIn(data), context.channel)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }
}
