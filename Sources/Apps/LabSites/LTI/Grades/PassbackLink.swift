import Classroom
import LTI
import LabServer
import LabViews
import Wording

/// Links from the gradebook to the page about the class's platform.
struct PassbackLink {
    private let path: String
    private let platform: String
    private let unsent: Int

    /// Nil if the class has no platform, or the visitor may not open the page.
    init?(_ membership: Membership, _ classes: ClassStore) throws {
        guard membership.canGrade, let registered = try classes.platform(of: membership.labClass.id) else { return nil }
        let report: PassbackReport = try classes.passbackReport(of: membership.labClass.id)
        (path, platform) = (ClassAddress(membership.labClass).path(PassbackRoutes.part), registered.platform.name)
        unsent = report.count(.refused) + report.count(.kept) + (report.outage == nil ? 0 : report.count(.waiting))
    }

    var button: Markup { "<a class=\"button\" href=\"\(url: path)\">Grades in \(platform)</a>" }

    var warning: Markup? {
        guard unsent > 0 else { return nil }
        let grades: String = counted(unsent, "grade has", plural: "grades have")
        return "<p class=\"notice\">\(grades) not reached \(platform). <a href=\"\(url: path)\">See why</a></p>"
    }
}
