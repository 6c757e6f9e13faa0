import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// How often operations have used one index on one shard.
struct IndexUse: Sendable {
    let shard: ShardID
    let index: String
    /// When the index was built; nil if it was created with the collection or by a migration.
    var since: Micros?
    var count: Int64 = 0
}

extension Cluster {
    /// Counts a query on the indexes that its plans scan.
    ///
    /// - Parameter plans: The plans for the source's parts, if the caller has them.
    mutating func recordIndexUse(of name: Namespace, _ source: ReadSource, _ query: FindQuery, plans: [AccessPlan] = [])
    {
        let field = query.sort == nil && query.hint == nil ? query.matcher.equalities?.only?.0 : nil
        for (place, part) in source.parts.enumerated() {
            if plans.isEmpty, part.plan == nil, let field, let index = part.stored.completeIndex(ascending: field) {
                noteUse(ofIndex: index, of: name, on: part.shard)
                continue
            }
            let plan =
                place < plans.count
                ? plans[place]
                : try? part.access(query.matcher, sort: query.sort, hint: query.hint, limits: query.limits)
            switch plan?.route {
            case .index(let scan): noteUse(ofIndex: scan.index.name, of: name, on: part.shard)
            case .union(let scans): for scan in scans { noteUse(ofIndex: scan.index.name, of: name, on: part.shard) }
            case .branches:
                for scan in plan?.branchScans ?? [] { noteUse(ofIndex: scan.index.name, of: name, on: part.shard) }
            case .scan, nil: break
            }
        }
    }

    mutating func noteUse(ofIndex index: String, of name: Namespace, on shard: ShardID) {
        changeUse(ofIndex: index, of: name, on: shard) { $0.count += 1 }
    }

    /// Resets the usage count for a new index, which may reuse the name of a dropped one.
    mutating func resetUse(ofIndex index: String, of name: Namespace, on shard: ShardID) {
        let fresh = IndexUse(shard: shard, index: index, since: now)
        changeUse(ofIndex: index, of: name, on: shard) { $0 = fresh }
    }

    mutating func changeUse(
        ofIndex index: String, of name: Namespace, on shard: ShardID, _ change: (inout IndexUse) -> Void
    ) {
        let isKnown = indexUses.update(name) { uses in
            guard let place = uses.firstIndex(where: { $0.shard == shard && $0.index.hasSameBytes(as: index) }) else {
                return false
            }
            change(&uses[place])
            return true
        }
        guard isKnown != true else { return }
        var use = IndexUse(shard: shard, index: index)
        change(&use)
        let stored = self[shard].collections[name]?.indexes.map(\.name) ?? []
        let kept = (indexUses[name] ?? []).filter { $0.shard != shard || stored.contains($0.index) }
        indexUses[name] = kept + [use]
    }

    /// The results of a leading `$indexStats`, one document per index and shard; nil for any other first stage.
    ///
    /// - Throws: 28803 for options, CommandNotSupportedOnView (166).
    func indexStatistics(
        _ stage: BSONValue?, of name: Namespace, _ request: CommandRequest
    ) throws(CommandError) -> [BSONDocument]? {
        guard let (stageName, operand) = stage?.document?.first, SourceStage(rawValue: stageName) == .indexStatistics
        else { return nil }
        guard operand.document?.isEmpty == true else {
            throw .location(28803, "The $indexStats stage specification must be an empty object")
        }
        try requireNoView(name)
        if let entries = configIndexStatistics(of: name) { return entries }
        return reportingShards(request).flatMap { shard in
            let member = self[shard, self[shard].acting]
            return (self[shard].collections[name]?.indexes ?? []).map { spec -> BSONDocument in
                let use = indexUses[name]?.first { $0.shard == shard && spec.isNamed($0.index) }
                let since = use?.since ?? self[shard].joinedAt
                var entry: BSONDocument = [
                    "name": .string(spec.name), "key": .document(spec.key), "host": .string(member.host),
                    "accesses": ["ops": .int64(use?.count ?? 0), "since": .date(VirtualDate.ms(since))],
                ]
                if topology.sharded { entry.append("shard", .string(self[shard].name)) }
                entry.append("spec", .document(spec.document))
                return entry
            }
        }
    }

    /// The shards whose statistics a node reports: all through a router, else its own.
    func reportingShards(_ request: CommandRequest) -> [ShardID] {
        switch request.node {
        case .primary(let shard), .member(let shard, _): [shard]
        default: activeShards
        }
    }
}

extension StoredCollection {
    /// The name of the index that the fast paths use for an equality.
    func completeIndex(ascending field: String) -> String? {
        guard let place = position(ofAscending: field), storedIndexes[place].isComplete else { return nil }
        return storedIndexes[place].definition.spec.name
    }
}
