import Foundation
import Synchronization

/// Opens connections, and keeps callers from waiting for a database that is known to be down.
final class PostgresConnector: Sendable {
    /// One attempt to connect during an outage, for all callers.
    private struct Probe {
        let finished = DispatchGroup()
        /// Callers wait for it only this long, since an attempt can take until its timeout.
        let deadline: DispatchTime = .now() + .seconds(1)
    }

    private struct State {
        /// Nil while the database is reachable.
        var outage: PostgresError?
        var probe: Probe?
        var observer: @Sendable (PostgresError?) -> Void = { _ in }
    }

    private let url: PostgresURL
    private let timeouts: PostgresTimeouts
    private let state = Mutex(State())

    init(_ url: PostgresURL, _ timeouts: PostgresTimeouts) {
        (self.url, self.timeouts) = (url, timeouts)
    }

    var isReachable: Bool { state.withLock { $0.outage == nil } }

    func observe(_ observer: @escaping @Sendable (PostgresError?) -> Void) {
        state.withLock { $0.observer = observer }
    }

    func connect() throws -> PostgresConnection {
        do {
            return try PostgresConnection(url, timeouts: timeouts)
        } catch {
            // A refusal, such as for too many connections, does not affect open connections.
            if case .refused = error {} else { setOutage(error) }
            throw error
        }
    }

    /// During an outage, tries to connect again, and throws unless that succeeds quickly.
    func checkReachable() throws {
        let probe: Probe? = state.withLock { state in
            guard state.outage != nil else { return nil }
            if state.probe == nil { state.probe = startProbe() }
            return state.probe
        }
        guard let probe else { return }
        _ = probe.finished.wait(timeout: probe.deadline)
        if let outage = state.withLock({ $0.outage }) { throw outage }
    }

    /// Nil ends the outage.
    func setOutage(_ outage: PostgresError?) {
        state.withLock { state in
            if (state.outage == nil) != (outage == nil) { state.observer(outage) }
            state.outage = outage
        }
    }

    private func startProbe() -> Probe {
        let probe = Probe()
        probe.finished.enter()
        // Not a dispatch queue, whose threads may all be waiting for it.
        Thread.detachNewThread { [self] in
            do throws(PostgresError) {
                _ = try PostgresConnection(url, timeouts: timeouts)
                setOutage(nil)
            } catch {
                setOutage(error)
            }
            state.withLock { $0.probe = nil }
            probe.finished.leave()
        }
        return probe
    }
}
