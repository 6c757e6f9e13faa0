import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// The data of a read: the part of a collection on each targeted shard, and the orphans to filter out.
///
/// It is a snapshot: a cursor that keeps it does not see later writes.
struct ReadSource: Sendable {
    final class Part: Sendable {
        let shard: ShardID
        let stored: StoredCollection
        /// Ranges of orphans.
        let hidden: [ShardKeyRange]?
        /// Whether it has generated documents, and reads may be computed from their rule.
        let computesBulk: Bool
        /// The plan of the command's query, once the planner has chosen it.
        let plan: AccessPlan?
        let fetching: Fetching
        let log: AccessLog.Search?

        init(
            shard: ShardID, stored: StoredCollection, hidden: [ShardKeyRange]?, computesBulk: Bool = false,
            plan: AccessPlan? = nil, fetching: Fetching = .scanned, log: AccessLog.Search? = nil
        ) {
            self.computesBulk = computesBulk && !stored.bulk.isEmpty
            self.shard = shard
            self.stored = stored
            self.hidden = hidden
            self.plan = plan
            self.fetching = fetching
            self.log = log
        }

        func following(_ plan: AccessPlan, fetching: Fetching, log: AccessLog.Search?) -> Part {
            Part(
                shard: shard, stored: stored, hidden: hidden, computesBulk: computesBulk, plan: plan,
                fetching: fetching, log: log)
        }

        /// The planner's choice, or else a plan by rule.
        func access(
            _ matcher: Matcher, sort: SortPattern? = nil, hint: BSONValue?, limits: IndexLimits? = nil
        ) throws(CommandError) -> AccessPlan {
            if let plan { plan } else { try RulePlanner.plan(stored, matcher, sort: sort, hint: hint, limits: limits) }
        }
    }

    /// Generated documents of the config database.
    let documents: [BSONDocument]?
    var parts: [Part]
    let pattern: ShardKeyPattern?
    /// Whether a targeted shard was omitted because it is unavailable.
    var isPartial = false
    /// Whether a read may omit work that a server does, but that cannot change the result. Not if it is counted.
    var takesShortcuts = true

    static let empty = ReadSource(parts: [], pattern: nil)

    init(parts: [Part], pattern: ShardKeyPattern?) {
        self.parts = parts
        self.pattern = pattern
        documents = nil
    }

    init(documents: [BSONDocument]) {
        parts = []
        pattern = nil
        self.documents = documents
    }

    /// Whether a stored document belongs to another shard.
    func isOrphan(_ document: BSONDocument, in part: Part) -> Bool {
        guard let hidden = part.hidden, let pattern, let key = try? pattern.key(of: document) else { return false }
        return hidden.contains { $0.contains(key) }
    }
}

extension Cluster {
    /// The parts that can contain matches, through a router or on one node directly.
    ///
    /// - Parameter isMultiWrite: Outside of transactions, a router sends such a write to one shard or else to all.
    mutating func source(
        of name: Namespace, for matcher: Matcher, _ request: CommandRequest, isMultiWrite: Bool = false
    ) throws(CommandError) -> ReadSource {
        if isProfile(name) { return ReadSource(documents: profileDocuments(of: name.database, at: request.node)) }
        if name.database == "config", ["transactions", "rangeDeletions"].contains(name.collection) {
            switch request.node {
            case .primary(let shard), .member(let shard, _):
                let isSessions = name.collection == "transactions"
                return ReadSource(documents: isSessions ? transactionDocuments(on: shard) : rangeDeletions(on: shard))
            default: return .empty
            }
        }
        if name.database == "config" { return ReadSource(documents: configDocuments(name.collection) ?? []) }
        if !catalog.views.isEmpty {
            if catalog.views.contains(name) { return try source(ofView: name, for: matcher, request) }
            if name.collection == Self.viewCollection {
                return ReadSource(documents: viewDocuments(of: name.database))
            }
        }
        let source: ReadSource
        switch request.node {
        case .router(let router):
            guard var owners = try shardsOwning(name, matching: matcher, router: router) else { return .empty }
            if isMultiWrite, owners.count > 1, running.transaction == nil {
                owners = try shardsOwning(name, nil, router: router)
            }
            source = try routedSource(of: name, for: matcher, owners: owners, request)
        case .primary(let shard), .member(let shard, _):
            try enter(shard, for: name, request)
            try requireUnprepared(name, matcher, on: [shard], request)
            source = try directSource(of: name, on: shard, request.node)
        case .config, .configMember, .server, .nowhere: return .empty
        }
        try refuseTableScans(of: name, in: source, for: matcher, request)
        return source
    }

    private mutating func routedSource(
        of name: Namespace, for matcher: Matcher, owners: [ShardID], _ request: CommandRequest
    ) throws(CommandError) -> ReadSource {
        let targets =
            request.omitsUnavailableShards
            ? owners.filter { select(running.context.preference, on: $0, for: request.node) != nil } : owners
        for shard in targets { try enter(shard, for: name, request) }
        try requireUnprepared(name, matcher, on: targets, request)
        running.work.targets = targets
        for shard in targets { countRouted(request.operationKind, on: shard) }
        let pattern = catalog.collections.read(name) { $0.pattern }
        let time = readTime(of: targets)
        if let time, time < clock.latest, let late = catalog.collections[name]?.arrival(after: time, on: targets) {
            // The shard that owned the range at that time is not queried: the read gets a newer time, or fails if it
            // specified `atClusterTime`.
            guard running.context.concern.atClusterTime == nil else { throw .staleChunkHistory(name, time) }
            running.context.block(on: .behind(slowest(of: targets) ?? late))
        }
        var parts: [ReadSource.Part] = []
        for shard in targets {
            guard let stored = try readable(name, on: shard, at: time) else { continue }
            let hidden = running.context.concern.level == .available ? nil : hiddenRanges(of: name, on: shard)
            parts.append(ReadSource.Part(shard: shard, stored: stored, hidden: hidden, computesBulk: computesBulkReads))
        }
        var source = ReadSource(parts: parts, pattern: pattern)
        source.isPartial = targets.count < owners.count
        return source
    }

    /// A directly addressed node returns all that it stores, including orphans.
    private mutating func directSource(
        of name: Namespace, on shard: ShardID, _ node: NodeAddress
    ) throws(CommandError) -> ReadSource {
        if name == .oplog {
            let entries = oplogEntries(on: shard, of: node)
            return ReadSource(documents: entries.map { $0.document(showsDiffs: topology.hasOplogDiffs) })
        }
        let time = readTime(of: [shard])
        guard let stored = try readable(name, on: shard, at: time) else { return .empty }
        return ReadSource(
            parts: [ReadSource.Part(shard: shard, stored: stored, hidden: nil, computesBulk: computesBulkReads)],
            pattern: catalog.collections.read(name) { $0.pattern })
    }

    /// A member's own oplog.
    func oplogEntries(on shard: ShardID, of node: NodeAddress) -> [OplogEntry] {
        guard case .member(_, let member) = node else {
            return self[shard].oplog.suffix(
                self[shard].oplog.count - oplogWindow(of: self[shard].acting, on: shard).lowerBound)
        }
        let oplog = self[shard].history(of: member).oplog
        return oplogWindow(of: member, on: shard).map { oplog[$0] }
    }

    /// `$$NOW` and similar constants for a command that starts now.
    func constants() -> ExpressionConstants {
        // Not drawn from the cluster's generator, so that a query does not change what happens later.
        var chance = generator
        let seed = chance.next() ^ UInt64(bitPattern: now) ^ clock.latest.raw
        var constants = ExpressionConstants(
            now: VirtualDate.ms(now), clusterTime: clock.latest, random: RandomNumbers(Generator(seed: seed)))
        if !users.users.isEmpty { constants.userRoles = userRoles(of: running.client) }
        return constants
    }
}
