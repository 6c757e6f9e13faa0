import Dispatch
import Foundation
package import Hummingbird
import Logging
import NIOCore
import NIOPosix
import Synchronization

/// Serves a site until the process gets SIGINT or SIGTERM. Requests in progress are completed first.
package struct SiteServer: Sendable {
    /// Why the server cannot start.
    package enum Failure: Error, CustomStringConvertible {
        case portInUse(Int)
        case notAllowed(Int)
        case noAddress(String)
        case other(String)

        package var description: String {
            switch self {
            case .portInUse(let port):
                "Port \(port) is already in use. Choose another with --port, or use --port 0 for any free port."
            case .notAllowed(let port): "Permission denied for port \(port). Choose a port above 1023 with --port."
            case .noAddress(let address):
                "Cannot listen on \(address): it is not an address of this machine. Use --host 0.0.0.0 for all addresses."
            case .other(let text): "Cannot start the server: \(text)."
            }
        }
    }

    private let responder: SiteResponder
    private let address: String

    static let logLevel = Logger.Level.error
    /// Seconds after which a connection that sends nothing is closed.
    private static let idleSeconds: Int64 = 60
    /// How long requests in progress may take during shutdown.
    private static let shutdownSeconds = 8
    /// File descriptors for everything but connections.
    private static let reservedFiles = 64

    package init(router: Router<SiteContext>, address: String, publicURL: SiteURL? = nil) {
        responder = SiteResponder(router, publicURL: publicURL)
        self.address = address
    }

    /// Returns when the server has stopped. `whenReady` gets the port.
    ///
    /// - Parameter orAnyFree: whether to use any free port if this one is in use.
    package func run(
        port: Int, orAnyFree: Bool, whenReady: @escaping @Sendable (Int) -> Void
    ) throws(Failure) {
        let outcome = Outcome()
        Task {
            do throws(Failure) {
                try await serve(port: port, orAnyFree: orAnyFree, whenReady: whenReady) {
                    // An input that is still running by then is neither acknowledged nor stored.
                    DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(Self.shutdownSeconds)) {
                        outcome.hasEnded.signal()
                    }
                }
            } catch {
                outcome.failure.withLock { $0 = error }
            }
            outcome.hasEnded.signal()
        }
        outcome.hasEnded.wait()
        if let failure = outcome.failure.withLock({ $0 }) { throw failure }
    }

    private final class Outcome: Sendable {
        let failure = Mutex<Failure?>(nil)
        let hasEnded = DispatchSemaphore(value: 0)
    }

    /// Like `run`, but also stops when the task is cancelled. `whenClosing` is called when it stops listening.
    func serve(
        port: Int, orAnyFree: Bool, whenReady: @escaping @Sendable (Int) -> Void,
        whenClosing: @escaping @Sendable () -> Void = {}
    ) async throws(Failure) {
        do throws(Failure) {
            try await serveOnce(port: port, whenReady: whenReady, whenClosing: whenClosing)
        } catch {
            guard orAnyFree, case .portInUse = error else { throw error }
            try await serveOnce(port: 0, whenReady: whenReady, whenClosing: whenClosing)
        }
    }

    private func serveOnce(
        port: Int, whenReady: @escaping @Sendable (Int) -> Void, whenClosing: @escaping @Sendable () -> Void
    ) async throws(Failure) {
        let logger = Logger.server
        let connections = Self.raiseFileLimit() - Self.reservedFiles
        let application = Application(
            responder: responder, server: .http1(configuration: .init(idleTimeout: .seconds(Self.idleSeconds))),
            configuration: .init(
                address: .hostname(address, port: port),
                availableConnectionsDelegate: .maximum(max(connections, 16), logger: logger)),
            onServerRunning: { channel in
                channel.closeFuture.whenComplete { _ in whenClosing() }
                whenReady(channel.localAddress?.port ?? port)
            }, logger: logger)
        do {
            try await application.runService()
        } catch {
            throw Self.failure(error, port: port, address: address)
        }
    }

    private static func failure(_ error: any Error, port: Int, address: String) -> Failure {
        switch (error as? IOError)?.errnoCode {
        case EADDRINUSE: return .portInUse(port)
        case EACCES, EPERM: return .notAllowed(port)
        case EADDRNOTAVAIL: return .noAddress(address)
        case let code?: return .other(String(cString: strerror(code)))
        case nil: return error is SocketAddressError ? .noAddress(address) : .other("\(error)")
        }
    }

    /// Each connection needs a file descriptor, and the default limit is low. Returns the new limit.
    private static func raiseFileLimit() -> Int {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return 1_024 }
        limit.rlim_cur = min(limit.rlim_max, 65_536)
        setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        return Int(limit.rlim_cur)
    }
}

extension Logger {
    /// Writes to standard error, in the server and in its workers.
    static let server: Logger = {
        var logger = Logger(label: "shardlab") { StreamLogHandler.standardError(label: $0) }
        logger.logLevel = SiteServer.logLevel
        return logger
    }()
}
