package import Classroom
import Foundation
import Storage
import Synchronization

/// Works through the queued replays of classes in the background, on one thread for each class that has any.
///
/// Of several servers, only the one with the class's lease works on them.
package final class ClassReplayer: Sendable {
    private let classes: ClassStore
    private let grader: Grader
    private let report: @Sendable (any Error) -> Void
    /// For each class that has a thread: whether more was queued after it read the queue.
    private let threads = Mutex<[Int64: Bool]>([:])

    /// As much as a main thread has, which `Grader.inProcess` needs.
    private static let stackBytes = 8 << 20

    /// - Parameter report: Gets storage errors. The replays stay queued, and are tried again.
    package init(classes: ClassStore, grader: Grader, report: @escaping @Sendable (any Error) -> Void) {
        (self.classes, self.grader, self.report) = (classes, grader, report)
    }

    /// Starts resuming replays left unfinished by a restart, a storage error or another server.
    package func start() {
        resumeAll()
        Lease.poll(for: self) { $0.resumeAll() }
    }

    private func resumeAll() {
        for classID in (try? classes.classesWithPendingReplays()) ?? [] { resume(classID) }
    }

    /// Starts a thread for the class unless it has one. With `rereading`, that one starts over with the queue as it is now.
    package func resume(_ classID: Int64, rereading: Bool = false) {
        let isNew = threads.withLock { threads in
            let known = threads[classID]
            threads[classID] = known != false || rereading
            return known == nil
        }
        guard isNew else { return }
        let thread = Thread { [self] in work(on: classID) }
        thread.stackSize = Self.stackBytes
        thread.start()
    }

    private func work(on classID: Int64) {
        while claimQueuedWork(classID) {
            do {
                guard let lease = try Lease("replays \(classID)", in: classes.progress) else { continue }
                defer { lease.release() }
                try QueuedReplays(of: classID, in: classes)?.run(with: grader) {
                    !lease.isHeld || threads.withLock { $0[classID] == true }
                }
            } catch {
                report(error)
            }
        }
    }

    /// False if there is nothing new, and the thread must end.
    private func claimQueuedWork(_ classID: Int64) -> Bool {
        threads.withLock { threads in
            let hasMore = threads[classID] == true
            threads[classID] = hasMore ? false : nil
            return hasMore
        }
    }
}
