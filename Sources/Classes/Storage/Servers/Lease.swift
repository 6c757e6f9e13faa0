import Synchronization

/// The right to run a job, as its body sees it. `JobRunner` renews it, and it expires soon after its process dies.
package final class Lease: Sendable {
    package static let lifetimeSeconds = 10
    /// How often a lease is renewed, and how often servers look for jobs that nobody is doing.
    package static let intervalSeconds = 2

    private let cancelled = Atomic(false)
    private let observer = Mutex<(@Sendable () -> Void)?>(nil)

    /// Whether the job should return: another server has taken the lease, this one is stopping, or the job restarts.
    package var isCancelled: Bool { cancelled.load(ordering: .acquiring) }

    /// For a job that blocks. `check` is called on another thread after each renewal, and after cancellation.
    package func observe(_ check: (@Sendable () -> Void)?) {
        observer.withLock { $0 = check }
        if isCancelled { notify() }
    }

    func cancel() {
        cancelled.store(true, ordering: .releasing)
        notify()
    }

    func notify() { observer.withLock { $0 }?() }
}
