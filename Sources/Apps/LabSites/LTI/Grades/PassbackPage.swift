import Classroom
import LTI
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// What has been sent to a class's platform, what has not and why, and the state of the roster.
struct PassbackPage {
    static let logPageSize = 50

    let membership: Membership
    let platform: String
    let isOpenEdX: Bool
    let catalogue: Catalogue
    let report: PassbackReport
    let members: [Member]
    let names: [PersonID: String]
    /// The labs that have been chosen for the class, or that somebody has opened.
    let labs: Set<String>
    let schedule: Schedule
    /// Has one entry more than `logPageSize` if there are older entries.
    let log: [ScoreLogEntry]
    let isFirstLogPage: Bool

    var address: ClassAddress { ClassAddress(membership.labClass) }
    var dates: ClassDate { ClassDate(timeZone: membership.labClass.timeZone) }

    init(
        _ membership: Membership, platform: RegisteredPlatform, catalogue: Catalogue, _ classes: ClassStore,
        before: Int64?
    ) throws {
        let id: ClassID = membership.labClass.id
        (self.membership, self.platform, self.catalogue) = (membership, platform.platform.name, catalogue)
        isOpenEdX = platform.platform.isOpenEdX
        report = try classes.passbackReport(of: id)
        members = try classes.members(of: id)
        names = members.labels
        schedule = try classes.schedule(of: membership.labClass)
        let used = try classes.activity(in: id, now: 0).keys.filter(schedule.contains)
        labs = Set(schedule.chosenLabs.union(used).map(schedule.column(of:)))
        log = try classes.scoreLog(of: id, before: before, limit: Self.logPageSize + 1)
        isFirstLogPage = before == nil
    }

    func html(notice: Notice?) -> String {
        let title = "Grades in \(platform)"
        return ClassFrame(membership: membership, tab: .gradebook).page(
            title, notice: notice,
            """
            \(address.backLink())
            <div class="page-head"><h1>\(title)</h1>\(form(.submit(PassbackRoutes.Action.send, "Send again", style: "main")))</div>
            <p class="lede">Each grade is sent when it changes in the gradebook. A grade that was entered on the platform is kept.</p>
            \(warnings)
            <ul class="tallies" role="list">
              \(Markup.tally(report.count(.sent), "sent", style: "done"))
              \(Markup.tally(report.count(.waiting), "waiting"))
              \(Markup.tally(report.count(.refused), "refused", style: "error"))
              \(Markup.tally(report.count(.kept), "different on the platform"))
            </ul>
            \(if: !report.unsent.isEmpty, unsentTable)
            <div class="columns">\(columnTable)\(roster)</div>
            \(logTable)
            """)
    }

    func form(_ content: Markup) -> Markup {
        "<form class=\"buttons\" method=\"post\" action=\"\(url: address.path(PassbackRoutes.part))\">\(content)</form>"
    }

    private var warnings: [Markup] {
        var warnings: [Markup] = []
        if membership.labClass.ended != nil {
            warnings.append(
                """
                <p class="notice">The class has ended, so no grades are sent. If a grade changed just before that,
                \(platform) may still have the old one. Reopen the class to send it.</p>
                """)
        }
        if let outage = report.outage {
            warnings.append(
                """
                <p class="notice bad">\(platform) has not been available since \(dates.text(outage.since)). \(outage.problem)
                  No grade is lost: ShardLab keeps trying.</p>
                """)
        }
        if !report.scopes.contains(.scores) {
            warnings.append("<p class=\"notice bad\">\(ServiceError.withheld(.scores).description)</p>")
        } else if !report.scopes.contains(.results) {
            warnings.append(
                """
                <p class="notice">\(ServiceError.withheld(.results).description) Until then, a new score can replace a grade
                  that was entered on the platform.</p>
                """)
        }
        if isOpenEdX {
            warnings.append(
                """
                <p class="notice">Keep <b>Accept grades after due date</b> on in each component. Otherwise Open edX drops
                  later scores without saying so, and they appear here as sent.</p>
                """)
        }
        return warnings
    }

    private var roster: Markup {
        guard let list = report.lists[.roster] else {
            return .box(
                "Roster", id: "platform-roster",
                """
                <p class="dim">The platform does not share its roster, so people appear when they first open a lab. Its
                  administrator can enable the Names and Role Provisioning Services.</p>\(withoutGrades)
                """)
        }
        let state: Markup? = list.fetched.map {
            "<p>\(counted(list.length ?? 0, "member"))<br><small class=\"dim\">updated \(dates.text($0))</small></p>"
        }
        let problem: Markup? = list.problem.map { "<p class=\"error\">The last update failed. \($0)</p>" }
        return .box(
            "Roster", id: "platform-roster",
            """
            \(state)\(list.isPending ? "<p class=\"dim\">An update is in progress.</p>" : problem)\(withoutGrades)
            \(form(.submit(PassbackRoutes.Action.roster, "Update roster")))
            """)
    }

    /// The learners for whom nothing is sent.
    private var withoutGrades: [Markup] {
        let learners: [Person] = members.filter { $0.role == .learner }.labelledPeople
        let groups: [(String, [Person])] = [
            ("Left the course", learners.filter { report.left.contains($0.id) }),
            ("Did not join through the platform", learners.filter { !report.linked.contains($0.id) }),
        ]
        return groups.filter { !$0.1.isEmpty }.map { title, people in
            let items: [Markup] = people.map { "<li><a href=\"\(url: address.person($0.id))\">\($0.name)</a></li>" }
            return """
                <details><summary>\(title): \(people.count)</summary>
                  <p class="dim">Their work stays here, and their grades are not sent.</p><ul>\(items)</ul></details>
                """
        }
    }
}
