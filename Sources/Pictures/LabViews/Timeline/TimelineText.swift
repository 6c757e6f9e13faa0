import Wording

/// A timeline as text: one row per lane on a common time axis, then the latest events as sentences.
package enum TimelineText {
    package static let nothing = "No elections, faults or migrations yet."

    /// - Parameter limit: The maximum number of sentences. A plain surface gets sentences only.
    package static func lines(_ picture: TimelinePicture, on surface: Surface, limit: Int = 12) -> [String] {
        guard !picture.isEmpty else { return [nothing] }
        let heading = "\(picture.period): \(picture.summary)"
        guard !surface.isPlain else {
            return TextWrapping.wrap(heading + ".", width: surface.width) + notes(picture)
                + sentences(picture, on: surface, limit: max(limit, 40))
        }
        return TextWrapping.wrap(heading, width: surface.width).map { surface.paint($0, .bold) }
            + drawn(picture, on: surface) + [""] + notes(picture)
            + sentences(picture, on: surface, limit: limit)
    }

    private static func notes(_ picture: TimelinePicture) -> [String] { picture.omissionNote.map { [$0] } ?? [] }

    private static func sentences(_ picture: TimelinePicture, on surface: Surface, limit: Int) -> [String] {
        let facts = picture.facts
        let shown = facts.suffix(max(limit, 1))
        let left = facts.count - shown.count
        let lines = shown.flatMap { fact in
            let time = Figure.clock(seconds: Int64(fact.time)) + "  "
            let indent = String(repeating: " ", count: time.count)
            return TextWrapping.wrap(
                fact.text + (surface.isPlain ? "." : ""), width: surface.width, first: time, rest: indent)
        }
        return (left > 0 ? ["(\(left) before)"] : []) + lines
    }

    private static func drawn(_ picture: TimelinePicture, on surface: Surface) -> [String] {
        let names = picture.lanes.map { TextWidth.of($0.name) }.max() ?? 0
        let margin = min(names, surface.width / 3) + 4
        let columns = max(surface.width - margin, 10)
        var lines: [String] = []
        var hasSeveral = false
        for group in TimelinePicture.Group.allCases {
            let lanes = picture.lanes.filter { $0.group == group }
            guard !lanes.isEmpty else { continue }
            lines.append(surface.paint(group.title, .dim))
            for lane in lanes {
                let row = TimelineRow(lane: lane, picture: picture, columns: columns, glyphs: surface.glyphs)
                hasSeveral = hasSeveral || row.hasSeveral
                lines.append("  \(lane.name.cut(to: margin - 4).padded(to: margin - 4))  \(row.text(on: surface))")
            }
        }
        return lines + axis(picture, margin: margin, columns: columns, on: surface)
            + legend(picture, hasSeveral: hasSeveral, on: surface)
    }

    private static func axis(
        _ picture: TimelinePicture, margin: Int, columns: Int, on surface: Surface
    ) -> [String] {
        let scale = TimelineAxis(picture, maxTicks: max(columns / 11, 3))
        var rule = Array(repeating: surface.glyphs == .unicode ? "─" : "-", count: columns)
        var labels = ""
        for tick in scale.ticks {
            let column = Int((picture.share(tick) * Double(columns - 1)).rounded())
            rule[column] = surface.glyphs == .unicode ? "┬" : "+"
            let label = Figure.clock(seconds: Int64(tick))
            let start = min(max(column - label.count / 2, 0), max(columns - label.count, 0))
            if start > labels.count || labels.isEmpty { labels = labels.padded(to: start) + label }
        }
        let indent = String(repeating: " ", count: margin)
        return [indent + surface.paint(rule.joined(), .dim), indent + labels]
    }

    private static func legend(_ picture: TimelinePicture, hasSeveral: Bool, on surface: Surface) -> [String] {
        let glyphs = TimelineGlyphs(glyphs: surface.glyphs)
        var parts: [String] = []
        for kind in TimelinePicture.Mark.Kind.allCases
        where picture.lanes.contains(where: { $0.marks.contains { $0.kind == kind } }) {
            parts.append("\(glyphs.mark(kind)) \(kind.name)")
        }
        if hasSeveral { parts.append("\(glyphs.several) several events") }
        for group in TimelinePicture.Group.allCases {
            let bars = picture.lanes.filter { $0.group == group }.flatMap(\.bars)
            guard !bars.isEmpty else { continue }
            switch group {
            case .elections: parts.append("\(glyphs.gap) no primary")
            case .members: parts.append("\(glyphs.down) down")
            case .faults: parts.append("\(glyphs.fault) fault")
            case .events: break
            case .migrations:
                parts.append("\(glyphs.move) moving, \(glyphs.critical) critical section")
                if bars.contains(where: \.hasFailed) { parts.append("\(glyphs.failed) failed") }
            }
        }
        return packed(parts, width: surface.width).map { surface.paint($0, .dim) }
    }

    /// Packs items into lines without breaking one.
    private static func packed(_ parts: [String], width: Int) -> [String] {
        var lines: [String] = []
        for part in parts {
            if let last = lines.last, TextWidth.of(last) + 3 + TextWidth.of(part) <= width {
                lines[lines.count - 1] = last + "   " + part
            } else {
                lines.append(part)
            }
        }
        return lines
    }
}
