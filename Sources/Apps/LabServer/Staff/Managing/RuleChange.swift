import Classroom
import Grading
import Hummingbird
import LabHosting
import LabViews
import Storage
import Wording

/// A change of a class's rules. If it alters grades, a page lists them and asks before it is saved.
struct RuleChange {
    private let request: ClassRequest
    private let old: Schedule
    var schedule: Schedule

    /// The pages' forms have this field. Programs that send a form without it get no preview.
    static let previewField: Markup = .hidden("preview", "1")
    private static let maxRows = 500

    init(_ request: ClassRequest) throws {
        self.request = request
        old = try request.classes.schedule(of: request.labClass)
        schedule = old
    }

    /// Returns the preview instead, if it has to be confirmed first.
    ///
    /// - Parameters:
    ///   - reason: For the history of the grades that change.
    ///   - path: Where the form was sent.
    func save(reason: String, from path: String, on tab: ClassFrame.Tab) throws -> Response? {
        let grader: ClassGrader = try request.grader
        if request.fields["preview"] != nil, !request.fields.isConfirmed, schedule != old,
            case let differences = try grader.preview(schedule, replacing: old, now: request.now), !differences.isEmpty
        {
            var question = Confirmation(
                title: "This changes \(counted(differences.count, "grade"))", details: details(differences),
                button: "Save", action: path, fields: request.fields.pairs)
            question.isDangerous = differences.contains { $0.direction == .lowered }
            return request.frame(tab).ask(question)
        }
        try grader.save(schedule, replacing: old, by: request.visitor.id, reason: reason, now: request.now)
        return nil
    }

    /// Those that are lowered come first.
    private func details(_ differences: [GradeDifference]) -> Markup {
        let groups: [[GradeDifference]] = GradeDifference.Direction.allCases.map { direction in
            differences.filter { $0.direction == direction }
        }

        let rescaled: String = groups[2].isEmpty ? "" : " Scaled to a new maximum: \(groups[2].count)."
        let head: Markup = """
            <th scope="col">Learner</th><th scope="col">Lab</th><th scope="col" class="number">Now</th>
            <th scope="col" class="number">After saving</th>
            """
        let rows: [Markup] = groups.joined().prefix(Self.maxRows).map(row)
        return """
            <p>Raised: \(groups[1].count). Lowered: \(groups[0].count).\(rescaled) Nothing has been saved yet.</p>
            <div class="differences">\(Markup.sheet("Grades that change", head: head, rows: rows))</div>
            \(if: rows.count < differences.count, "<p class=\"dim\">The first \(rows.count) are shown.</p>")
            """
    }

    private func row(_ difference: GradeDifference) -> Markup {
        let style: String = difference.direction == .lowered ? "bad" : difference.direction == .raised ? "good" : ""
        let change: GradeChange = difference.change
        return """
            <tr><th scope="row"><bdi>\(difference.name)</bdi></th><td>\(request.catalogue.title(ofLab: change.lab))</td>
              <td class="number time">\(change.old)</td>
              <td class="number"><span class="tag \(style)">\(change.new)</span></td></tr>
            """
    }
}
