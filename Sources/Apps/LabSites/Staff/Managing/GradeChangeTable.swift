import Classroom
import Grading
import LabServer
import LabViews

/// Grades before and after a change. Those that are lowered come first.
struct GradeChangeTable {
    let differences: [GradeDifference]
    /// The title of a lab or an exam; nil to leave out that column.
    var title: ((String) -> String)?

    static let maxRows = 500

    private func all(_ direction: GradeDifference.Direction) -> [GradeDifference] {
        differences.filter { $0.direction == direction }
    }

    var summary: String {
        let rescaled: Int = all(.rescaled).count
        return "Raised: \(all(.raised).count). Lowered: \(all(.lowered).count)."
            + (rescaled == 0 ? "" : " Scaled to a new maximum: \(rescaled).")
    }

    var markup: Markup {
        let head: Markup = """
            <th scope="col">Learner</th>\(if: title != nil, "<th scope=\"col\">Lab</th>")
            <th scope="col" class="number">Before</th><th scope="col" class="number">After</th>
            """
        let rows: [Markup] = GradeDifference.Direction.allCases.flatMap(all).prefix(Self.maxRows).map(row)
        return """
            \(Markup.sheet("Grades that change", head: head, rows: rows))
            \(if: rows.count < differences.count, "<p class=\"dim\">The first \(rows.count) are shown.</p>")
            """
    }

    private func row(_ difference: GradeDifference) -> Markup {
        let style: String = difference.direction == .lowered ? "bad" : difference.direction == .raised ? "good" : ""
        let change: GradeChange = difference.change
        let lab: Markup? = title.map { "<td>\($0(change.lab))</td>" }
        return """
            <tr><th scope="row"><bdi>\(difference.name)</bdi></th>\(lab)
              <td class="number time">\(change.old)</td>
              <td class="number"><span class="tag \(style)">\(change.new)</span></td></tr>
            """
    }
}
