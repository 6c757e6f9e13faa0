import BSON

/// The field that tells in which order documents arrived, and how far that can be trusted.
struct ArrivalOrder {
    enum Certainty {
        case given, plausible
        /// Results hold only if documents do arrive in this order.
        case doubtful
    }

    let field: String
    let certainty: Certainty
    var note: String?

    private static let ids: ArrivalOrder = ArrivalOrder(
        field: "_id", certainty: .plausible, note: "The order of arrival is taken from the ObjectIds in _id.")
    private static let maxImportSeconds: Double = 15 * 60

    /// The fields to try, the most likely first.
    static func guesses(from survey: [SampleColumn]) -> [ArrivalOrder] {
        let dates = survey.filter { $0.type == .date }
        guard let column = survey.first(where: \.isRisingID) else {
            return dates.count == 1 ? [guess(dates[0], because: "\(dates[0].name) is the only date field.")] : []
        }
        // The longest pauses are left out, because there may be several imports, and a few later documents.
        let pauses = zip(column.seconds.dropFirst(), column.seconds).map { $0 - $1 }.sorted()
        let busySeconds = pauses.dropLast(pauses.count / 20).reduce(0, +)
        let longer = dates.filter { $0.spanSeconds > max(10 * busySeconds, 60) }
        guard busySeconds <= maxImportSeconds else {
            let mayBeSlowImport = busySeconds < 86_400 && !dates.isEmpty && longer.count == dates.count
            let reason = "The ObjectIds in _id span far less time than the dates, perhaps because of an import."
            return [mayBeSlowImport ? doubtfulIDs(because: reason) : ids]
        }
        guard dates.isEmpty || !longer.isEmpty else { return [ids] }
        let reason = "The ObjectIds in _id were all generated within minutes, probably by an import."
        let complete = longer.filter { 10 * $0.nulls < $0.values.count }
        let date = complete.first(where: \.followsFile) ?? complete.first
        return (date.map { [guess($0, because: reason)] } ?? []) + [doubtfulIDs(because: reason)]
    }

    private static func doubtfulIDs(because reason: String) -> ArrivalOrder {
        ArrivalOrder(
            field: "_id", certainty: .doubtful,
            note: "\(reason) The figures for inserts hold only if documents arrive in the order of _id.")
    }

    private static func guess(_ date: SampleColumn, because reason: String) -> ArrivalOrder {
        let isPlausible = date.followsFile
        let result =
            isPlausible
            ? "The order of arrival is taken from \(date.name)."
            : "The file is not in the order of \(date.name), so that date may be unrelated to arrival, like a birthday. "
                + "The figures for inserts hold only if documents arrive in that order."
        return ArrivalOrder(
            field: date.name, certainty: isPlausible ? .plausible : .doubtful, note: "\(reason) \(result)")
    }
}

extension SampleColumn {
    /// Whether this is an `_id` with ObjectIds as drivers make them. Random ones would span 136 years.
    var isRisingID: Bool { name == "_id" && type == .objectID && spanSeconds < 80 * 365 * 86_400 }

    /// Whether the values are distinct whole numbers or ObjectIds, which are often issued in ascending order.
    var looksLikeCounter: Bool { [.int32, .int64, .objectID].contains(type) && isNearlyUnique }

    /// The times of the dates or ObjectIds, in order.
    fileprivate var seconds: [Double] {
        ranged.sorted.compactMap { position in
            if case .date(let ms) = values[position] { return Double(ms) / 1_000 }
            return values[position].objectID.map { Double($0.timestamp) }
        }
    }

    fileprivate var spanSeconds: Double {
        let times = seconds
        return (times.last ?? 0) - (times.first ?? 0)
    }

    /// Whether the values rise or fall through the documents, by Spearman's rank correlation.
    var followsFile: Bool {
        // Equal values keep their order, so they would always seem to follow it.
        guard 2 * ranged.frequency(ranged.mostFrequent) <= values.count else { return false }
        let count = Double(values.count)
        let squares = ranged.sorted.enumerated().map { Double($0 - $1) }.reduce(0) { $0 + $1 * $1 }
        let correlation = 1 - 6 * squares / (count * count * count - count)
        return abs(correlation) > 0.8
    }
}
