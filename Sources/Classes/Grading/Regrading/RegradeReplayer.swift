package import Classroom
import LabEngine
package import LabLibrary
package import Storage
import Synchronization
import SystemIO

/// The background jobs that replay attempts for the preview of a regrade. They change no attempt.
package struct RegradeReplayer: Sendable {
    private let classes: ClassStore
    private let grader: Grader
    private let library: LabSearchPath

    /// - Parameter library: The server's labs, for a grader that has no workers.
    package init(classes: ClassStore, grader: Grader, library: LabSearchPath) {
        (self.classes, self.grader, self.library) = (classes, grader, library)
    }

    package func dueJobs() throws -> [Job] { try classes.pendingRegrades().map { job(for: $0.lab, in: $0.classID) } }

    package func job(for lab: String, in classID: ClassID) -> Job {
        Job("regrade \(classID) \(lab)", pausesAfterCrashes: true) { lease in
            try run(lab, in: classID) { lease.isCancelled }
        }
    }

    /// Stores each result immediately. After an error, or once `shouldStop` is true, the rest stays queued.
    package func run(_ lab: String, in classID: ClassID, shouldStop: @Sendable () -> Bool = { false }) throws {
        let pending: [RegradeEntry] = try classes.regradeEntries(of: lab, in: classID).filter { $0.state == .pending }
        let attempts = Dictionary(
            uniqueKeysWithValues: try classes.attempts(in: classID, lab: lab).map { ($0.attempt.id, $0.attempt) })
        let failure = Mutex<(any Error)?>(nil)
        _ = grader.map(pending, workers: try workers(for: classID)) { entry, replay -> Void in
            guard !shouldStop(), failure.withLock({ $0 == nil }) else { return }
            do {
                let reply: RegradeWorker.Reply? = attempts[entry.attempt].map {
                    replay(.init(attempt: $0.id, owner: $0.owner, lab: lab, logic: entry.logic))
                }
                if let reason = reply?.storeFailure { throw PlainError(reason) }
                try classes.setRegrade(
                    ofAttempt: entry.attempt, logic: entry.logic, in: classID, to: .replayed, problem: reply?.problem,
                    journal: reply?.journal, fullJournal: reply?.fullJournal)
            } catch {
                failure.withLock { $0 = error }
            }
        }
        if let error = failure.withLock({ $0 }) { throw error }
    }

    private typealias Worker = (RegradeWorker.Request) -> RegradeWorker.Reply

    private func workers(for classID: ClassID) throws -> @Sendable () -> Worker {
        if case .workers(let command) = grader.includingPacks(of: classID, in: classes) {
            return { WorkerClient(command.with(role: .regrade)).regrade }
        }
        let editions = GradingEditions(library: try classes.library(library, withPacksOf: classID))
        return { { $0.reply(in: editions, classes.progress) } }
    }
}
