import DataFiles
import LabEngine
import LabViews

/// Measured series for other programs: CSV with one row per sample, JSON with one object per series.
struct SeriesFile: Encodable {
    struct Point: Encodable {
        /// The x of a learner's chart may be a name, which stays text even if it looks like a number.
        enum Place {
            /// Virtual seconds since the start, or a chart's number.
            case number(Double)
            case name(String)
        }

        let x: Place
        let value: Double

        func encode(to encoder: any Encoder) throws {
            var pair = encoder.unkeyedContainer()
            switch x {
            case .number(let number): try pair.encode(number)
            case .name(let name): try pair.encode(name)
            }
            try pair.encode(value)
        }
    }

    struct Series: Encodable {
        /// `metric` or `chart`.
        let kind: String
        let name: String
        /// The line's label, such as a shard; empty if there is only one line.
        let label: String
        let unit: String
        let points: [Point]
    }

    /// The maximum points per line: eleven hours of samples. Longer lines are downsampled to each group's low and high.
    static let pointLimit = 4_000

    let lab: String
    let learner: String
    let seed: String
    let state: String
    let series: [Series]

    /// RFC 4180 with a header and CRLF.
    var csv: String {
        var rows = ["kind,series,label,unit,x,value"]
        for line in series {
            let head = [line.kind, line.name, line.label, line.unit].map(Self.cell).joined(separator: ",")
            rows += line.points.map { "\(head),\(Self.cell($0.x)),\($0.value)" }
        }
        return rows.joined(separator: "\r\n") + "\r\n"
    }

    /// Keys are sorted, so equal series give equal bytes.
    func json() throws -> String {
        try JSONLine.encode(self) + "\n"
    }

    private static func cell(_ place: Point.Place) -> String {
        switch place {
        case .number(let number): number == number.rounded() && abs(number) < 1e15 ? "\(Int64(number))" : "\(number)"
        case .name(let name): cell(name)
        }
    }

    private static func cell(_ text: String) -> String {
        CSVText.cell(CSVText.plain(TerminalText.cleanLine(text)))
    }
}
