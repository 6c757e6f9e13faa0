import Classroom
import Dispatch
import Foundation
import LTI
import Synchronization

extension PassbackJobs {
    /// The maximum number of concurrent requests to one platform.
    static let parallelRequests = 4
    static let batchSize = 64

    /// What the threads of a batch share.
    private final class Batch: Sendable {
        struct State {
            var remaining: ArraySlice<QueuedScore>
            var hasAnswer = false
            var serverErrors = 0
            var outage: ServiceError?
            var storeError: (any Error)?
        }

        let state: Mutex<State>

        init(_ scores: [QueuedScore]) { state = Mutex(State(remaining: scores[...])) }

        func next() -> QueuedScore? {
            state.withLock { $0.outage == nil && $0.storeError == nil ? $0.remaining.popFirst() : nil }
        }
    }

    /// Sends until nothing is due, or the platform is unavailable.
    func sendScores(to platform: Int64, until shouldStop: @escaping StopCondition) throws {
        try client(for: platform)?.forgetWithheldScopes()
        while !shouldStop(), let client = try client(for: platform) {
            let start: Int64 = try now()
            let scores: [QueuedScore] = try classes.dueScores(for: platform, now: start, limit: Self.batchSize)
            guard !scores.isEmpty else { return }
            let (batch, delivery, threads) = (Batch(scores), ScoreDelivery(client), DispatchGroup())
            for _ in 1..<min(scores.count, Self.parallelRequests) {
                threads.enter()
                Thread.detachNewThread { [self] in
                    work(on: batch, with: delivery, until: shouldStop)
                    threads.leave()
                }
            }
            work(on: batch, with: delivery, until: shouldStop)
            threads.wait()
            for classID in Set(scores.map(\.classID)) { try classes.trimScoreLog(of: classID) }
            let result: Batch.State = batch.state.withLock { $0 }
            if let error = result.storeError { throw error }
            if result.hasAnswer { try classes.endOutage(of: platform, now: start) }
            if let outage = result.outage { return try recordOutage(of: platform, outage) }
        }
    }

    private func work(on batch: Batch, with delivery: ScoreDelivery, until shouldStop: StopCondition) {
        while !shouldStop(), let score = batch.next() {
            do {
                let outcome: ScoreOutcome = try deliver(score, in: batch, with: delivery)
                try classes.record(outcome, of: score, now: now())
            } catch {
                batch.state.withLock { $0.storeError = error }
            }
        }
    }

    private func deliver(_ score: QueuedScore, in batch: Batch, with delivery: ScoreDelivery) throws -> ScoreOutcome {
        do {
            let outcome: ScoreOutcome = try delivery.send(score)
            batch.state.withLock { $0.hasAnswer = true }
            return outcome
        } catch let error as ServiceError {
            batch.state.withLock { state in
                // A server error for one learner must not hold up the others, but many mean that the platform is down.
                if error.kind == .failed { state.serverErrors += 1 }
                let isDown: Bool = !state.hasAnswer && state.serverErrors >= 2 * Self.parallelRequests
                if error.kind != .failed || isDown { state.outage = state.outage ?? error }
            }
            return .failed(error.description)
        }
    }
}
