import BSON
import QueryLanguage
import SimKernel

extension Cluster {
    /// Blocks a command while one of its shards is in a critical section or locked by fsync; nil if it can run.
    mutating func awaitCriticalSection(
        _ request: CommandRequest, isWrite: Bool, limit: Micros?
    ) -> OperationID? {
        guard !migrations.active.isEmpty || resharding != nil || !movingPrimaries.isEmpty || processes.hasLocks,
            isBlocked(request, isWrite: isWrite)
        else { return nil }
        let operation = operations.open(.awaitingCriticalSection(request))
        if let limit { events.schedule(.blockedCommandExpires(operation), at: now + limit) }
        return operation
    }

    /// Retries the blocked commands in order of arrival once a critical section or a lock has ended.
    mutating func retryAfterCriticalSection() {
        for id in operations.ids {
            guard case .awaitingCriticalSection(let request) = operations[id],
                let definition = request.definition,
                !isBlocked(request, isWrite: definition.isWrite)
            else { continue }
            switch start(request) {
            case .reply(let reply, let latency): answer(id, reply, latency: latency)
            case .waiting(let other): operations[id] = .following(other)
            }
        }
    }

    /// Ends a blocked command whose `maxTimeMS`, or whose wait for the config servers, has expired.
    mutating func expireBlocked(_ operation: OperationID) {
        let isOverdue = CommandError.timeLimitExceeded
        switch operations[operation] {
        case .awaitingCriticalSection, .buildingIndex: answer(operation, isOverdue.reply, latency: 0)
        case .awaitingConfig(_, let until):
            answer(operation, (now < until ? isOverdue : noConfigPrimary).reply, latency: 0)
        default: break
        }
    }

    /// Whether a targeted shard is in a critical section of the collection, or locked by fsync.
    private func isBlocked(_ request: CommandRequest, isWrite: Bool) -> Bool {
        if request.definition?.target == .operations {
            return writes(in: request).contains { isBlocked($0, isWrite: isWrite) }
        }
        if processes.hasLocks, awaitsFsyncUnlock(request) { return true }
        if awaitsResharding(request) { return true }
        guard let target = request.definition?.target, let name = try? request.namespace(),
            case .router = request.node
        else { return false }
        if isInCriticalSectionOfMovePrimary(name) { return true }
        if let resharding, resharding.namespace == name, isWrite ? resharding.blocksWrites : resharding.blocksReads {
            return true
        }
        let blocked = migrations.active.filter { $0.namespace == name }.flatMap {
            isWrite ? $0.shardsWithoutWrites : $0.shardsWithoutReads
        }
        guard !blocked.isEmpty, let table = catalog.collections[name]?.table else { return false }
        return shards(of: target, request, in: table).contains(where: blocked.contains)
    }

    /// Whether a command needs the DDL lock that a resharding holds until it ends.
    private func awaitsResharding(_ request: CommandRequest) -> Bool {
        guard let resharding, request.isOnRouter, request.traits.contains(.waitsForResharding) else { return false }
        return (try? request.namespace()) == resharding.namespace
    }

    /// Whether a command would write to a process that fsync has locked.
    private func awaitsFsyncUnlock(_ request: CommandRequest) -> Bool {
        let changesDocuments = request.traits.contains(.changesDocuments)
        guard changesDocuments || request.traits.contains(.waitsForFsyncUnlock) || Self.writes(request) else {
            return false
        }
        switch request.node {
        case .primary(let shard): return isLocked(shard)
        case .member: return processes.locks(at: host(of: request.node)) > 0
        case .router:
            guard changesDocuments, let target = request.definition?.target, let name = try? request.namespace() else {
                return isLockedSomewhere
            }
            guard let table = catalog.collections[name]?.table else {
                return catalog.database(name.database).map { isLocked($0.primary) } ?? isLockedSomewhere
            }
            return shards(of: target, request, in: table).contains(where: isLocked)
        default: return false
        }
    }

    /// The shards that a command targets. An invalid command targets none, so that it runs and fails.
    func shards(of target: DocumentTarget, _ request: CommandRequest, in table: RoutingTable) -> [ShardID] {
        // Every collation other than simple targets the same shards.
        let isCollated = target.hasCollation(in: request.document)
        let collation = isCollated ? Collation.english : defaultCollation(of: table.namespace)
        return target.documents(in: request.document).flatMap { document -> [ShardID] in
            if target == .newDocuments {
                return (try? table.pattern.key(of: document)).map { [table.shard(owning: $0)] } ?? []
            }
            guard let matcher = try? Matcher(document, constants: .comparing(by: collation)) else { return [] }
            return table.shards(matching: matcher)
        }
    }
}
