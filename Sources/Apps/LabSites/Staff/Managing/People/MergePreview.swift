import Classroom
import LabEngine
import LabHosting
import LabServer
import LabViews
import Storage

/// What merging one person into another will do.
struct MergePreview {
    let markup: Markup

    init(_ request: ClassRequest, from source: Person, into target: Person) throws {
        let schedule = try request.classes.schedule(of: request.labClass)
        let moving = try request.attempts(of: source, in: schedule)
        let staying = try request.attempts(of: target, in: schedule)
        let labs: [String] = Set((moving + staying).map(\.attempt.header.lab)).sorted()
        let rows: [Markup] = labs.map { lab in
            let cells: [Markup] = [moving, staying, moving + staying].map {
                "<td class=\"number\">\(Self.points(on: lab, in: $0))</td>"
            }
            return "<tr><th scope=\"row\">\(request.catalogue.title(ofLab: lab))</th>\(cells)</tr>"
        }
        let head: [Markup] = [source.name, target.name, "Merged"].map {
            "<th class=\"number\" scope=\"col\">\($0)</th>"
        }
        let table: Markup = .sheet("Best points", head: "<th scope=\"col\">Best points</th>\(head)", rows: rows)
        markup = """
            <ul>
              <li>One person remains, named <b>\(target.name)</b>.</li>
              <li>The attempts, extensions, help requests and uploads of \(source.name) move to that person.</li>
              <li>The links of both people sign in as \(target.name).</li>
            </ul>
            \(if: !rows.isEmpty, table)
            <p>The best attempt on each lab counts. A merge cannot be undone.</p>
            """
    }

    private static func points(on lab: String, in attempts: [AttemptSummary]) -> String {
        let graded = attempts.filter { $0.attempt.header.lab == lab && $0.attempt.header.isGraded }
        return graded.map(\.status.points).max().map(String.init) ?? "–"
    }
}

extension ClassRequest {
    /// A person's attempts on the labs of this class, the most recent first.
    func attempts(of person: Person, in schedule: Schedule) throws -> [AttemptSummary] {
        try staff.classes.progress.summaries(learner: person.learner)
            .filter { schedule.contains($0.attempt.header.lab) }
            .sorted { $0.status.lastInput ?? $0.attempt.began > $1.status.lastInput ?? $1.attempt.began }
    }
}
