import Assertions
import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Registers a migration on both shards; events then run its phases.
    ///
    /// - Throws: ConflictingOperationInProgress (117) if a shard takes part in another one.
    mutating func startMigration(
        of range: ShardKeyRange, in entry: CollectionEntry, from: ShardID, to: ShardID,
        by requester: Migration.Requester,
        forceJumbo: Bool
    ) throws(CommandError) -> MigrationID {
        guard resharding?.namespace != entry.namespace else {
            throw .conflictingOperationInProgress("Collection is undergoing changes so moveChunk is not allowed.")
        }
        for shard in [from, to] {
            guard self[shard].replicaSet.primary != nil else { throw noPrimary(of: shard) }
            if let other = migrations.involving(shard) { throw conflict(on: shard, with: other) }
        }
        let id = MigrationID(number: migrations.next)
        migrations.next &+= 1
        migrations.active.append(
            Migration(
                id: id, namespace: entry.namespace, generation: entry.generation, from: from, to: to, range: range,
                requester: requester, forceJumbo: forceJumbo, startedAt: now, phaseBegan: now))
        log("moveChunk.start", on: from, entry.namespace.text, details: movementDetails(range, from: from, to: to))
        events.schedule(.migrationPhaseEnds(id), at: now + MigrationTimes.register)
        return id
    }

    /// Ends the current phase and enters the next one.
    mutating func endPhase(of id: MigrationID) {
        guard let index = migrations.index(of: id) else { return }
        let migration = migrations.active[index]
        guard let entry = catalog.collections[migration.namespace], entry.generation == migration.generation else {
            return fail(migration, .collectionGone(migration.namespace))
        }
        if let fault = fault(in: migration) { return fail(migration, fault) }
        guard !isStalled(migration) else { return stall(migration) }
        migrations.active[index].partitionedSince = nil
        switch migration.phase {
        case .registering: beginCloning(migration, of: entry)
        case .waitingForRangeDeletion(let since): awaitRangeDeletion(since: since, migration, of: entry)
        case .cloning(let documents, _): beginCatchingUp(migration, of: entry, cloned: documents)
        case .catchingUp: enter(.criticalSection(since: now), migration, for: MigrationTimes.criticalSection)
        case .criticalSection:
            enter(
                .committing(since: now, wasSent: configCanCommit(for: migration.from)), migration,
                for: MigrationTimes.commit)
        case .committing(_, let wasSent): receiveCommitReply(migration, of: entry, wasSent: wasSent)
        case .undecided(_, let wasSent): recoverCommit(of: migration, of: entry, wasSent: wasSent)
        case .releasing(let documents, let bytes): finish(migration, documents: documents, bytes: bytes)
        }
    }

    /// The index of a migration in `migrations.active`. Only a bug can make it nil: an active migration whose next
    /// event is never scheduled would keep both of its shards busy forever.
    func activeIndex(of migration: Migration) -> Int? {
        let index = migrations.index(of: migration.id)
        if index == nil { Assert.fail("migration \(migration.id.number) has ended") }
        return index
    }

    mutating func enter(_ phase: Migration.Phase, _ migration: Migration, for span: Micros) {
        guard let index = activeIndex(of: migration) else { return }
        if !phase.continues(migrations.active[index].phase) {
            migrations.active[index].completedSteps.append(
                Migration.CompletedStep(step: migrations.active[index].phase.step, end: now))
            migrations.active[index].phaseBegan = now
        }
        migrations.active[index].phase = phase
        events.schedule(.migrationPhaseEnds(migration.id), at: now + span)
    }

    private mutating func beginCloning(_ migration: Migration, of entry: CollectionEntry) {
        if holdsOrphans(in: migration.range, of: migration.namespace, on: migration.to) {
            return enter(.waitingForRangeDeletion(since: now), migration, for: MigrationTimes.rangeDeleterPollInterval)
        }
        let share = share(of: migration.range, in: entry, on: migration.from)
        if !migration.forceJumbo, let tooBig = chunkTooBig(share, migration.range, of: entry, on: migration.from) {
            // Finding a split point takes as long as several events.
            WorkMeter.spend(32)
            if case .balancer = migration.requester { splitOrMarkJumbo(migration.range, of: entry) }
            return fail(migration, tooBig)
        }
        enter(
            .cloning(documents: share.count, bytes: share.bytes), migration,
            for: cloneTime(ofRange: share, in: entry))
    }

    /// The recipient checks again whether its orphans in the range are deleted, until the timeout.
    private mutating func awaitRangeDeletion(since: Micros, _ migration: Migration, of entry: CollectionEntry) {
        if !holdsOrphans(in: migration.range, of: migration.namespace, on: migration.to) {
            beginCloning(migration, of: entry)
        } else if now - since >= span(.receiveChunkWaitForRangeDeleterTimeoutMS, of: .shard(migration.to)) {
            fail(migration, .rangeDeletionTimedOut)
        } else {
            enter(.waitingForRangeDeletion(since: since), migration, for: MigrationTimes.rangeDeleterPollInterval)
        }
    }

    /// Documents that were inserted into the range during cloning are transferred at the rate of cloning.
    private mutating func beginCatchingUp(_ migration: Migration, of entry: CollectionEntry, cloned: Int) {
        let arrived = max(0, share(of: migration.range, in: entry, on: migration.from).count - cloned)
        let transfer = Micros(arrived) * 1_000_000 / MigrationTimes.cloneDocumentsPerSecond
        enter(.catchingUp(cloned: cloned), migration, for: MigrationTimes.catchUp + transfer)
    }

    /// The config servers make the recipient the range's owner; the donor's copy becomes orphaned.
    mutating func commit(_ migration: Migration, of entry: CollectionEntry) {
        if clearTransactions(from: migration.range, of: entry, on: migration.from) {
            return enter(.committing(since: now, wasSent: true), migration, for: CommitTimes.retry)
        }
        guard replicateNow(on: migration.from), replicateNow(on: migration.to) else {
            return enter(.committing(since: now, wasSent: true), migration, for: CommitTimes.retry)
        }
        let share: DocumentTotals
        do throws(CommandError) {
            share = try copy(migration.range, of: entry, from: migration.from, to: migration.to)
        } catch {
            return fail(migration, .operationFailed("Data transfer error: \(error.codeName): \(error.message)"))
        }
        let since = clock.tick(at: now)
        changeChunks(of: migration.namespace) { chunks, newID in
            chunks.move(migration.range, to: migration.to, since: since, newID: newID)
        }
        recordMove(of: migration)
        migrateSessions(of: migration.namespace, from: migration.from, to: migration.to)
        for shard in [migration.from, migration.to] { replicateNow(on: shard) }
        if !injectedBugs.contains(.doubleOwner) {
            scheduleRangeDeletion(
                migration.range, of: migration.namespace, on: migration.from, share,
                after: skipsCleanupDelay(migration) ? MigrationTimes.rangeDeletion : nil)
        }
        let cloned = weight(of: migration.namespace).scaled(share)
        var details = movementDetails(migration.range, from: migration.from, to: migration.to)
        details.append(
            "counts",
            [
                "cloned": .int64(Int64(cloned.count)), "clonedBytes": .int64(cloned.bytes), "catchup": .int64(0),
                "steady": .int64(0),
            ])
        log("moveChunk.to", on: migration.to, migration.namespace.text, details: stepDetails(migration, of: 8))
        logConfigChange("moveChunk.commit", migration.namespace.text, details: details)
        enter(.releasing(documents: cloned.count, bytes: cloned.bytes), migration, for: MigrationTimes.release)
        retryAfterCriticalSection()
    }

    /// Writes a noop entry to both oplogs, as the server does. Snapshot reads use it to find the time of the move.
    private mutating func recordMove(of migration: Migration) {
        let object: BSONDocument = [
            "msg": "migrateRange", "min": .document(migration.range.min.document),
            "max": .document(migration.range.max.document),
        ]
        record(.noop, in: migration.namespace, object, on: migration.from)
        record(.noop, in: migration.namespace, object, on: migration.to)
    }

    private mutating func finish(_ migration: Migration, documents: Int, bytes: Int64) {
        log("moveChunk.from", on: migration.from, migration.namespace.text, details: stepDetails(migration, of: 6))
        conclude(migration, documents: documents, bytes: bytes, outcome: .committed)
    }

    /// Aborts a migration: the donor keeps the range, and the recipient deletes what it has cloned.
    mutating func fail(_ migration: Migration, _ error: CommandError) {
        deleteClonedDocuments(of: migration)
        var details = movementDetails(migration.range, from: migration.from, to: migration.to)
        details.append("note", "aborted")
        details.append("errmsg", .string(error.message))
        log("moveChunk.error", on: migration.from, migration.namespace.text, details: details)
        conclude(migration, documents: 0, bytes: 0, outcome: .failed(error))
        retryAfterCriticalSection()
    }

    private mutating func conclude(
        _ migration: Migration, documents: Int, bytes: Int64, outcome: MigrationRecord.Outcome
    ) {
        let last = activeIndex(of: migration).map { migrations.active[$0] } ?? migration
        migrations.active.removeAll { $0.id == migration.id }
        var reason: Migration.Reason?
        switch migration.requester {
        case .balancer(let selected):
            reason = selected
            balancerMigrationEnded()
        case .command(let operation, let reply):
            switch outcome {
            case _ where migration.isClientInterrupted: break
            case .committed: answerMove(operation, reply, of: migration)
            case .failed(let error): answer(operation, error.reply)
            }
        }
        migrations.history.append(
            MigrationRecord(
                id: migration.id, namespace: migration.namespace, from: migration.from, to: migration.to,
                range: migration.range, documents: documents, bytes: bytes, start: migration.startedAt, end: now,
                reason: reason, outcome: outcome, completedSteps: last.completedSteps, lastStep: last.phase.step
            ))
    }

    /// Whether the donor deletes its copy right after the commit, instead of after `orphanCleanupDelaySecs`.
    func skipsCleanupDelay(_ migration: Migration) -> Bool {
        switch migration.requester {
        case .command(_, let reply): reply.waitsForDelete
        case .balancer: catalog.settings.document("balancer")?["_waitForDelete"]?.truthy == true
        }
    }

    /// Answers the command of a committed migration, or lets it wait for the range deleter.
    mutating func answerMove(_ operation: OperationID, _ reply: Migration.Reply, of migration: Migration) {
        let orphans = self[migration.from].orphans.last {
            $0.namespace == migration.namespace && $0.range == migration.range
        }
        guard reply.waitsForDelete, let orphans else {
            return answerMove(operation, reply, startedAt: migration.startedAt)
        }
        operations[operation] = .deletingRange(
            orphans: orphans.id, on: migration.from, reply, startedAt: migration.startedAt)
    }

    mutating func answerMove(_ operation: OperationID, _ reply: Migration.Reply, startedAt: Micros) {
        answer(operation, success(reply.hasDuration ? ["millis": .integer((now - startedAt) / 1000)] : [:]))
    }
}
