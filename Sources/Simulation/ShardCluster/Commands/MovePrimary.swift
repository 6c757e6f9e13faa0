import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// A movePrimary in progress.
struct MovingPrimary: Sendable, Hashable {
    let database: String
    let operation: OperationID
    /// The copies are complete, and reads and writes wait until the catalog has the new primary.
    var isCritical = false
}

extension Cluster {
    /// movePrimary: copies a database's unsharded collections to another shard, which becomes its primary.
    mutating func movePrimary(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["to"])
        let database = try arguments.subject()
        let to = try arguments.require(arguments.string("to"), "to")
        guard !["admin", "config", "local"].contains(database) else {
            throw .invalidOptions("Can't move primary for \(database) database")
        }
        guard let entry = catalog.database(database) else {
            throw .namespaceNotFound("database \(database) not found")
        }
        let target: ShardID
        do throws(CommandError) { target = try findShard(to) } catch {
            throw error.inside("requested primary shard \(to) does not exist")
        }
        guard target != entry.primary else { return .reply(success(), latency: CommandCosts.catalogRead) }
        guard !self[target].isDraining else {
            throw .shardNotFound("Requested primary shard \(to) is draining")
        }
        guard !movingPrimaries.contains(where: { $0.database == database }) else {
            throw .conflictingOperationInProgress("movePrimary of \(database) is already in progress")
        }
        let share = unsharded(in: database, on: entry.primary)
        let operation = operations.open(.movingPrimary(database: database, to: target))
        movingPrimaries.append(MovingPrimary(database: database, operation: operation))
        logConfigChange("movePrimary.start", database, details: primaryDetails(from: entry.primary, to: target))
        let span = cloneTime(of: share)
        events.schedule(.movePrimaryCopied(operation), at: now + span)
        return .waiting(operation)
    }

    /// Runs when the copies are complete, and again at the end of the critical section, when the recipient takes over.
    /// It waits while one of the shards or the config servers cannot commit, or the shards cannot reach each other.
    mutating func continueMovePrimary(_ operation: OperationID) {
        guard let place = movingPrimaries.firstIndex(where: { $0.operation == operation }) else { return }
        guard canContinue(operation) else {
            return events.schedule(.movePrimaryCopied(operation), at: now + MigrationTimes.faultPollInterval)
        }
        if movingPrimaries[place].isCritical {
            movingPrimaries.remove(at: place)
            finishMovePrimary(operation)
            return retryAfterCriticalSection()
        }
        movingPrimaries[place].isCritical = true
        events.schedule(.movePrimaryCopied(operation), at: now + MigrationTimes.commit)
    }

    private func canContinue(_ operation: OperationID) -> Bool {
        guard case .movingPrimary(let database, let target) = operations[operation],
            let source = catalog.database(database)?.primary, self[target].state != .removed
        else { return true }
        return configCanCommit && shardCanCommit(source) && shardCanCommit(target) && isLinked(source, target)
    }

    /// The old primary drops the copied collections.
    private mutating func finishMovePrimary(_ operation: OperationID) {
        guard case .movingPrimary(let database, let target) = operations[operation] else { return }
        guard let entry = catalog.database(database), self[target].state != .removed else {
            return answer(operation, CommandError.namespaceNotFound("database \(database) not found").reply)
        }
        let source = entry.primary
        for name in self[source].collections.names
        where name.database == database && catalog.collections[name] == nil {
            saveUndoCopy(of: name, on: target)
            saveUndoCopy(of: name, on: source)
            shards[target.slot].collections[name] = self[source].collections[name]
            shards[target.slot].collections[name]?.files = FileSizes()
            shards[source.slot].collections[name] = nil
            recordCollectionChange(of: name, "movePrimary", on: target)
            recordCollectionChange(of: name, "movePrimary", on: source)
        }
        catalog.setPrimary(of: database, to: target)
        logConfigChange("movePrimary", database, details: primaryDetails(from: source, to: target))
        answer(operation, success())
    }

    /// Refuses changes to a collection that movePrimary is copying. O(1) while none is running.
    ///
    /// - Throws: MovePrimaryInProgress (319).
    func requireNoMovePrimary(_ name: Namespace) throws(CommandError) {
        guard !movingPrimaries.isEmpty, movingPrimaries.contains(where: { $0.database == name.database }),
            !catalog.collections.contains(name)
        else { return }
        throw CommandError(.movePrimaryInProgress, "movePrimary is in progress for namespace \(name)")
    }

    /// Whether reads and writes of a collection wait for a movePrimary.
    func isInCriticalSectionOfMovePrimary(_ name: Namespace) -> Bool {
        movingPrimaries.contains { $0.database == name.database && $0.isCritical }
            && !catalog.collections.contains(name)
    }

    private func unsharded(in database: String, on shard: ShardID) -> DocumentTotals {
        var documents = 0
        var bytes: Int64 = 0
        for (name, stored) in self[shard].collections
        where name.database == database && catalog.collections[name] == nil {
            documents += stored.weightedCount
            bytes += stored.weightedBytes
        }
        return DocumentTotals(count: documents, bytes: bytes)
    }

    private func primaryDetails(from: ShardID, to: ShardID) -> BSONDocument {
        ["from": .string(self[from].name), "to": .string(self[to].name)]
    }
}
