import Classroom
import Grading
import Hummingbird
import LabFormat
import LabHosting
import LabLibrary
import LabViews
import Storage

/// The dashboard and the projector's page. Both read stored statuses, and never replay an attempt.
struct DashboardRoutes: Sendable {
    let services: SiteServices
    let labs: LabProvider
    private let absentees = Absentees()

    func add(to router: SiteRouter) {
        router.get(ClassAddress.route, for: .tab(.live), skipping: .hiddenNames) { request, context in
            let joining = JoinInstructions(membership: try context.membership, url: context.absoluteURL("/join"))
            let address = DashboardAddress(joining.membership.labClass, request)
            let page = try await services.query(for: context.visitor.person.learner) { classes in
                try dashboard(at: address, joining, classes, now: WallTime.now())
            }
            return Response.page(page)
        }
        router.get("\(ClassAddress.route)/projector", for: .assistant, skipping: .hiddenNames) { _, context in
            let joining = JoinInstructions(membership: try context.membership, url: context.absoluteURL("/join"))
            let labClass = joining.membership.labClass
            let joined = try await services.query { try $0.learners(of: labClass.id).count }
            let live = LiveRegion(ClassAddress(labClass).path("projector"), labClass, now: WallTime.now())
            return Response.page(joining.projector(joined: joined, live: live))
        }
    }

    /// Each read takes the store's lock separately, so that inputs can be saved in between.
    private func dashboard(
        at requested: DashboardAddress, _ joining: JoinInstructions, _ classes: ClassStore, now: Int64
    ) throws -> String {
        let (membership, labClass) = (joining.membership, joining.membership.labClass)
        var address = requested
        let schedule = try classes.schedule(of: labClass)
        let saved = try SavedLabsNotice(self.labs, in: schedule, for: membership, classes)
        func page(_ title: String, _ content: (LiveRegion) -> Markup) -> String {
            let live = LiveRegion(address.path, labClass, now: now)
            return ClassFrame(membership: membership, tab: .live)
                .page(title, script: LiveRegion.script, live.markup("\(saved.markup)\(content(live))"))
        }
        let learners = try classes.learners(of: labClass.id)
        guard !schedule.labs.isEmpty else { return page("Live") { _ in Self.noLabs(membership) } }
        guard !learners.isEmpty else { return page("Live") { "\(joining.welcome())\(Self.footer($0))" } }
        let labs = try labs.including(schedule.packs.map { [$0] } ?? [])
        let chooser = LabChooser(
            catalogue: labs.catalogue(), schedule: schedule,
            activity: try classes.activity(in: labClass.id, now: now))
        guard let lab = chooser.lab(chosen: address.lab) else { return page("Live") { _ in Self.noLabs(membership) } }
        // Once a lab has been opened, updates stay with the lab that is shown.
        if chooser.busiest != nil { address.lab = lab.id }
        let people = ClassPeople(
            learners, notJoined: try absentees.names(in: labClass.id, learners: learners, classes),
            hidesNames: address.hidesNames)
        let requests = try classes.openHelpRequests(in: labClass.id)
        let work = try StoredWork(of: labClass.id, in: classes, lab: lab.id)
        let scope = AttemptScope(classID: labClass.id, isExam: schedule.assignments[lab.id]?.isExam == true)
        let grader: ClassGrader = try labs.grader(for: schedule)
        let secondsLeft = schedule.secondsLeft(inExamWith: lab.id, now: now)
        let board = LabBoard(
            lab, people: people, attempts: work.attempts.filter { scope.includes($0.origin) || $0.isAccepted },
            grades: try grader.grades(for: work, in: schedule, now: now), requests: requests,
            secondsLeft: secondsLeft, now: now
        ) { try? labs.courseRules.playedLab($0) }
        let help = HelpQueue(
            requests: requests.map(board.renumbered), people: people, chooser: chooser, shownLab: lab.id,
            address: address)
        let dashboard = DashboardPage(
            membership: membership, address: address, board: board, chooser: chooser, help: help, schedule: schedule,
            now: now, secondsLeft: secondsLeft,
            regrades: try RegradeNotice(work.attempts, in: schedule, grader: grader, for: membership))
        return page(dashboard.title, dashboard.markup)
    }

    private static func footer(_ live: LiveRegion) -> Markup { "<p class=\"welcome-footer\">\(live.controls)</p>" }

    private static func noLabs(_ membership: Membership) -> Markup {
        let path = ClassAddress(membership.labClass).path("labs")
        let remedy: Markup =
            membership.role >= .instructor
            ? "<a class=\"button main\" href=\"\(url: path)\">Choose labs</a>" : "An instructor can choose them."
        return """
            <section class="card welcome" id="no-labs">
              <h1>This class has no labs yet</h1>
              <p>Only the labs that are assigned appear here and in the grades.</p>
              <p>\(remedy)</p>
            </section>
            """
    }
}
