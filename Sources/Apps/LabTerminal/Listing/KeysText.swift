import LabEngine
package import LabSandbox
package import LabViews
import Wording

/// A comparison of shard keys in words. The page shows the same table.
package struct KeysText {
    private let comparison: KeyComparison

    package static let legend: [(term: String, meaning: String)] = [
        ("Largest value", "the documents with the most frequent key, which can never be split."),
        ("Hottest chunk", "its share of the inserts at one time. Above 25 %, its shard is hot."),
        ("Query", "whether it needs one chunk, a range of chunks, or all of them."),
    ]

    package init(_ comparison: KeyComparison) { self.comparison = comparison }

    package var size: String {
        "\(Figure.grouped(Double(comparison.documents))) \(inflected("document", for: comparison.documents)), "
            + counted(comparison.fields.count, "field")
    }

    package var headings: [String] {
        ["Largest value", "Hottest chunk"] + (comparison.keys.first?.queries ?? []).indices.map { "Query \($0 + 1)" }
    }

    package func cells(of key: KeyReport) -> [(text: String, isWeak: Bool)] {
        let largest =
            key.largestCount == 1
            ? "no repeats" : key.largestBytes.map(Figure.bytes) ?? key.largestValue.map(KeyReport.percent)
        let isLarge = key.weaknesses.contains { $0.kind == .largeValue || $0.kind == .fewValues }
        return [(largest ?? "unknown", isLarge), (key.hottestChunk.map(Figure.percent) ?? "unknown", key.isHot)]
            + key.queries.map { ($0.kind.rawValue, $0.kind == .all) }
    }

    /// What is known besides weaknesses, such as how many chunks a query for a range needs.
    package func facts(of key: KeyReport) -> [String] {
        func chunks(_ share: Double) -> String {
            share * Double(key.bounds.count - 1) < 1.5 ? "one chunk" : "\(Figure.percent(share)) of the chunks"
        }
        let sound =
            key.hottestChunk == nil ? "No weakness was found, but inserts were not measured." : "No weakness was found."
        let ranges: [String] = key.queries.enumerated().filter { $1.kind == .range }.map { index, query in
            let start = "Query \(index + 1) reads \(chunks(query.typical))"
            guard let value = query.frequentValue else { return start + "." }
            return start + " for a typical value"
                + (query.mostFrequent > query.typical ? ", and \(chunks(query.mostFrequent)) for \(value)." : ".")
        }
        return (key.refused == nil && key.weaknesses.isEmpty ? [sound] : []) + ranges
    }

    package func lines(file: String, on surface: Surface) -> [String] {
        func wrapped(_ text: String, mark: String = "") -> [String] {
            TextWrapping.wrap(
                TerminalText.cleanLine(text), width: min(surface.width, 100), first: mark,
                rest: "".padded(to: mark.count))
        }
        var notes = ["\(file): \(size)"] + comparison.notes
        if comparison.order == nil { notes.append("Name the field that gives the order with --order.") }
        var table = TextTable((["Shard key"] + headings).map { TextTable.Column($0, isWhole: true) })
        var reasons: [String] = []
        for key in comparison.keys {
            table.append(
                [key.text + (key.refused == nil ? "" : " (refused)")]
                    + cells(of: key).map { $0.text + ($0.isWeak ? " !" : "") })
            let problems =
                (key.refused.map { ["MongoDB would refuse it. \($0)"] } ?? [])
                + key.weaknesses.map { "\($0.message) (step \($0.step))" }
            reasons += ["", surface.paint(key.text, .bold)] + problems.flatMap { wrapped($0, mark: "  ! ") }
            reasons += facts(of: key).flatMap { wrapped($0, mark: "    ") }
        }
        var legend = Self.legend.map { "\($0.term): \($0.meaning)" }
        if comparison.keys.allSatisfy(\.queries.isEmpty) {
            legend[legend.count - 1] = #"Add your frequent queries, as in --query '{ field: "$$doc.field" }'."#
        }
        let ending = [
            "", "To learn why, see those steps of: shardlab run \(KeyWeakness.lab)",
            "The file must be a fair sample, such as a random 1 %:", "  " + DataFile.exportCommand,
            "Confirm your choice on the cluster with db.NAME.analyzeShardKey(KEY).",
        ]
        let parts = [
            notes.flatMap { wrapped($0) }, [""], table.lines(on: surface), [""], legend.flatMap { wrapped($0) },
        ]
        return parts.joined() + reasons + ending
    }
}
