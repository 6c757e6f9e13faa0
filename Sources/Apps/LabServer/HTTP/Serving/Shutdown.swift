import Dispatch
import Foundation
import Logging
import Synchronization

/// Stops a server on SIGTERM or SIGINT: it drains, stops listening, and waits for the requests in progress.
///
/// While it drains, it serves as before but is not ready, so that a load balancer stops sending requests first.
final class Shutdown: Sendable {
    /// How long requests in progress may take once the server has stopped listening.
    private static let graceSeconds = 8
    private static let graceSecondsAfterDraining = 60

    /// Finishes when the server should stop listening.
    let closing: AsyncStream<Void>

    private let closer: AsyncStream<Void>.Continuation
    private let monitor: Monitor?
    private let drainSeconds: Int
    private let whenOverdue: @Sendable () -> Void
    private let isStopping = Atomic(false)
    private let queue = DispatchQueue(label: "shutdown")

    init(monitor: Monitor?, drainSeconds: Int, whenOverdue: @escaping @Sendable () -> Void) {
        (closing, closer) = AsyncStream.makeStream(of: Void.self)
        (self.monitor, self.drainSeconds, self.whenOverdue) = (monitor, drainSeconds, whenOverdue)
    }

    /// The signals are handled as long as the result is retained.
    func handleSignals() -> [any DispatchSourceSignal] {
        [SIGTERM, SIGINT].map { (number: Int32) in
            let source: any DispatchSourceSignal = DispatchSource.makeSignalSource(signal: number, queue: queue)
            source.setEventHandler { [self] in stop(draining: number == SIGTERM && drainSeconds > 0) }
            source.activate()
            return source
        }
    }

    private func stop(draining: Bool) {
        let isFirstSignal: Bool = !isStopping.exchange(true, ordering: .relaxed)
        if isFirstSignal {
            monitor?.isDraining.store(true, ordering: .relaxed)
            ServiceManager.notify("STOPPING=1")
            Logger.server.info("Stopping.", metadata: ["drain_s": .stringConvertible(draining ? drainSeconds : 0)])
        }
        guard draining else { return close(graceSeconds: Self.graceSeconds) }
        guard isFirstSignal else { return }
        queue.asyncAfter(deadline: .now() + .seconds(drainSeconds)) { [self] in
            close(graceSeconds: Self.graceSecondsAfterDraining)
        }
    }

    private func close(graceSeconds: Int) {
        closer.finish()
        // An input that is still running by then is neither acknowledged nor stored.
        queue.asyncAfter(deadline: .now() + .seconds(graceSeconds), execute: whenOverdue)
    }
}
