package import Classroom
package import Storage

/// The background jobs that work through queued replays, one for each class.
package struct ClassReplayer: Sendable {
    private let classes: ClassStore
    private let grader: Grader

    package init(classes: ClassStore, grader: Grader) {
        self.classes = classes
        self.grader = grader
    }

    package func dueJobs() throws -> [Job] { try classes.classesWithPendingReplays().map(job) }

    /// It reads the queue once, so restart it after queueing more.
    package func job(for classID: ClassID) -> Job {
        Job("replays \(classID)") { lease in
            try QueuedReplays(of: classID, in: classes)?.run(with: grader) { lease.isCancelled }
        }
    }
}
