import Classroom
import Grading
import LabFormat
import LabHosting
import LabLibrary
import LabServer
import Logging
import Storage

extension LabSite {
    /// Stores what an earlier release did not: the labs of a class that had all, which editions are the server's
    /// own, and the classes' maximum points.
    /// Call it before the first request, because work in a newer edition of a lab could change the maximums.
    package func backfill() throws {
        // This publishes newly added labs, and saves the first learner from waiting for the catalogue.
        let catalogue = labs.catalogue()
        for lab in labs.savedLabs(where: { _ in true }) {
            Logger.server.warning(
                "A lab's file differs from the version that learners have. An instructor can load it on the dashboard.",
                metadata: ["lab": "\(lab.id)"])
        }
        let classes = ClassStore(labs.store)
        for classID in try classes.classesWithAllLabs() {
            // A lab whose file has errors at the moment is kept too.
            let puzzles = Set(catalogue.puzzles.map(\.id))
            try classes.assignImplicitly(labs.library.ids().filter { !puzzles.contains($0) }, to: classID)
        }
        // It is repeated in the background, so a full disk need not stop the server.
        try? editionAudit.run()
        for labClass in try classes.classesWithoutMaximums() {
            _ = try labs.grader(of: labClass).grades(of: labClass)
        }
    }

    /// Starts deleting expired rows and, for classes, sending grades and checking the store. Pack checks and replays
    /// start with their routes.
    package func startJobs() {
        let store = labs.store
        jobs.poll(for: "expired rows", after: 60, every: 600) {
            [
                Job("scratch expiry") { _ in
                    try store.deleteExpiredScratch(clock: WallTime.now())
                    try UploadedSample(in: store).deleteIfExpired()
                }
            ]
        }
        guard access != .owner else { return }
        if case .postgres = store.location { jobs.poll(for: "server link") { [DataStore.serverLinkJob] } }
        jobs.poll(for: "passback", every: 1, due: passback.dueJobs)
        jobs.poll(for: "unrun editors", every: 3, due: UnrunEditorJob(host: host, workers: workers).due)
        jobs.poll(for: "editions", after: 300, every: 300) { [editionAudit] in
            [Job("edition audit") { _ in try editionAudit.run() }]
        }
        // The log must show a fault even if nothing polls the health checks.
        jobs.poll(for: "health", after: 30, every: 30) { [monitor] in
            Task { await monitor.store.fault() }
            return []
        }
    }

    private var passback: PassbackJobs {
        let source = PassbackJobs.Labs(
            grader: labs.grader(of:),
            ids: { [labs] labClass in
                let exams = try ClassStore(labs.store).schedule(of: labClass).exams.keys
                return Set(try labs.includingPacks(of: labClass).catalogue().labs.keys).union(exams)
            })
        return PassbackJobs(classes: ClassStore(labs.store), labs: source) { message, details in
            Logger.server.warning("\(message)", metadata: details.mapValues { .string($0) })
        }
    }
}
