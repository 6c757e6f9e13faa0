import NIOCore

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
