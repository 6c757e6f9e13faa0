import HummingbirdCore
import Logging
import NIOCore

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

    func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Connection> {
        do {
            try channel.pipeline.syncOperations.addHandler(FlushBeforeClose())
        } catch {
            return channel.eventLoop.makeFailedFuture(error)
        }
        return http.setup(channel: channel, logger: logger).map { Connection($0) }
    }

    func handle(value connection: Connection, logger: Logger) async {
        await http.handle(value: connection.stream, logger: logger)
        withExtendedLifetime(connection) {}
    }
}
