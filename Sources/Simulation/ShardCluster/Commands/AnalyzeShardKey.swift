import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// analyzeShardKey: the cardinality, frequency and monotonicity of a key's values.
    ///
    /// It also says how the queries that configureQueryAnalyzer has sampled would be routed.
    mutating func analyzeShardKey(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(
            request, fields: ["key", "keyCharacteristics", "readWriteDistribution", "sampleRate", "sampleSize"])
        let name = try arguments.namespace()
        let pattern = try ShardKeyPattern(arguments.require(arguments.document("key"), "key"))
        let wantsKey = try arguments.bool("keyCharacteristics") ?? true
        let wantsQueries = try arguments.bool("readWriteDistribution") ?? true
        guard wantsKey || wantsQueries else {
            throw .invalidOptions("Cannot set both 'keyCharacteristics' and 'readWriteDistribution' to false")
        }
        guard exists(name) else { throw .namespaceNotFound("Namespace \(name) does not exist") }
        contact(
            owners(of: name),
            preferring: running.context.hasPreference ? nil : ReadPreference(mode: .secondaryPreferred))
        var reply = BSONDocument()
        var examined = 0
        let shares = donors(of: name).map(\.stored)
        for share in shares { try Self.requireNoArrays(in: share, pattern) }
        if wantsKey, let key = try KeyCharacteristics(shares, pattern, sampleSize: sampleSize(arguments, of: name)) {
            examined = key.frequencies.sampled
            reply.append("keyCharacteristics", .document(key.document))
        } else if !wantsQueries {
            throw .illegalOperation(
                "Cannot analyze the characteristics of a shard key that does not have a supporting index")
        }
        if wantsQueries {
            appendDistributions(of: name, by: pattern, to: &reply)
        }
        return .reply(success(reply), latency: DocumentCosts.count(examined))
    }

    private func appendDistributions(of name: Namespace, by pattern: ShardKeyPattern, to reply: inout BSONDocument) {
        let samples = querySamplers[name]?.samples ?? []
        let (reads, writes) = CommandTable.sampledCommands
        let donors = samples.isEmpty ? [] : donors(of: name)
        var constants = constants()
        constants.collation = defaultCollation(of: name)
        func distribution(_ commands: [String]) -> QueryDistribution {
            QueryDistribution(samples.filter { commands.contains($0.commandName) }, pattern, constants, of: donors)
        }
        reply.append("readDistribution", .document(distribution(reads).reads(by: reads)))
        reply.append("writeDistribution", .document(distribution(writes).writes(by: writes)))
    }

    private static func requireNoArrays(in share: StoredCollection, _ pattern: ShardKeyPattern) throws(CommandError) {
        WorkMeter.spend((share.count - share.bulkCount) / 4)
        let paths = pattern.fields.flatMap { field in field.path.indices.map { Array(field.path[...$0]) } }
        try share.withoutBulk.forEach(.collectionScan) { (_, document) throws(CommandError) in
            guard let path = paths.first(where: { document.value(at: $0)?.array != nil }) else { return true }
            throw .badValue("The shard key contains an array field '\(path.joined(separator: "."))'")
        }
    }

    /// Number of documents to sample; nil for all.
    private func sampleSize(_ arguments: CommandArguments, of name: Namespace) throws(CommandError) -> Int? {
        let rate = arguments["sampleRate"]?.double
        if let size = try arguments.integer("sampleSize") {
            guard rate == nil else { throw .invalidOptions("Cannot specify both 'sampleRate' and 'sampleSize'") }
            guard size > 0 else { throw .badValue("BSON field 'analyzeShardKey.sampleSize' value must be > 0") }
            return Int(clamping: size)
        }
        guard let rate else { return nil }
        guard rate > 0, rate <= 1 else {
            throw .badValue("BSON field 'analyzeShardKey.sampleRate' value must be > 0 and <= 1")
        }
        let all = donors(of: name).reduce(0) { $0 + $1.stored.count }
        return max(1, Int(Double(all) * rate))
    }
}

/// Cardinality, frequency and monotonicity of a shard key.
struct KeyCharacteristics {
    private let total: DocumentTotals
    let frequencies: KeyFrequencies
    private let isUnique: Bool
    /// The correlation between key order and insertion order; nil where it is unknown.
    private var correlation: Double?

    /// The server's `analyzeShardKeyMonotonicityCorrelationCoefficientThreshold`.
    private static let monotonic = 0.7

    /// Nil if no index supports the key.
    ///
    /// - Throws: IllegalOperation (20) for an empty collection.
    init?(
        _ shares: [StoredCollection], _ pattern: ShardKeyPattern, sampleSize: Int?
    ) throws(CommandError) {
        total = shares.reduce(DocumentTotals()) { $0 + DocumentTotals(count: $1.count, bytes: $1.dataBytes) }
        guard total.count > 0 else {
            throw .illegalOperation("Cannot analyze the characteristics of a shard key for an empty collection")
        }
        let indexes = (shares.first?.storedIndexes ?? []).filter { $0.filter == nil && !$0.isMultikey }.map(\.spec)
            .filter { !$0.sparse && !$0.hidden && $0.collation.isSimple && pattern.isPrefix(of: $0.key) }
        guard !indexes.isEmpty else { return nil }
        isUnique = indexes.contains { ($0.unique || $0.name == "_id_") && $0.key.keys == pattern.fields.map(\.name) }
        frequencies = try KeyFrequencies(shares, pattern, sampleSize: sampleSize ?? total.count)
        let isOrdered = indexes.contains { $0.key.values.prefix(pattern.fields.count).allSatisfy(\.isNumber) }
        if pattern.hasHashedPrefix {
            correlation = 0
        } else if isOrdered, !pattern.isHashed, let largest = shares.max(by: { $0.count < $1.count }),
            largest.bulkCount == 0
        {
            correlation = try Self.correlation(of: pattern, in: largest)
        }
    }

    /// Pearson's coefficient of the documents' ranks by key and by insertion.
    private static func correlation(
        of pattern: ShardKeyPattern, in share: StoredCollection
    ) throws(CommandError) -> Double? {
        var keys: [(key: KeyString, place: Int)] = []
        try share.forEach(.collectionScan) { (_, document) throws(CommandError) in
            let value = try pattern.extract(from: document)
            keys.append((KeyString(value.map(\.value), directions: []), keys.count))
            return true
        }
        guard keys.contains(where: { $0.key != keys[0].key }) else { return 0 }
        keys.sort { $0.key != $1.key ? $0.key < $1.key : $0.place < $1.place }
        let mean = Double(keys.count - 1) / 2
        var product = 0.0
        var square = 0.0
        for (rank, sample) in keys.enumerated() {
            product += (Double(rank) - mean) * (Double(sample.place) - mean)
            square += (Double(rank) - mean) * (Double(rank) - mean)
        }
        return product / square
    }

    var document: BSONDocument {
        var monotonicity = BSONDocument()
        if let correlation {
            monotonicity.append("recordIdCorrelationCoefficient", .double(correlation))
            let isMonotonic = abs(correlation) >= Self.monotonic
            monotonicity.append("type", isMonotonic ? "monotonic" : "not monotonic")
        } else {
            monotonicity.append("type", "unknown")
        }
        return [
            "numDocsTotal": .int64(Int64(total.count)), "avgDocSizeBytes": .int64(total.bytes / Int64(total.count)),
            "numDocsSampled": .int64(Int64(frequencies.sampled)), "isUnique": .bool(isUnique),
            "numDistinctValues": .int64(Int64(frequencies.distinct)),
            "mostCommonValues": .array(
                frequencies.mostCommon.map { ["value": .document($0.value), "frequency": .int64(Int64($0.frequency))] }),
            "monotonicity": .document(monotonicity),
        ]
    }
}
