import Dispatch
import Foundation
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
import ServiceLifecycle
import Synchronization

/// Serves a site until the process gets SIGINT or SIGTERM. Requests in progress are completed first.
package struct SiteServer: Sendable {
    /// Why the server cannot start.
    package enum Failure: Error, CustomStringConvertible {
        case portInUse(Int)
        case notAllowed(Int)
        case noAddress(String)
        case other(String)

        package var description: String { description(portOption: "--port") }

        package func description(portOption option: String) -> String {
            switch self {
            case .portInUse(let port):
                "Port \(port) is already in use. Choose another with \(option), or use \(option) 0 for any free port."
            case .notAllowed(let port): "Permission denied for port \(port). Choose a port above 1023 with \(option)."
            case .noAddress(let address):
                "Cannot listen on \(address): it is not an address of this machine. Use --host 0.0.0.0 for all addresses."
            case .other(let text): "Cannot start the server: \(text)."
            }
        }
    }

    private let responder: SiteResponder
    private let isOwnerOnly: Bool
    private let address: String
    private let monitor: Monitor?
    private let drainSeconds: Int

    /// Seconds after which a connection that sends nothing is closed.
    private static let idleSeconds: Int64 = 60
    /// File descriptors for everything but connections.
    private static let reservedFiles = 64

    /// - Parameter drainSeconds: how long to keep serving after SIGTERM.
    package init(
        router: SiteRouter, address: String, publicURL: SiteURL? = nil, monitor: Monitor? = nil,
        drainSeconds: Int = 0
    ) {
        responder = SiteResponder(router, publicURL: publicURL, logger: .server)
        isOwnerOnly = router.isOwnerOnly
        (self.address, self.monitor, self.drainSeconds) = (address, monitor, drainSeconds)
    }

    /// Throws if a server could not listen on this port at the moment. It accepts no connection.
    package static func checkCanListen(on address: String, port: Int) throws(Failure) {
        do {
            try SocketAddress.makeAddressResolvingHost(address, port: port).withSockAddr { pointer, size in
                let descriptor = socket(Int32(pointer.pointee.sa_family), Int32(SOCK_STREAM.rawValue), 0)
                guard descriptor >= 0 else { throw IOError(errnoCode: errno, reason: "socket") }
                defer { close(descriptor) }
                // As for the server, the closed connections of an earlier one must not block the port.
                var isOn: Int32 = 1
                setsockopt(descriptor, SOL_SOCKET, SO_REUSEADDR, &isOn, socklen_t(MemoryLayout<Int32>.size))
                guard bind(descriptor, pointer, socklen_t(size)) == 0 else {
                    throw IOError(errnoCode: errno, reason: "bind")
                }
            }
        } catch {
            throw failure(error, port: port, address: address)
        }
    }

    /// Returns when the server has stopped. `whenReady` gets the port.
    ///
    /// - Parameter orAnyFree: whether to use any free port if this one is in use.
    package func run(
        port: Int, orAnyFree: Bool, whenReady: @escaping @Sendable (Int) -> Void
    ) throws(Failure) {
        let outcome = Outcome()
        let shutdown = Shutdown(monitor: monitor, drainSeconds: drainSeconds) {
            Logger.server.warning("Stopping with requests still in progress.")
            outcome.hasEnded.signal()
        }
        let signals: [any DispatchSourceSignal] = shutdown.handleSignals()
        Task {
            do throws(Failure) {
                try await serve(port: port, orAnyFree: orAnyFree, until: shutdown.closing) { port in
                    whenReady(port)
                    Logger.server.info(
                        "Listening.", metadata: ["host": "\(address)", "port": .stringConvertible(port)])
                    ServiceManager.notify("READY=1")
                }
            } catch {
                outcome.failure.withLock { $0 = error }
            }
            outcome.hasEnded.signal()
        }
        withExtendedLifetime(signals) { outcome.hasEnded.wait() }
        if let failure = outcome.failure.withLock({ $0 }) { throw failure }
    }

    private final class Outcome: Sendable {
        let failure = Mutex<Failure?>(nil)
        let hasEnded = DispatchSemaphore(value: 0)
    }

    /// Like `run`, but stops when `closing` finishes or the task is cancelled.
    func serve(
        port: Int, orAnyFree: Bool, until closing: AsyncStream<Void>? = nil,
        whenReady: @escaping @Sendable (Int) -> Void
    ) async throws(Failure) {
        do throws(Failure) {
            try await serveOnce(port: port, until: closing, whenReady: whenReady)
        } catch {
            guard orAnyFree, case .portInUse = error else { throw error }
            try await serveOnce(port: 0, until: closing, whenReady: whenReady)
        }
    }

    private func serveOnce(
        port: Int, until closing: AsyncStream<Void>?, whenReady: @escaping @Sendable (Int) -> Void
    ) async throws(Failure) {
        // At lower levels the libraries describe whole objects, which may hold secrets.
        var logger = Logger.server
        logger.logLevel = max(logger.logLevel, .warning)
        let connections = Self.raiseFileLimit() - Self.reservedFiles
        let running = Mutex<ServiceGroup?>(nil)
        let server = HTTPServerBuilder { responder in
            SiteChannel(
                http: HTTP1Channel(responder: responder, configuration: .init(idleTimeout: .seconds(Self.idleSeconds))),
                isOwnerOnly: isOwnerOnly)
        }
        let application = Application(
            responder: responder, server: server,
            configuration: .init(
                address: .hostname(address, port: port),
                availableConnectionsDelegate: .maximum(max(connections, 16), logger: logger)),
            onServerRunning: { channel in
                whenReady(channel.localAddress?.port ?? port)
                guard let closing, let group = running.withLock({ $0 }) else { return }
                Task {
                    for await _ in closing {}
                    await group.triggerGracefulShutdown()
                }
            }, logger: logger)
        let group = ServiceGroup(services: [application], logger: logger)
        running.withLock { $0 = group }
        do {
            try await group.run()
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
    package static func raiseFileLimit() -> Int {
        var limit = rlimit()
        guard getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit) == 0 else { return 1_024 }
        limit.rlim_cur = min(limit.rlim_max, 65_536)
        setrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &limit)
        return Int(limit.rlim_cur)
    }
}
