import Classroom
import Dispatch
import Foundation
import Storage
import Synchronization

/// Runs the jobs of `PassbackJobs` in the background, each on its own thread, so that a slow platform delays nothing
/// else.
///
/// Leases keep several servers from doing the same job. No grade depends on them.
package final class PassbackService: Sendable {
    private struct State {
        var running: Set<PassbackJobs.Job> = []
        /// Until then, errors are not logged: a server without platforms reports those of its store elsewhere.
        var hasHadJob = false
        /// The last error of each job, so that it is logged once. The key nil is the scheduler.
        var errors: [PassbackJobs.Job?: String] = [:]
    }

    private static let leaseSeconds = 15
    /// In polls, which are a second apart.
    private static let renewalInterval = 5
    /// A request that takes longer during shutdown is abandoned, and repeated later.
    private static let stopSeconds = 2
    /// Grading parses labs, which needs as much stack as the main thread has.
    private static let stackBytes = 8 << 20

    private let passback: PassbackJobs
    private let holder: String = Token.random()
    private let state = Mutex(State())
    private let threads = DispatchGroup()
    private let stopSignal = DispatchSemaphore(value: 0)

    private var store: ProgressStore { passback.classes.progress }

    package init(_ passback: PassbackJobs) {
        self.passback = passback
    }

    package func start() {
        startThread { [self] in
            var polls = 0
            repeat {
                polls += 1
                logErrors(of: nil) { try poll(renewsLeases: polls.isMultiple(of: Self.renewalInterval)) }
            } while stopSignal.wait(timeout: .now() + .seconds(1)) == .timedOut
        }
    }

    package func stop() {
        passback.isStopping.store(true, ordering: .relaxed)
        stopSignal.signal()
        _ = threads.wait(timeout: .now() + .seconds(Self.stopSeconds))
    }

    private func poll(renewsLeases: Bool) throws {
        let running: Set<PassbackJobs.Job> = state.withLock { $0.running }
        for job in running where renewsLeases { _ = try acquireLease(for: job) }
        for job in try passback.dueJobs() where !running.contains(job) {
            guard !passback.shouldStop, try acquireLease(for: job) else { continue }
            state.withLock { state in
                state.running.insert(job)
                state.hasHadJob = true
            }
            startThread { [self] in
                logErrors(of: job) { try passback.run(job) }
                try? store.releaseLease(job.lease, holder: holder)
                state.withLock { _ = $0.running.remove(job) }
            }
        }
    }

    private func acquireLease(for job: PassbackJobs.Job) throws -> Bool {
        try store.acquireLease(job.lease, holder: holder, seconds: Self.leaseSeconds)
    }

    private func logErrors(of job: PassbackJobs.Job?, in body: () throws -> Void) {
        var problem: String?
        do {
            try body()
        } catch {
            problem = "\(error)"
        }
        let previous: String? = state.withLock { state in
            defer { state.errors[job] = problem }
            return state.hasHadJob ? state.errors[job] : problem
        }
        guard let problem, problem != previous else { return }
        passback.log("A background job for LTI platforms failed.", ["job": job?.lease ?? "poll", "reason": problem])
    }

    private func startThread(_ body: @escaping @Sendable () -> Void) {
        threads.enter()
        let thread = Thread { [threads] in
            body()
            threads.leave()
        }
        thread.stackSize = Self.stackBytes
        thread.start()
    }
}

extension PassbackJobs.Job {
    fileprivate var lease: String {
        switch self {
        case .regrade: "regrade"
        case .sendScores(let platform): "scores \(platform)"
        case .fetchLists(let platform): "lists \(platform)"
        }
    }
}
