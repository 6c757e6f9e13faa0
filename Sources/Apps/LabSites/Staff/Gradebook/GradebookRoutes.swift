import Classroom
import Grading
import Hummingbird
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage

/// The gradebook and its verification. It also adds the routes for uploads and for downloading grades.
struct GradebookRoutes: Sendable {
    private let services: SiteServices
    private let labs: LabProvider
    private let grader: Grader
    private let replayer: ClassReplayer
    private let jobs: JobRunner

    init(services: SiteServices, labs: LabProvider, grader: Grader, jobs: JobRunner) {
        (self.services, self.labs, self.grader, self.jobs) = (services, labs, grader, jobs)
        replayer = ClassReplayer(classes: ClassStore(labs.store), grader: grader)
    }

    func add(to router: SiteRouter) {
        router.get("\(ClassAddress.route)/gradebook", for: .tab(.gradebook)) { _, context in
            try await gradebook(context.membership)
        }
        router.get("\(ClassAddress.route)/verify", for: .assistant) { _, context in
            try await verification(context.membership)
        }
        router.post("\(ClassAddress.route)/verify", for: .instructor) { _, context in
            try await verify(context.membership.labClass)
        }
        router.get("\(ClassAddress.route)/verify/progress", for: .assistant) { _, context in
            try await progress(context.membership.labClass, of: .all)
        }
        router.get("\(ClassAddress.route)/uploads/progress", for: .assistant) { _, context in
            try await progress(context.membership.labClass, of: .uploads)
        }
        UploadRoutes(services: services, labs: labs, grader: grader, replayer: replayer, jobs: jobs).add(to: router)
        ExportRoutes(services: services, labs: labs).add(to: router)
        jobs.poll(for: "replays", due: replayer.dueJobs)
    }

    private func gradebook(_ membership: Membership) async throws -> Response {
        let html: String = try await services.query(for: membership.queue) { classes in
            let labClass = membership.labClass
            let grader: ClassGrader = try labs.grader(of: labClass)
            let grades: ClassGrades = try grader.grades(of: labClass)
            return GradebookPage(
                membership: membership, grades: grades,
                progress: try classes.replayProgress(in: labClass.id), passback: try PassbackLink(membership, classes),
                regrades: try RegradeNotice(grades.attempts, in: grades.schedule, grader: grader, for: membership),
                courseOrder: try labs.includingPacks(of: labClass).catalogue().ordered(Set(grades.labs.map(\.id)))
            ).html
        }
        return .page(html)
    }

    private func verification(_ membership: Membership) async throws -> Response {
        let html: String = try await services.query(for: membership.queue) { classes in
            let labClass = membership.labClass
            let progress = try classes.replayProgress(in: labClass.id)
            let items = progress.isRunning ? [] : try ReplayItem.all(of: labClass, in: classes)
            let catalogue = try labs.includingPacks(of: labClass).catalogue()
            return VerifyPage(
                membership: membership, progress: progress, items: items, checks: try classes.checks(in: labClass.id),
                copying: try CopyingList(items, of: labClass, in: classes, catalogue: catalogue), catalogue: catalogue
            ).html
        }
        return .page(html)
    }

    private func verify(_ labClass: LabClass) async throws -> Response {
        try await services.query { classes in
            let attempts: [Int64] = try ReplayItem.all(of: labClass, in: classes).compactMap { item in
                if case .attempt(let stored, _) = item { stored.attempt.id } else { nil }
            }
            try classes.queueVerification(of: attempts, in: labClass.id, clock: WallTime.now())
        }
        jobs.submit(replayer.job(for: labClass.id), restarting: true)
        return .seeOther(ClassAddress(labClass).path("verify"))
    }

    private func progress(_ labClass: LabClass, of scope: ReplayMeter.Scope) async throws -> Response {
        let progress = try await services.query { try $0.replayProgress(in: labClass.id) }
        return .page(ReplayMeter(progress, of: scope, in: labClass)?.meter.source ?? "")
    }
}
