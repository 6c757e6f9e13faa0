import DataFiles
import Foundation
import LabViews

/// Measured series for other programs: CSV with one row per sample, JSON with one object per series.
package struct SeriesFile: Sendable, Hashable, Encodable {
    package struct Point: Sendable, Hashable, Encodable {
        /// The x of a learner's chart may be a name, which stays text even if it looks like a number.
        package enum Place: Sendable, Hashable {
            /// Virtual seconds since the start, or a chart's number.
            case number(Double)
            case name(String)
        }

        package let x: Place
        package let value: Double

        package init(x: Place, value: Double) {
            self.x = x
            self.value = value
        }

        package func encode(to encoder: any Encoder) throws {
            var pair = encoder.unkeyedContainer()
            switch x {
            case .number(let number): try pair.encode(number)
            case .name(let name): try pair.encode(name)
            }
            try pair.encode(value)
        }
    }

    package struct Series: Sendable, Hashable, Encodable {
        /// `metric` or `chart`.
        package let kind: String
        package let name: String
        /// The line's label, such as a shard; empty if there is only one line.
        package let label: String
        package let unit: String
        package let points: [Point]

        package init(kind: String, name: String, label: String, unit: String, points: [Point]) {
            self.kind = kind
            self.name = name
            self.label = label
            self.unit = unit
            self.points = points
        }
    }

    /// The maximum points per line: eleven hours of samples. Longer lines are downsampled to each group's low and high.
    package static let pointLimit = 4_000

    package let lab: String
    package let learner: String
    package let seed: String
    package let state: String
    package let series: [Series]

    package init(lab: String, learner: String, seed: String, state: String, series: [Series]) {
        self.lab = lab
        self.learner = learner
        self.seed = seed
        self.state = state
        self.series = series
    }

    /// RFC 4180 with a header and CRLF.
    package var csv: String {
        var rows = ["kind,series,label,unit,x,value"]
        for line in series {
            let head = [line.kind, line.name, line.label, line.unit].map(Self.cell).joined(separator: ",")
            rows += line.points.map { "\(head),\(Self.cell($0.x)),\($0.value)" }
        }
        return rows.joined(separator: "\r\n") + "\r\n"
    }

    /// Keys are sorted, so equal series give equal bytes.
    package func json() throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(self), as: UTF8.self) + "\n"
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
