package import LabViews
import Wording

extension TimeChart {
    /// A stretch in which a line misses the goal. `end` is the first value that meets it again.
    struct Miss {
        let name: String
        let start: Double
        var end: Double?
    }

    /// In the order of their starts.
    var misses: [Miss] {
        guard let goal = data.goal else { return [] }
        return data.lines.flatMap { line in
            line.points.split { !goal.isMissed(by: $0.y) }.map { run in
                let last = line.points[run.endIndex - 1].x
                let isOver = run.endIndex < line.points.count || value(of: line, at: axis.end) == nil
                let end = line.points.dropFirst(run.endIndex).first?.x ?? last
                return Miss(name: line.name, start: line.points[run.startIndex].x, end: isOver ? end : nil)
            }
        }.sorted { $0.start < $1.start }
    }

    /// What happened.
    package var sentence: String {
        if let remark { return remark }
        let lines = data.lines.filter { !$0.points.isEmpty }
        guard let highest = lines.max(by: { ($0.peak?.y ?? 0) < ($1.peak?.y ?? 0) }), let peak = highest.peak else {
            return "No data yet."
        }
        if data.axis == .time, let goal = data.goal, goal.side != nil { return sentence(about: goal, lines: lines) }
        let top = "\(data.figure(peak.y)) at \(axis.label(peak.x))"
        guard lines.count == 1, data.axis == .time, let first = highest.points.first, let last = highest.points.last
        else {
            return "\(data.title): the highest value is \(top)\(highest.name.isEmpty ? "" : ", for " + highest.name)."
        }
        let ends = [first, last].map { data.figure($0.y) }
        let hasPeak = !ends.contains(data.figure(peak.y))
        let lowest = highest.points.min { $0.y < $1.y } ?? first
        let dip = ends.contains(data.figure(lowest.y)) ? nil : "\(data.figure(lowest.y)) at \(axis.label(lowest.x))"
        let isDipLarger = min(first.y, last.y) - lowest.y > peak.y - max(first.y, last.y)
        let low = dip.map { ", with a low of " + $0 }
        let extreme = hasPeak && (low == nil || !isDipLarger) ? ", with a peak of \(top)" : low
        if ends[0] == ends[1] {
            return "\(data.title): \(extreme == nil ? "steady at " : "")\(ends[1])\(extreme ?? "")."
        }
        return "\(data.title): \(last.y > first.y ? "up" : "down") from \(ends[0]) to \(ends[1])\(extreme ?? "")."
    }

    private func sentence(about goal: ChartData.Goal, lines: [ChartData.Line]) -> String {
        let misses = misses
        let ongoing = misses.first { $0.end == nil }
        let line = lines.count == 1 ? lines[0] : lines.first { $0.name == ongoing?.name }
        let value = line?.points.last.map { data.figure($0.y) + (lines.count > 1 ? " for \(line?.name ?? "")" : "") }
        // A playback's cursor and scene often show an earlier moment.
        let moment = size == .strip ? " at the end" : ""
        let subject = "\(data.title): " + (value.map { $0 + moment + ", " } ?? "")
        let limit = "the \(goal.name) of \(data.figure(goal.value))"
        if let ongoing {
            let earlier = misses.filter { $0.name == ongoing.name }.reduce(0) { $0 + ($1.end ?? $1.start) - $1.start }
            let before = earlier >= 1 ? ", and for \(Figure.span(seconds: earlier.rounded())) before that" : ""
            return "\(subject)\(goal.missedSide) \(limit) since \(axis.label(ongoing.start))\(before)."
        }
        guard let end = misses.compactMap(\.end).max() else { return "\(subject)never \(goal.missedSide) \(limit)." }
        return "\(subject)no longer \(goal.missedSide) \(limit) since \(axis.label(end))."
    }

    /// The extremes of each line, the crossings of the goal, and the markers.
    package var tables: [SceneTable] {
        let rows: [[String]] = data.lines.compactMap { line in
            let points = [line.points.first, line.points.min { $0.y < $1.y }, line.peak, line.points.last]
            let cells = points.compactMap(\.self).map { "\(data.figure($0.y)) at \(axis.label($0.x))" }
            guard !cells.isEmpty else { return nil }
            return [line.name.isEmpty ? data.title : line.name] + cells
        }
        let crossings = misses.map { miss in
            [miss.name.isEmpty ? data.title : miss.name, axis.label(miss.start), miss.end.map(axis.label) ?? "the end"]
        }
        let goal = data.goal.map { "\(data.title) \($0.missedSide) the \($0.name) of \(data.figure($0.value))" }
        return [
            SceneTable(data.title, columns: ["series", "first", "lowest", "highest", "last"], rows: rows),
            SceneTable(goal ?? "", columns: ["series", "from", "until"], rows: crossings),
        ].filter { !$0.table.rows.isEmpty } + (namesMarks && !marks.isEmpty ? [markTable] : [])
    }

    private var markTable: SceneTable {
        let rows = marks.map { [axis.label($0.time), $0.kind == .command ? "command" : "event", $0.detail] }
        return SceneTable("Markers", columns: ["time", "kind", "what"], rows: rows)
    }

    /// The sentence and the tables.
    package var tableMarkup: Markup {
        "\(if: !data.isEmpty, "<p>\(sentence)</p>")\(tables.map { ReportTables.table($0.table, caption: $0.title) })"
    }
}

extension ChartData.Line {
    var peak: ChartData.Point? { points.max { $0.y < $1.y } }
}

extension ChartData.Goal {
    fileprivate var missedSide: String { side == .atLeast ? "below" : "above" }
}
