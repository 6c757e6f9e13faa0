package import LabViews
import SimKernel
import TrafficModel

/// The waterfall as tables, and in characters.
extension RequestsScene {
    private static let maxTextLines = 24

    package var tables: [SceneTable] {
        let rows = rows
        let requests = rows.map { row in
            let (line, attempt) = (row.closedLine, row.attempts[row.request.latest])
            let latency = RequestWords.time(row.request.latency(at: sample.now))
            return [line.label, latency, line.outcomeText, attempt.error ?? attempt.outcome?.name ?? "", line.note]
        }
        return [
            SceneTable("Requests", columns: ["request", "latency", "outcome", "code", "note"], rows: requests),
            SceneTable(
                "The first request", columns: ["where", "from", "for", "what"], rows: rows.first.map(spans) ?? []),
        ]
    }

    private func spans(of row: RequestRow) -> [[String]] {
        let lines = (row.request.latest == 0 ? [row.openLine] : []) + row.details.map(row.line)
        return lines.flatMap { line in
            func cells(from start: Micros, to end: Micros, _ what: String) -> [String] {
                [line.label, RequestWords.time(start), RequestWords.time(end - start), what]
            }
            let bars = line.bars.map { bar in
                let activity = bar.style == .wasted ? bar.style.name : bar.activity
                return cells(from: bar.start, to: bar.end, activity + (bar.isOpen ? ", not ended" : ""))
            }
            let ending = [line.note, line.outcome == .ok ? "" : line.outcomeText].filter { !$0.isEmpty }
            let result = ending.isEmpty ? "answered" : ending.joined(separator: ", ")
            return bars + line.brackets.map { cells(from: $0.start, to: $0.end, $0.label) }
                + [[line.label, "", "", result]]
        }
    }

    package func textDrawing(on surface: Surface) -> [String]? {
        guard !surface.isPlain, !sample.requests.isEmpty else { return nil }
        let waterfall = Waterfall(rows, opening: 0, maxLines: Self.maxTextLines)
        let width = max(surface.width - 52, 12)
        func column(_ time: Micros) -> Int {
            min(Int(Double(time) / Double(waterfall.extent) * Double(width)), width - 1)
        }
        let axis = "0 to \(RequestWords.time(waterfall.extent))"
        var table = TextTable(["request", axis, "outcome"].map { TextTable.Column($0) })
        var notes: [String] = []
        for entry in waterfall.entries {
            switch entry {
            case .request(_, let line), .detail(let line):
                var cells = [Character](repeating: " ", count: width)
                for bar in line.bars where bar.start < waterfall.extent {
                    for index in column(bar.start)...column(bar.end) { cells[index] = bar.style.character }
                }
                for bracket in line.brackets where bracket.isDeciding { cells[column(bracket.end)] = "|" }
                let indent = String(repeating: "\u{B7} ", count: line.depth)
                table.append([indent + line.label, String(cells), line.markedOutcome])
            case .bracket(let bracket): notes.append((bracket.isDeciding ? "| " : "") + bracket.label)
            case .omission(let text): notes.append("Not drawn: \(text)")
            }
        }
        let legend = waterfall.styles.map { "\($0.character) \($0.name)" }.joined(separator: "  ")
        let first = rows[0]
        let waits = first.pathToCause.flatMap { first.line(of: $0).bars }.filter { $0.style == .waiting }
        notes = waits.compactMap(\.labels.first).map { "\(BarStyle.waiting.character) \($0)" } + notes
        let heading = notes.isEmpty ? [] : ["", "The first request"]
        return table.lines(on: surface) + ["", legend] + heading + notes.map { TerminalText.cleanLine($0) }
    }
}
