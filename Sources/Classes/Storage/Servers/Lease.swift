import Dispatch
import Synchronization

/// The right to do a background job. It is renewed until it is released, and expires soon after its process dies.
package final class Lease: Sendable {
    package static let lifetimeSeconds = 10
    /// How often a lease is renewed, and how often servers look for jobs that nobody is doing.
    package static let intervalSeconds = 2

    private static let held = Mutex<[String: Lease]>([:])
    private static let queue = DispatchQueue(label: "leases")

    private let store: ProgressStore
    private let name: String
    private let holder: String = Token.random()
    private let whenRenewed: @Sendable (Lease) -> Void
    private let isOver = Atomic(false)

    /// Nil if another holder has it.
    ///
    /// - Parameter whenRenewed: Called after each renewal attempt, even a failed one.
    package init?(
        _ name: String, in store: ProgressStore, whenRenewed: @escaping @Sendable (Lease) -> Void = { _ in }
    ) throws(ProgressError) {
        (self.name, self.store, self.whenRenewed) = (name, store, whenRenewed)
        guard try store.acquireLease(name, holder: holder, seconds: Self.lifetimeSeconds) else { return nil }
        Self.held.withLock { $0[holder] = self }
        scheduleRenewal()
    }

    /// False once it is released, or another holder has taken it after it expired.
    package var isHeld: Bool { !isOver.load(ordering: .acquiring) }

    /// If the store cannot be reached, the lease is left to expire.
    package func release() {
        Self.held.withLock { $0[holder] = nil }
        // A renewal that is in progress must not take it again afterwards.
        Self.queue.sync {
            isOver.store(true, ordering: .releasing)
            try? store.releaseLease(name, holder: holder)
        }
    }

    /// For a server that is stopping, so that another one need not wait for its leases to expire.
    package static func releaseAll() {
        for lease in held.withLock({ Array($0.values) }) { lease.release() }
    }

    /// Calls `poll` at the interval of leases, for as long as `owner` exists.
    package static func poll<Owner: AnyObject & Sendable>(for owner: Owner, _ poll: @escaping @Sendable (Owner) -> Void)
    {
        DispatchQueue.global().asyncAfter(deadline: .now() + .seconds(intervalSeconds)) { [weak owner] in
            guard let owner else { return }
            poll(owner)
            Self.poll(for: owner, poll)
        }
    }

    private func scheduleRenewal() {
        Self.queue.asyncAfter(deadline: .now() + .seconds(Self.intervalSeconds)) { [self] in
            guard isHeld else { return }
            if (try? store.acquireLease(name, holder: holder, seconds: Self.lifetimeSeconds)) == false {
                isOver.store(true, ordering: .releasing)
            }
            whenRenewed(self)
            scheduleRenewal()
        }
    }
}
