package import Classroom
import Dispatch
import LabEngine
import LabLibrary
import LabShell
package import Storage
import Synchronization

/// Delegates the replays that course progress needs, so that they run under time and memory limits.
package final class EditionChecks: Sendable {
    /// Computes `CourseRules.replaysInKnownEdition` in the library with these packs.
    package typealias Check = @Sendable (_ attempt: Int64, _ owner: Person, [ClassPacks]) async throws -> Bool

    private static let retrySeconds = 30

    private let check = Mutex<Check?>(nil)
    private let failedAttempts = BoundedCache<Int64, Bool>(lifetime: .seconds(retrySeconds))
    private let running = Mutex<[Int64: Answer]>([:])
    private let timeoutSeconds = Mutex<Double?>(nil)

    /// - Parameter timeoutSeconds: How long pages wait for a check. It continues after that, for a later request.
    package func delegate(timeoutSeconds: Double? = nil, to check: @escaping Check) {
        self.check.withLock { $0 = check }
        self.timeoutSeconds.withLock { $0 = timeoutSeconds }
    }

    /// A blocking replayer. Nil if the caller should replay itself: there is no delegate, or it is in a computation.
    func replayer(store: DataStore, packs: [ClassPacks]) -> CourseRules.Replayer? {
        guard StopRequest.current === StopRequest.process, let check = check.withLock({ $0 }) else { return nil }
        return { [self] summary in
            guard let owner = try? store.person(learner: summary.attempt.owner) else { return nil }
            return wait(for: check, summary.attempt.id, owner, packs)
        }
    }

    private final class Answer: Sendable {
        let value = Mutex<Bool?>(nil)
        let started: DispatchTime = .now()
        let work = DispatchGroup()
    }

    private func wait(for check: @escaping Check, _ attempt: Int64, _ owner: Person, _ packs: [ClassPacks]) -> Bool? {
        guard failedAttempts.value(for: attempt) == nil else { return nil }
        let answer: Answer = running.withLock { answers in
            if let answer = answers[attempt] { return answer }
            let answer = Answer()
            answers[attempt] = answer
            answer.work.enter()
            Task.detached { [self] in
                let result: Bool? = try? await check(attempt, owner, packs)
                if result == nil { failedAttempts.insert(true, for: attempt) }
                answer.value.withLock { $0 = result }
                running.withLock { $0[attempt] = nil }
                answer.work.leave()
            }
            return answer
        }
        let seconds: Double? = timeoutSeconds.withLock { $0 }
        _ = answer.work.wait(timeout: seconds.map { answer.started + $0 } ?? .distantFuture)
        return answer.value.withLock { $0 }
    }
}
