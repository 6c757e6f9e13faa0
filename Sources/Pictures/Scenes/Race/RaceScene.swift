package import LabSandbox
package import LabViews
import Wording

/// One order of the last `testRace`: a lane for each request, and the documents that each command changed.
package struct RaceScene: Scene {
    package static let kind: String = "race"
    package static let title: String = "Race"
    package static let keywords: [String] = ["testRace("]

    let report: RaceReport?
    /// The fields to show of each document.
    package let extraParts: [String]

    package static func subjects(in sandbox: Sandbox) -> [String] { [] }

    package static func isAvailable(in sandbox: Sandbox) -> Bool { sandbox.lastRace != nil }

    package init(_ sandbox: Sandbox, focus: Focus) {
        report = sandbox.lastRace
        extraParts = focus.names
    }

    var shown: RaceReport.Outcome? { report?.failure ?? report?.outcomes.prefix(2).last }
    var rows: [RaceRow] { shown?.history.map { RaceRow.all(in: $0, fields: extraParts) } ?? [] }
    var lanes: [RaceHistory.Lane] { RaceHistory.Lane.allCases.filter { shown?.history?.titles[$0] != nil } }

    func title(of lane: RaceHistory.Lane) -> String { shown?.history?.titles[lane] ?? "" }

    var heading: String {
        guard shown?.kind != .alone else { return "Without a race or a crash" }
        return captionIsFailure ? "The shortest order that fails" : "One of the orders that passed"
    }

    package var caption: String {
        guard let report else { return "Run the test to see your commands in the order in which they ran." }
        if let problem = shown?.history?.problem { return problem }
        let orders = counted(report.outcomes.reduce(0) { $0 + $1.orders }, "order")
        let reason = shown?.kind == .concurrent ? "B always ran in one piece" : "other orders are possible"
        return "No failure in \(orders) of events. That is not a proof: \(reason)."
    }

    package var captionIsFailure: Bool { report?.failure != nil }
    package var headlines: [Headline] { [] }
    package var level: Level? { nil }

    package func events(since earlier: Self) -> [SceneEvent] { [] }

    package func draw(on canvas: Canvas, target: Self?) {
        if report == nil { RaceLegend(canvas: canvas).draw() } else { RaceDrawing(self, on: canvas).draw() }
    }

    package var tables: [SceneTable] {
        let verdicts = report?.outcomes.map { [$0.kind.title, $0.verdict, String($0.orders)] } ?? []
        let steps = rows.map { row in
            [row.lane?.rawValue ?? "", row.action, row.detail, row.changes.map(\.sentence).joined(separator: "; ")]
        }
        return [
            SceneTable("Tests", columns: ["test", "result", "orders"], rows: verdicts),
            SceneTable(heading, columns: ["request", "action", "reply", "documents"], rows: steps),
        ]
    }

    package func textDrawing(on surface: Surface) -> [String]? {
        guard let report, !surface.isPlain else { return nil }
        var table = TextTable(lanes.map { TextTable.Column("Request \($0.rawValue)") })
        let width = surface.width / max(lanes.count, 1) - 2
        for row in rows {
            let details = (row.detail.isEmpty ? [] : [row.detail]) + row.changes.map(\.sentence)
            let lines = details.flatMap { TextWrapping.wrap($0, width: width, first: "  ", rest: "    ") }
            for line in [row.action] + lines { table.append(lanes.map { $0 == row.lane ?? .a ? line : "" }) }
        }
        let titles = lanes.filter { !title(of: $0).isEmpty }.map { "\($0.rawValue) \(title(of: $0))." }
        return [report.summary] + titles.map { TerminalText.cleanLine($0) } + [""] + table.lines(on: surface)
    }
}
