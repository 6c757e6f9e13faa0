import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// validate: counts a collection's documents and index keys on each shard, and the documents that its validator would
    /// refuse. The sandbox's storage cannot be corrupt.
    mutating func validate(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        // The server ignores unknown options.
        let options = request.document
        let name = try request.namespace()
        guard !catalog.views.contains(name) else {
            throw CommandError(.commandNotSupportedOnView, "Cannot validate a view")
        }
        guard options["repair"]?.truthy != true else {
            throw .invalidOptions(
                "Running the validate command with { repair: true } can only be performed in standalone mode.")
        }
        if options["background"]?.truthy == true, options["full"]?.truthy == true {
            throw .invalidOptions(
                "Running the validate command with both { background: true } and { full: true } is not supported.")
        }
        let isOnlyMetadata = options["metadata"]?.truthy == true
        var raw = BSONDocument()
        var documents = 0
        let budget = computesBulkReads ? StepBudget() : nil
        for shard in contactTargets(of: name, request) {
            guard let stored = self[shard].collections[name] else { continue }
            documents = max(documents, stored.count)
            let refused = isOnlyMetadata ? 0 : try stored.refusedCount(budget)
            var report = stored.validationReport(isOnlyMetadata: isOnlyMetadata, refused: refused, at: clock.latest)
            if !request.isOnRouter { return .reply(success(report), latency: DocumentCosts.count(documents)) }
            report.append("ok", .double(1))
            raw.append(self[shard].name, .document(report))
        }
        guard let first = raw.first?.value.document else {
            throw .namespaceNotFound("Collection '\(name)' does not exist to validate.")
        }
        var reply: BSONDocument = isSharded(name) ? ["valid": true] : first.setting("ok", nil)
        reply.append("raw", .document(raw))
        return .reply(success(reply), latency: DocumentCosts.count(documents))
    }

    private mutating func contactTargets(of name: Namespace, _ request: CommandRequest) -> [ShardID] {
        contact(owners(of: name))
        switch request.node {
        case .primary(let shard), .member(let shard, _): return [shard]
        default: return owners(of: name)
        }
    }

    /// dataSize: the documents of a collection, or of a range of its keys.
    mutating func dataSize(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["keyPattern", "min", "max", "estimate"])
        let name = try arguments.namespace()
        try requireNoView(name)
        let (min, max) = (try arguments.document("min"), try arguments.document("max"))
        if min != nil, max == nil { throw .badValue("Max must be set if min is set.") }
        if max != nil, min == nil { throw .badValue("Min must be set if max is set.") }
        var totals = DocumentTotals()
        for shard in contactTargets(of: name, request) {
            guard let stored = self[shard].collections[name] else { continue }
            guard let min, let max else {
                totals = totals + stored.weightedTotals
                continue
            }
            let pattern = try ShardKeyPattern(
                try arguments.document("keyPattern") ?? BSONDocument(min.keys.map { ($0, 1) }))
            guard let index = stored.keyIndex(for: pattern) else {
                throw .operationFailed("Couldn't find valid index containing key pattern")
            }
            let range = ShardKeyRange(min: try pattern.bound(min), max: try pattern.bound(max))
            totals = totals + stored.weight.scaled(stored.totals(in: pattern.keyRange(range), keyIndex: index))
        }
        let reply: BSONDocument = [
            "size": .int64(totals.bytes), "numObjects": .int64(Int64(totals.count)), "millis": .int64(0),
        ]
        return .reply(success(reply), latency: DocumentCosts.count(totals.count))
    }
}

extension StoredCollection {
    /// One shard's reply to validate.
    fileprivate func validationReport(isOnlyMetadata: Bool, refused: Int, at time: BSONTimestamp) -> BSONDocument {
        var report: BSONDocument = [
            "ns": .string(namespace), "uuid": .binary(BSONBinary(subtype: 4, bytes: uuid)),
        ]
        if !isOnlyMetadata {
            report.append("nInvalidDocuments", 0)
            report.append("nNonCompliantDocuments", .integer(refused))
            report.append("nrecords", .integer(count))
            report.append("nIndexes", .integer(indexes.count))
            report.append(
                "keysPerIndex",
                .document(BSONDocument(storedIndexes.map { ($0.spec.name, .integer($0.tree.count + bulkCount)) })))
            report.append(
                "indexDetails", .document(BSONDocument(indexes.map { ($0.name, ["valid": true]) })))
        }
        report.append("valid", true)
        report.append("repaired", false)
        if !isOnlyMetadata { report.append("readTimestamp", .timestamp(time)) }
        let warning: BSONValue =
            "Detected one or more documents not compliant with the collection's schema. Check logs for log id 5363500."
        report.append("warnings", .array(refused > 0 ? [warning] : []))
        for name in ["errors", "extraIndexEntries", "missingIndexEntries", "corruptRecords"] {
            report.append(name, [])
        }
        return report
    }

    /// Documents that the validator does not accept.
    fileprivate func refusedCount(_ budget: StepBudget?) throws(CommandError) -> Int {
        guard let validator = options?.validator else { return 0 }
        var refused = 0
        try budget?.require(bulkCount)
        try forEach(.collectionScan) { (record, document) throws(CommandError) in
            if record == nil { try budget?.take(examining: document) }
            if !validator.accepts(document) { refused += 1 }
            return true
        }
        return refused
    }
}
