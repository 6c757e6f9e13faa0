import Foundation
package import LabEngine
package import LabSandbox
import ShardCluster
import SimKernel
package import WireServer

/// A loopback port on which MongoDB drivers reach a learner's attempt.
///
/// Events that arrive while one batch is being run and stored form the next batch. Replies are sent after their batch
/// is stored.
package final class DriverPort: WireBackend, @unchecked Sendable {
    /// Runs and stores events. Nil if their outcome is unknown: the connections are then closed, as after a crash.
    package typealias Handler = @Sendable ([ExternalEvent]) -> ExternalResult?

    private let condition = NSCondition()
    // These are guarded by `condition`.
    private var arrived: [ClientEvent] = []
    private var isRefreshRequested = false
    private var isClosed = false
    /// Set once, by `init`.
    private var listener: WireListener?

    /// Starts listening; port 0 selects any free port. Commands wait until `start`.
    package init(port: Int) throws(ListenError) {
        // Drivers always see a healthy router. When the attempt's router is down, their commands notice it.
        let router: [NodeDescription] = Sandbox(SandboxConfiguration(shards: 1), seed: 0)
            .describeNodes(includingMembers: false)
        listener = try WireListener(backend: self, port: port, nodes: Array(router.prefix(1)), isOwnerOnly: true)
    }

    package var connectionString: String { listener?.connectionString ?? "" }

    /// `handler` is called on a thread of its own, for one batch at a time.
    package func start(_ handler: @escaping Handler) {
        let thread = Thread { [self] in serve(handler) }
        thread.name = "driver-port"
        thread.stackSize = 8 << 20
        thread.start()
    }

    /// Call it after any other input, which may have ended waiting commands or closed connections.
    package func refresh() { signal { isRefreshRequested = true } }

    package func close() {
        signal { isClosed = true }
        listener?.close()
    }

    package func receive(_ event: ClientEvent, from listener: WireListener) { signal { arrived.append(event) } }

    private func signal(_ change: () -> Void) {
        condition.lock()
        change()
        condition.signal()
        condition.unlock()
    }

    private func serve(_ handler: Handler) {
        var ledger = ConnectionLedger()
        var lastBatch: ContinuousClock.Instant = .now
        while let events = nextEvents(until: ledger.nextWait.map { lastBatch + .microseconds($0) }) {
            let now: ContinuousClock.Instant = .now
            let batch: [ExternalEvent] = ledger.batch(events, elapsed: Micros((now - lastBatch) / .microseconds(1)))
            lastBatch = now
            let needsAttempt: Bool = !batch.isEmpty || ledger.hasConnections
            if needsAttempt { ledger.finish(batch, with: handler(batch)) }
            let (answers, closesAll): ([ClientAnswer], Bool) = ledger.takeAnswers()
            listener?.send(answers)
            if closesAll { listener?.noteRewind(closingConnections: true) }
        }
    }

    /// Waits for events. Returns an empty array at the deadline and after `refresh`, and nil once the port is closed.
    private func nextEvents(until deadline: ContinuousClock.Instant?) -> [ClientEvent]? {
        condition.lock()
        defer { condition.unlock() }
        while arrived.isEmpty, !isRefreshRequested, !isClosed {
            guard let deadline else {
                condition.wait()
                continue
            }
            let seconds: Double = (deadline - .now) / .seconds(1)
            guard seconds > 0 else { break }
            _ = condition.wait(until: Date(timeIntervalSinceNow: seconds))
        }
        defer { (arrived, isRefreshRequested) = ([], false) }
        return isClosed ? nil : arrived
    }
}
