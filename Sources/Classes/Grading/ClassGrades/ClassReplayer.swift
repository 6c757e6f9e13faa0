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

    /// The job reads the queue only once, so restart it after queueing more replays.
    package func job(for classID: ClassID) -> Job {
        Job("replays \(classID)", pausesAfterCrashes: true) { lease in
            try run(classID) { lease.isCancelled }
        }
    }

    package func run(_ classID: ClassID, shouldStop: @Sendable () -> Bool = { false }) throws {
        try QueuedReplays(of: classID, in: classes)?.run(with: grader, shouldStop: shouldStop)
    }
}
