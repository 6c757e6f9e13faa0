import Classroom
import Grading
import LabHosting
import LabServer
import LabViews

/// Grades before and after a change. Those that are lowered come first.
struct GradeChangeTable {
    let differences: [GradeDifference]
    /// Nil to leave out the column of labs.
    var catalogue: Catalogue?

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
            <th scope="col">Learner</th>\(if: catalogue != nil, "<th scope=\"col\">Lab</th>")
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
        let lab: Markup? = catalogue.map { "<td>\($0.title(ofLab: change.lab))</td>" }
        return """
            <tr><th scope="row"><bdi>\(difference.name)</bdi></th>\(lab)
              <td class="number time">\(change.old)</td>
              <td class="number"><span class="tag \(style)">\(change.new)</span></td></tr>
            """
    }
}
