package import Classroom
package import Grading
import LabFormat
package import LabViews
import Wording

/// Tells the staff which labs have changed since their learners worked on them.
package struct RegradeNotice {
    package let markup: [Markup]

    package init(_ attempts: [MemberAttempt], in schedule: Schedule, grader: ClassGrader, for membership: Membership)
        throws
    {
        markup = try grader.outdatedAttempts(among: attempts, in: schedule).sorted { $0.key < $1.key }.map {
            id, count in
            let title: String = grader.lab(id).map { $0.withoutValues($0.title) } ?? id
            let link: Markup = "<a href=\"\(url: ClassAddress(schedule.labClass).regrade(of: id))\">Regrade</a>"
            return """
                <p class="notice">\u{201C}\(title)\u{201D} has changed. \(counted(count, "attempt is", plural: "attempts are"))
                still graded by an earlier edition. \(if: membership.canGrade, link)</p>
                """
        }
    }
}
