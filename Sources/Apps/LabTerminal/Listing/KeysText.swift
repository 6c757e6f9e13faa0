import BSON
import LabEngine
package import LabSandbox
package import LabViews
import ShardCluster
import Wording

/// A comparison of shard keys in words. The page shows the same tables.
package struct KeysText {
    /// What a figure or a sentence means for its key. The raw values are the page's classes.
    package enum Mark: String {
        case none = ""
        case decisive, weak, unknown

        fileprivate var sign: String {
            switch self {
            case .none: ""
            case .decisive: " x"
            case .weak: " !"
            case .unknown: " ?"
            }
        }

        package init(_ weakness: KeyWeakness) { self = weakness.rulesOut ? .decisive : .weak }
    }

    private let comparison: KeyComparison

    package static let indexHeadings: [String] = ["Query", "Index", "Documents examined", "Without index"]

    package init(_ comparison: KeyComparison) { self.comparison = comparison }

    package var legend: [(term: String, meaning: String)] {
        let (typical, chunks) =
            comparison.options.sizeBytes == nil
            ? ("for a typical value", "up to 90 chunks") : ("on average over the documents", "chunks of 128 MB")
        return [
            ("Verdict", "a sample can rule a key out, but cannot prove it good."),
            ("Largest value", "the documents with the most frequent key, which can never be split."),
            ("Hottest chunk", "its share of the inserts at one time. Above 25 %, its shard is hot."),
            (
                "Query",
                "how many of \(counted(comparison.options.shards, "shard")) it asks \(typical), and in parentheses for the most frequent value. This assumes \(chunks), spread at random."
            ),
        ]
    }

    /// What remains to be checked for every key that is not ruled out.
    ///
    /// - Parameter query: What the front end calls the option for queries.
    package func limits(query: String, unique: String) -> [String] {
        let options = comparison.options
        return
            (options.updates.isEmpty
            ? ["Whether a field of the key ever changes. Give your updates with \(query)."] : [])
            + (options.unique.isEmpty
                ? ["Unique indexes besides _id, which rule keys out. Name them with \(unique)."] : [])
            + [
                "Which documents are read and updated most. On your cluster, sample the queries with configureQueryAnalyzer, and then run analyzeShardKey.",
                "Values that will grow, or that are rare in the file. Check your largest customers separately.",
            ]
    }

    package static let limitsHeading: String = "Not checked for any key"

    package static func name(of verdict: KeyReport.Verdict) -> String {
        switch verdict {
        case .ruledOut: "Ruled out"
        case .tradeOff: "Trade-off"
        case .notRuledOut: "Not ruled out"
        }
    }

    package var size: String {
        "\(Figure.grouped(Double(comparison.documents))) \(inflected("document", for: comparison.documents)), "
            + counted(comparison.fields.count, "field")
    }

    package var headings: [String] {
        ["Verdict", "Largest value", "Hottest chunk"] + comparison.options.queries.indices.map { "Query \($0 + 1)" }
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

    package func cells(of key: KeyReport) -> [(text: String, mark: Mark)] {
        func cell(_ text: String?, _ kind: UncheckedQuestion.Kind, _ mark: Mark?) -> (text: String, mark: Mark) {
            let isOpen = text == nil || key.unchecked.contains { $0.kind == kind }
            return (text ?? "unknown", mark ?? (isOpen ? .unknown : .none))
        }
        func mark(_ kinds: KeyWeakness.Kind...) -> Mark? {
            key.weaknesses.first { kinds.contains($0.kind) }.map(Mark.init)
        }
        let largest =
            key.largestCount == 1
            ? "no repeats" : key.largestBytes.map(Figure.bytes) ?? key.largestValue.map(KeyReport.percent)
        let queries = key.queries.map { query in
            let most = query.shardsForLargest > query.shards ? " (\(query.shardsForLargest))" : ""
            return cell(counted(query.shards, "shard") + most, .queries, query.isScattered ? .weak : nil)
        }
        return [
            (Self.name(of: key.verdict), .none), cell(largest, .splitting, mark(.largeValue, .fewValues)),
            cell(key.peakShare.map(Figure.percent), .inserts, mark(.monotonic, .bursts, .hotChunk)),
        ] + queries
    }

    /// What is known besides weaknesses and open questions.
    package func facts(of key: KeyReport) -> [String] {
        var spread: [(value: String, effects: [String])] = []
        for (index, query) in key.queries.enumerated() where !query.isScattered && query.shardsForLargest > query.shards
        {
            guard let value = query.frequentValue else { continue }
            let place = spread.firstIndex { $0.value == value } ?? spread.count
            if place == spread.count { spread.append((value, [])) }
            spread[place].effects.append("\(query.shardsForLargest) instead of \(query.shards) for query \(index + 1)")
        }
        return spread.map {
            "The documents of \($0.value) are spread, so no shard has to hold them all. "
                + "But more shards are asked for them: \(listed($0.effects))."
        }
    }

    /// What to know before running a key's commands.
    package func commandNotes(for key: KeyReport) -> [String] {
        let pattern = key.pattern.document
        let covered = comparison.advice.indexes.filter { $0.count < pattern.count && pattern.starts(with: $0, by: ==) }
        return [
            "Check the collection's name, and run the commands in its database with mongosh. Read the reply of analyzeShardKey before you shard."
        ]
            + covered.map {
                "\(BSONValue.document($0).shellLiteral) is not created, because the key's index begins with it."
            }
    }

    package func lines(file: String, on surface: Surface) -> [String] {
        var table = TextTable((["Shard key"] + headings).map { TextTable.Column($0, isWhole: true) })
        for key in comparison.keys {
            table.append([key.text] + cells(of: key).map { $0.text + $0.mark.sign })
        }
        var meanings = legend.map { "\($0.term): \($0.meaning)" }
        if comparison.options.queries.isEmpty {
            meanings[meanings.count - 1] = #"Add your frequent queries, as in --query '{ field: "$$doc.field" }'."#
        }
        meanings.append("x rules the key out, ! is a trade-off, and ? was not checked.")
        var parts = [
            surface.wrapped(["\(file): \(size)"] + comparison.notes), table.lines(on: surface),
            surface.wrapped(meanings),
        ]
        parts += comparison.keys.map { reasons(for: $0, on: surface) }
        if comparison.keys.contains(where: { $0.verdict != .ruledOut }) {
            parts.append(
                [surface.paint(Self.limitsHeading, .bold)]
                    + surface.wrapped(limits(query: "--query", unique: "--unique"), mark: "  ? "))
        }
        if !indexRows.isEmpty {
            var indexes = TextTable(Self.indexHeadings.map { TextTable.Column($0, isWhole: true) })
            for row in indexRows { indexes.append(row) }
            parts.append(
                [surface.paint("Indexes, tried on the file", .bold)] + indexes.lines(on: surface))
        }
        parts.append(commands(on: surface))
        let ending = [
            "To learn more, see the steps of: shardlab run \(KeyWeakness.lab)",
            "The file must be a fair sample, such as a random 1 %:",
        ]
        parts.append(surface.wrapped(ending) + ["  " + DataFile.exportCommand])
        return Array(parts.joined(separator: [""]))
    }

    private func reasons(for key: KeyReport, on surface: Surface) -> [String] {
        let refusal = key.refused.map { ["MongoDB would refuse it. \($0)"] } ?? []
        func messages(rulesOut: Bool) -> [String] {
            key.weaknesses.filter { $0.rulesOut == rulesOut }.map { "\($0.message) (step \($0.step))" }
        }
        var lines = [surface.paint("\(key.text): \(Self.name(of: key.verdict))", .bold)]
        lines += surface.wrapped(refusal + messages(rulesOut: true), mark: "  x ")
        lines += surface.wrapped(messages(rulesOut: false), mark: "  ! ")
        lines += surface.wrapped(key.unchecked.map { $0.message(setting: $0.option) }, mark: "  ? ")
        return lines + surface.wrapped(facts(of: key), mark: "    ")
    }

    /// The report recommends no key, so it has commands only for one that the user has chosen.
    private func commands(on surface: Surface) -> [String] {
        let possible = comparison.keys.filter { $0.verdict != .ruledOut }
        guard let key = possible.first else {
            return surface.wrapped(["There are no commands, because every key is ruled out. Try another with --key."])
        }
        guard possible.count == 1, !comparison.options.keys.isEmpty else {
            return surface.wrapped([
                "Select one key with --key to get its commands, and add --rehearse to play its migration."
            ])
        }
        let lines = comparison.commands(for: key).map { "  " + $0 }
        return [surface.paint("Commands for \(key.text)", .bold)] + lines + surface.wrapped(commandNotes(for: key))
    }
}

extension Surface {
    func wrapped(_ texts: [String], mark: String = "") -> [String] {
        texts.flatMap {
            TextWrapping.wrap(
                TerminalText.cleanLine($0), width: min(width, 100), first: mark, rest: "".padded(to: mark.count))
        }
    }
}
