package import Classroom
package import Grading
import LabFormat
package import LabViews
import Wording

/// Tells the staff which labs have changed since their learners worked on them.
package struct RegradeNotice {
    package let markup: Markup

    package init(_ attempts: [MemberAttempt], in schedule: Schedule, grader: ClassGrader, for membership: Membership)
        throws
    {
        let outdated = try grader.outdatedAttempts(among: attempts, in: schedule).sorted { $0.key < $1.key }
        let texts = outdated.map { id, count -> Markup in
            let title: String = grader.lab(id).map { $0.withoutValues($0.title) } ?? id
            let link: Markup = "<a href=\"\(url: ClassAddress(schedule.labClass).regrade(of: id))\">Regrade</a>"
            return """
                \u{201C}\(title)\u{201D} has changed. \(counted(count, "attempt is", plural: "attempts are"))
                still graded by an earlier edition. \(if: membership.canGrade, link)
                """
        }
        markup = .notices(
            texts, summary: "\(texts.count) labs have changed. Their grades stay unless you regrade them.")
    }
}

extension Markup {
    /// One notice for all `texts`. Several are folded below `summary`.
    package static func notices(_ texts: [Markup], summary: String) -> Markup {
        guard texts.count > 1 else { return texts.first.map { "<p class=\"notice\">\($0)</p>" } ?? "" }
        let items: [Markup] = texts.map { "<li>\($0)</li>" }
        return "<details class=\"notice\"><summary>\(summary)</summary><ul>\(items)</ul></details>"
    }
}
