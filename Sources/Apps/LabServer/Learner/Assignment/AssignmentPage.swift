import Classroom
import Grading
import LabFormat
import LabMarkup
package import LabViews
import Wording

/// What a learner sees before a limited assignment starts, while it is closed, and on request.
struct AssignmentPage {
    let lab: Lab
    let address: LabAddress
    let visitor: Visitor
    let enrolment: Enrolment
    let grade: LabGrade?
    let now: Int64

    var html: String {
        let title: String = lab.withoutValues(lab.title)
        let rules: Markup? = RuleSummary(visitor.access, of: lab)?.markup(timeZone: enrolment.timeZone)
        let breakdown: Markup? = grade.map { GradeBreakdown(grade: $0, dates: enrolment.dates).markup }
        return SiteFrame.page(
            title, visitor: visitor, banner: visitor.learnerView?.banner,
            """
            <section class="feature card result assignment">
              <div>
                <p class="kicker">\(enrolment.assignment.preset.title) \u{B7} <bdi>\(enrolment.className)</bdi></p>
                <h1\(Markup.language(lab.language))>\(title)</h1>
                \(action)
              </div>
            </section>
            <div class="panels">\(SiteFrame.panel("Rules", rules ?? ""))\(SiteFrame.panel("Your grade", breakdown ?? ""))</div>
            """)
    }

    private var action: Markup {
        let back: Markup = "<a class=\"button\" href=\"\(url: "/")\">All labs</a>"
        if let reason = visitor.access.closedReason(now: now) {
            return "<p class=\"lead\" role=\"alert\">\(reason.text)</p><p class=\"buttons\">\(back)</p>"
        }
        let modes: [Mode] = visitor.access.modes(of: lab, now: now).filter(\.counts)
        let target: LabAddress = modes.contains(address.mode) ? address : address.with(mode: modes.first ?? .lab)
        guard enrolment.needsStart(in: target.mode) else {
            return
                "<p class=\"buttons\"><a class=\"button main\" href=\"\(url: target.path())\">Open the lab</a>\(back)</p>"
        }
        return """
            <p class="lead">\(warning)</p>
            <form class="buttons" method="post" action="\(url: target.path())">
              \(Markup.submit(LabAction.Kind.start, "Start", style: "main"))\(back)
            </form>
            """
    }

    private var warning: String {
        let closes = enrolment.assignment.latePercent > 0 ? enrolment.cutoffs.closes : enrolment.cutoffs.due
        return now > closes ?? .max
            ? "This assignment has closed, so new work earns no points." : "Starting uses one of your attempts."
    }
}

extension Assignment.Preset {
    package var title: String { capitalised(rawValue) }
}

extension RuleSummary {
    package func markup(timeZone: String) -> Markup {
        let items: [Markup] = rows.map { "<div><dt>\($0.term)</dt><dd>\($0.text)</dd></div>" }
        return "<dl class=\"rules\">\(items)</dl><p class=\"dim\">Times are in \(timeZone).</p>"
    }
}
