import BSON
import QueryLanguage
import ShardStorage

extension Cluster {
    /// Fast path for `{find: C, filter: {KEY: value}}` on a ranged shard key of one field: one seek on one shard.
    ///
    /// Nil for anything else. The general path gives the same reply.
    mutating func findByKey(_ request: CommandRequest) throws(CommandError) -> CommandOutcome? {
        guard case .router(let router) = request.node, accessLog == nil, readsNewest(request),
            let lookup = KeyLookup(request.document)
        else { return nil }
        let name = try request.namespace()
        guard case .sharded(let table)? = placement(of: name, router: router), table.pattern.fields.count == 1,
            !table.pattern.isHashed, UTF8Order.equal(table.pattern.fields[0].name, lookup.field)
        else { return nil }
        if hasDefaultCollations, !defaultCollation(of: name).isSimple { return nil }
        let key = KeyString(lookup.value)
        let refusals = routers[router].staleConfigErrors
        guard let shard = try? shardOwning(name, key: key, router: router) else { return nil }
        // The refreshed table may have another shard key.
        guard routers[router].staleConfigErrors == refusals else { return nil }
        if hiddenRanges(of: name, on: shard) != nil { return nil }
        let maximum = min(lookup.limit, CrudLimits.firstBatch) + 1
        let found = shards[shard.slot].collections.read(name) { stored -> [BSONDocument]? in
            if stored.hasSeveralIndexes(on: lookup.field) { return nil }
            return stored.documents(with: key, in: lookup.field, maximum: maximum)
        }
        guard case .some(.some(let documents)) = found, documents.count <= CrudLimits.firstBatch,
            !needsSeveralBatches(documents)
        else { return nil }
        countRouted(.query, on: shard)
        if let index = shards[shard.slot].collections.read(name, { $0.completeIndex(ascending: lookup.field) }) ?? nil {
            noteUse(ofIndex: index, of: name, on: shard)
        }
        let batch = lookup.limit < documents.count ? Array(documents.prefix(lookup.limit)) : documents
        var statistics = ReadStatistics()
        statistics.keysExamined = documents.count
        statistics.documentsExamined = documents.count
        statistics.returned = batch.count
        let latency = DocumentCosts.read([statistics])
        if mayRecord(request, cost: latency), let stored = self[shard].collections[name],
            let query = try? findQuery(Self.findArguments(request), on: name)
        {
            let part = ReadSource.Part(shard: shard, stored: stored, hidden: nil)
            let source = ReadSource(parts: [part], pattern: table.pattern)
            noteSearch(query, of: name, in: source, request, cost: latency, statistics: [statistics])
        }
        return .reply(success(Self.reply(firstBatch: batch, id: 0, namespace: name.text)), latency: latency)
    }

    /// Whether a find reads the newest data on any member: no replica set is disturbed, and it names no cluster time.
    private func readsNewest(_ request: CommandRequest) -> Bool {
        let concern = request.readConcern
        if concern == .implicit { return running.context.node == nil }
        return disturbedSets == 0 && topology.shardRegions.isEmpty && network.hasNoFaults && running.transaction == nil
            && request.readPreference == nil
            && (concern.level == .local || concern.level == .majority)
            && concern.afterClusterTime == nil && concern.atClusterTime == nil
    }
}

/// A find with nothing but one field's value and a limit.
private struct KeyLookup {
    private(set) var field = ""
    private(set) var value = BSONValue.null
    private(set) var limit = Int.max

    private static let ignoredFields: [StaticString] = [
        "lsid", "$db", "$clusterTime", "singleBatch", "comment", "maxTimeMS", "readConcern",
    ]

    /// Nil for a command with any other option, or whose filter is not one equality to a plain value.
    init?(_ command: BSONDocument) {
        guard command.withCursor({ read(&$0) }) else { return nil }
    }

    private mutating func read(_ cursor: inout BSONCursor) -> Bool {
        var hasFilter = false
        _ = cursor.next()
        while cursor.next() {
            if cursor.keyEquals("filter") {
                guard cursor.type == .document, readFilter(cursor.nested) else { return false }
                hasFilter = true
            } else if cursor.keyEquals("limit") {
                guard let count = cursor.value.int64, count >= 0 else { return false }
                limit = count == 0 ? .max : Int(clamping: count)
            } else if !Self.ignoredFields.contains(where: { cursor.keyEquals($0) }) {
                return false
            }
        }
        return hasFilter
    }

    private mutating func readFilter(_ start: BSONCursor) -> Bool {
        var cursor = start
        guard cursor.next() else { return false }
        field = cursor.key
        value = cursor.value
        return !cursor.next() && Self.isPlain(value) && !FieldNames.startsWithDollar(field)
    }

    private static func isPlain(_ value: BSONValue) -> Bool {
        switch value {
        case .int32, .int64, .double, .string, .objectID, .date, .bool: !MatchComparison.isNaN(value)
        default: false
        }
    }
}
