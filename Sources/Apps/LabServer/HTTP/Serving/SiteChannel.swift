import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import WireServer

/// An HTTP/1 channel that also closes connections accepted during shutdown.
///
/// SwiftNIO drops such a connection without handing it to `handle`, and traps if it is released while still open.
struct SiteChannel: ServerChildChannel {
    final class Connection: ServerChildChannelValue {
        let stream: HTTP1Channel.Value

        var channel: any Channel { stream.channel }

        init(_ stream: HTTP1Channel.Value) { self.stream = stream }

        /// Closes the stream in case `handle` was never called. Closing it twice has no effect.
        deinit {
            Task { [stream] in try? await stream.executeThenClose { _, _ in } }
        }
    }

    let http: HTTP1Channel
    /// Whether to refuse the requests of this machine's other users.
    let isOwnerOnly: Bool

    private static let refusing = HTTP1Channel { _, writer, _ in
        let response = Response.text(
            "This server answers only the user who started it. To share labs, run shardlab serve with --host.\n",
            status: .forbidden)
        try await writer.write(response: response.head, body: response.body)
    }

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Connection> {
        do {
            try channel.pipeline.syncOperations.addHandler(FlushBeforeClose())
        } catch {
            return channel.eventLoop.makeFailedFuture(error)
        }
        return http.setup(channel: channel, logger: logger).map { Connection($0) }
    }

    func handle(value connection: Connection, logger: Logger) async {
        let isAllowed = !isOwnerOnly || connection.channel.isFromOwner
        await (isAllowed ? http : Self.refusing).handle(value: connection.stream, logger: logger)
        withExtendedLifetime(connection) {}
    }
}

/// Delays closing a connection until its response has been written, as long as the client keeps reading.
///
/// Hummingbird counts a response as finished once it is queued, so its idle timeout and its shutdown would cut it off.
final class FlushBeforeClose: ChannelOutboundHandler {
    typealias OutboundIn = IOData
    typealias OutboundOut = IOData

    /// Progress shows only when a good part of the kernel's send buffer has drained, which can be over a megabyte.
    private static let stallSeconds: Int64 = 120

    private var stallCheck: Scheduled<Void>?

    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        guard mode != .input, Self.unsentBytes(context) > 0 else { return context.close(mode: mode, promise: promise) }
        if stallCheck == nil { closeIfStalled(context) }
        // Writes complete in order.
        context.writeAndFlush(wrapOutboundOut(.byteBuffer(ByteBuffer()))).assumeIsolated().whenComplete { _ in
            context.close(mode: mode, promise: promise)
        }
    }

    func handlerRemoved(context: ChannelHandlerContext) {
        stallCheck?.cancel()
    }

    private func closeIfStalled(_ context: ChannelHandlerContext) {
        let before: Int = Self.unsentBytes(context)
        stallCheck = context.eventLoop.assumeIsolated().scheduleTask(in: .seconds(Self.stallSeconds)) { [self] in
            if Self.unsentBytes(context) < before { closeIfStalled(context) } else { context.close(promise: nil) }
        }
    }

    private static func unsentBytes(_ context: ChannelHandlerContext) -> Int {
        (try? context.channel.syncOptions?.getOption(ChannelOptions.bufferedWritableBytes)) ?? 0
    }
}
