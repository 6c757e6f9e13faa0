import BSON
import LabEngine
package import LabSandbox
package import LabViews
import ShardCluster
import Wording

/// A comparison of shard keys in words. The page shows the same tables.
package struct KeysText {
    package enum Verdict: String {
        case good, weak, unknown

        fileprivate var mark: String { self == .weak ? " !" : self == .unknown ? " ?" : "" }
    }

    private let comparison: KeyComparison

    package static let indexHeadings: [String] = ["Query", "Index", "Documents examined", "Without index"]

    package init(_ comparison: KeyComparison) { self.comparison = comparison }

    package var legend: [(term: String, meaning: String)] {
        [
            ("Largest value", "the documents with the most frequent key, which can never be split."),
            ("Hottest chunk", "its share of the inserts at one time. Above 25 %, its shard is hot."),
            (
                "Query",
                "how many of \(counted(comparison.options.shards, "shard")) it asks for a typical value, and in parentheses for the most frequent one. This assumes up to 90 chunks, spread at random."
            ),
        ]
    }

    package var caveat: String {
        "A file cannot show whether a field changes later, which can move its document to another shard."
            + (comparison.options.unique.isEmpty ? " No unique index besides _id is assumed." : "")
    }

    package var size: String {
        "\(Figure.grouped(Double(comparison.documents))) \(inflected("document", for: comparison.documents)), "
            + counted(comparison.fields.count, "field")
    }

    package var headings: [String] {
        ["Largest value", "Hottest chunk"] + comparison.options.queries.indices.map { "Query \($0 + 1)" }
    }

    package var indexRows: [[String]] {
        comparison.advice.trials.enumerated().map { query, trial in
            let keys = trial.indexes.map { BSONValue.document($0).shellLiteral }
            return [
                "\(query + 1)", keys.isEmpty ? "none proposed" : listed(keys),
                Figure.grouped(Double(trial.examined)),
                keys.isEmpty ? "" : Figure.grouped(Double(trial.examinedWithout)),
            ]
        }
    }

    package func cells(of key: KeyReport) -> [(text: String, verdict: Verdict)] {
        func cell(_ text: String?, _ kind: UncheckedQuestion.Kind, isWeak: Bool) -> (text: String, verdict: Verdict) {
            let isOpen = text == nil || key.unchecked.contains { $0.kind == kind }
            return (text ?? "unknown", isWeak ? .weak : isOpen ? .unknown : .good)
        }
        let largest =
            key.largestCount == 1
            ? "no repeats" : key.largestBytes.map(Figure.bytes) ?? key.largestValue.map(KeyReport.percent)
        let queries = key.queries.map { query in
            let most = query.shardsForLargest > query.shards ? " (\(query.shardsForLargest))" : ""
            return cell(counted(query.shards, "shard") + most, .queries, isWeak: query.isScattered)
        }
        return [
            cell(largest, .splitting, isWeak: key.has(.largeValue, .fewValues)),
            cell(key.hottestChunk.map(Figure.percent), .inserts, isWeak: key.isHot),
        ] + queries
    }

    /// What is known besides weaknesses and open questions.
    package func facts(of key: KeyReport) -> [String] {
        let tradeOffs = key.queries.enumerated().compactMap { index, query -> String? in
            guard !query.isScattered, query.shardsForLargest > query.shards, let value = query.frequentValue else {
                return nil
            }
            return "A trade-off: the documents of \(value) are spread, so no shard has to hold them all. "
                + "But query \(index + 1) asks \(query.shardsForLargest) shards for them, instead of \(query.shards)."
        }
        return (key.isSound ? ["No weakness was found."] : []) + tradeOffs
    }

    /// What to know before running a key's commands.
    package func commandNotes(for key: KeyReport) -> [String] {
        let pattern = key.pattern.document
        let covered = comparison.advice.indexes.filter { $0.count < pattern.count && pattern.starts(with: $0, by: ==) }
        return [
            "Check the collection's name, and run the commands in its database with mongosh. Read the reply of analyzeShardKey before you shard."
        ]
            + covered.map {
                "You can leave out \(BSONValue.document($0).shellLiteral), because the key's index begins with it."
            }
    }

    package func lines(file: String, on surface: Surface) -> [String] {
        var table = TextTable((["Shard key"] + headings).map { TextTable.Column($0, isWhole: true) })
        for key in comparison.keys {
            table.append(
                [key.text + (key.refused == nil ? "" : " (refused)")] + cells(of: key).map { $0.text + $0.verdict.mark }
            )
        }
        var meanings = legend.map { "\($0.term): \($0.meaning)" }
        if comparison.options.queries.isEmpty {
            meanings[meanings.count - 1] = #"Add your frequent queries, as in --query '{ field: "$$doc.field" }'."#
        }
        var parts = [
            surface.wrapped(["\(file): \(size)"] + comparison.notes), table.lines(on: surface),
            surface.wrapped(meanings),
        ]
        parts += comparison.keys.map { reasons(for: $0, on: surface) }
        if !indexRows.isEmpty {
            var indexes = TextTable(Self.indexHeadings.map { TextTable.Column($0, isWhole: true) })
            for row in indexRows { indexes.append(row) }
            parts.append(
                [surface.paint("Indexes, tried on the file with typical values", .bold)] + indexes.lines(on: surface))
        }
        if let key = comparison.preferred { parts.append(commands(for: key, on: surface)) }
        let ending = [
            caveat, "To learn more, see the steps of: shardlab run \(KeyWeakness.lab)",
            "The file must be a fair sample, such as a random 1 %:",
        ]
        parts.append(surface.wrapped(ending) + ["  " + DataFile.exportCommand])
        return Array(parts.joined(separator: [""]))
    }

    private func reasons(for key: KeyReport, on surface: Surface) -> [String] {
        let refusal = key.refused.map { ["MongoDB would refuse it. \($0)"] } ?? []
        let weaknesses = key.weaknesses.map { "\($0.message) (step \($0.step))" }
        var lines = [surface.paint(key.text, .bold)] + surface.wrapped(refusal + weaknesses, mark: "  ! ")
        lines += surface.wrapped(key.unchecked.map { $0.message(setting: $0.option) }, mark: "  ? ")
        return lines + surface.wrapped(facts(of: key), mark: "    ")
    }

    private func commands(for key: KeyReport, on surface: Surface) -> [String] {
        var notes = commandNotes(for: key)
        if !key.isSound {
            notes.insert(
                "This key \(key.weaknesses.isEmpty ? "was not fully checked" : "has a weakness"); see above. Select another with --key.",
                at: 0)
        }
        let lines = comparison.commands(for: key).map { "  " + $0 }
        return [surface.paint("Commands for \(key.text)", .bold)] + lines + surface.wrapped(notes)
    }
}

extension Surface {
    fileprivate func wrapped(_ texts: [String], mark: String = "") -> [String] {
        texts.flatMap {
            TextWrapping.wrap(
                TerminalText.cleanLine($0), width: min(width, 100), first: mark, rest: "".padded(to: mark.count))
        }
    }
}
