import LabViews
import Scenes
import Wording

/// Elections, faults, migrations and other events on one time axis.
enum TimelineSection {
    static func section(_ report: EvidenceReport) -> ReportSection? {
        guard let picture = report.timeline, !picture.isEmpty else { return nil }
        let drawing = picture.rendered(title: "Timeline of the lab").markup
        let lines = TimelineText.lines(picture, on: .plain, limit: 40)
        return ReportSection(
            "timeline", "Timeline",
            """
            \(ReportTables.figure(drawing, named: "Timeline", lines: lines))
            \(if: !report.marks.isEmpty, marks(report))
            \(if: !report.events.isEmpty, events(report))
            """)
    }

    private static func marks(_ report: EvidenceReport) -> Markup {
        var table = TextTable([.init("Time", isNumeric: true), .init("Event")])
        for mark in report.marks {
            table.append([Figure.clock(seconds: Int64(mark.time)), mark.text])
        }
        return ReportTables.table(table, caption: "Events marked in the charts")
    }

    private static func events(_ report: EvidenceReport) -> Markup {
        var table = TextTable([.init("Time", isNumeric: true), .init("Event"), .init("Details")])
        for event in report.events {
            table.append([Figure.clock(seconds: Int64(event.time)), event.name, event.text])
        }
        let caption =
            report.earlierEvents > 0
            ? "The latest \(report.events.count) events (\(report.earlierEvents) earlier not shown)" : "Events in order"
        return "<div class=\"long-table\">\(ReportTables.table(table, caption: caption))</div>"
    }
}
