import BSON
import ShardCluster
import Wording

/// A question about a shard key that the sample and the options leave open.
package struct UncheckedQuestion: Sendable {
    package enum Kind: String, Sendable {
        case splitting, inserts, queries, acceptance, changes
    }

    /// What would settle it: the option of this name, or a larger sample.
    package enum Remedy: String, Sendable {
        case size, order, query, read, sample
    }

    package let kind: Kind
    package let remedy: Remedy
    /// Nil if the remedy says it all.
    package var reason: String?

    package var option: String? { remedy == .sample ? nil : "--" + remedy.rawValue }

    package var subject: String {
        switch kind {
        case .splitting: "whether it can be split"
        case .inserts: "whether inserts spread"
        case .queries: "whether queries are targeted"
        case .acceptance: "whether MongoDB accepts it"
        case .changes: "whether its value changes"
        }
    }

    /// - Parameter setting: What the front end calls `option`.
    package func message(setting: String?) -> String {
        "Not checked: \(subject). \(reason.map { $0 + " " } ?? "")Use \(setting ?? "a larger sample")."
    }

    var document: BSONDocument {
        [
            "id": .string(kind.rawValue), "message": .string(message(setting: option)),
            "option": option.map(BSONValue.string) ?? .null,
        ]
    }
}

extension KeyReport {
    func openQuestions(in chunks: SampleChunks, of sample: KeySample, queries asked: [SampleQuery])
        -> [UncheckedQuestion]
    {
        [
            splitting(chunks.ranking, sample.options), inserts(chunks, order: sample.order),
            targeting(asked), acceptance(chunks), changes(chunks.columns[0], sample.options),
        ].compactMap(\.self)
    }

    private func splitting(_ ranking: Ranking, _ options: KeyComparison.Options) -> UncheckedQuestion? {
        let isUnique = (options.unique + [["_id"]]).contains { $0.allSatisfy { pattern.document.contains($0) } }
        guard !isUnique || largestCount > 1, !has(.fewValues, .largeValue) else { return nil }
        let total = ranking.ranks.count
        let rarelyRepeats = total >= SampleChunks.minDocuments && largestCount <= 2
        guard let sizeBytes = options.sizeBytes else {
            return rarelyRepeats && largestCount == 1 ? nil : UncheckedQuestion(kind: .splitting, remedy: .size)
        }
        // Equal pairs estimate the share of a value. The margin allows for chance and for uneven values.
        let share = Double(20 * (ranking.equalPairs + 1)) / Double(total * total)
        if rarelyRepeats, share * Double(sizeBytes) <= Double(Self.chunkBytes) { return nil }
        let bytes = Int64(Double(sizeBytes) * (largestValue ?? 1))
        guard bytes > Self.chunkBytes else { return nil }
        return UncheckedQuestion(
            kind: .splitting, remedy: .sample,
            reason:
                "The largest value could hold \(Figure.bytes(bytes)), but is in only \(counted(largestCount, "document"))."
        )
    }

    private func inserts(_ chunks: SampleChunks, order: ArrivalOrder?) -> UncheckedQuestion? {
        guard !chunks.alwaysGrows else { return nil }
        var question = UncheckedQuestion(kind: .inserts, remedy: .order)
        let first = chunks.columns[0]
        let isTime =
            first.examples.contains { $0.type == .date || $0.type == .timestamp } || first.textDateDigits != nil
        // Unlike a date, trusted ObjectIds would have revealed a counter.
        let hasTrustedIDs = order?.field == "_id" && order?.certainty == .plausible
        let mayGrow = isTime || !hasTrustedIDs && first.looksLikeCounter
        if mayGrow, !isHot, !pattern.fields[0].hashed, order?.certainty != .given {
            question.reason = "If documents arrive in the order of \(first.name), one chunk takes all inserts."
        }
        guard let order else { return question }
        guard hottestChunk != nil else {
            return UncheckedQuestion(kind: .inserts, remedy: .sample, reason: question.reason)
        }
        if order.certainty == .doubtful, question.reason == nil, !has(.monotonic, .bursts, .hotChunk) {
            question.reason = "They spread if documents arrive in the order of \(order.field)."
        }
        return order.certainty == .doubtful || question.reason != nil ? question : nil
    }

    private func targeting(_ asked: [SampleQuery]) -> UncheckedQuestion? {
        guard !queries.isEmpty else { return UncheckedQuestion(kind: .queries, remedy: .query) }
        if let join = asked.firstIndex(where: \.example.hasJoin) {
            return UncheckedQuestion(
                kind: .queries, remedy: .query,
                reason: "Query \(join + 1) has a join or union, whose reads must be compared as separate queries.")
        }
        // A range outside the data needs one chunk, however wide it is.
        let empty = queries.indices.first {
            queries[$0].kind == .range && !queries[$0].isScattered && asked[$0].matchesNothing
        }
        return empty.map {
            UncheckedQuestion(
                kind: .queries, remedy: .query, reason: "Query \($0 + 1) needs values that occur in the file.")
        }
    }

    /// A field with so few values is often a status.
    private func changes(_ first: SampleColumn, _ options: KeyComparison.Options) -> UncheckedQuestion? {
        let count = first.ranged.count
        guard options.updates.isEmpty, verdict != .ruledOut, count <= 20,
            first.values.count >= 10 * count
        else { return nil }
        return UncheckedQuestion(
            kind: .changes, remedy: .query,
            reason:
                "Does \(first.name) ever change? MongoDB refuses an updateMany that changes it, so give your updates too."
        )
    }

    private func acceptance(_ chunks: SampleChunks) -> UncheckedQuestion? {
        let column = chunks.columns.first { column in
            let texts = column.texts
            return 2 * texts.count { $0.hasPrefix("[") && $0.hasSuffix("]") } > texts.count
        }
        guard refused == nil, let column else { return nil }
        return UncheckedQuestion(
            kind: .acceptance, remedy: .read, reason: "\(column.name) is text that looks like an array.")
    }
}
