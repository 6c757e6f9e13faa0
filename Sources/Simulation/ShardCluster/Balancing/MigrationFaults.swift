import BSON
import QueryLanguage
import ShardStorage
import SimKernel

extension Cluster {
    /// Whether the config servers can commit a catalog change now.
    var configCanCommit: Bool {
        do throws(CommandError) {
            try requireConfigMajority()
            return true
        } catch {
            return false
        }
    }

    /// Why a migration that hasn't sent its commit yet fails: one of its shards has no primary.
    func fault(in migration: Migration) -> CommandError? {
        switch migration.phase {
        case .committing, .undecided, .releasing: return nil
        default: break
        }
        if self[migration.from].replicaSet.primary == nil { return .interruptedByStateChange }
        guard self[migration.to].replicaSet.primary == nil else { return nil }
        return recipientUnavailable(noPrimary(of: migration.to))
    }

    /// A migration waits while one of its primaries has no majority, or donor and recipient cannot reach each other.
    func isStalled(_ migration: Migration) -> Bool {
        switch migration.phase {
        case .committing, .undecided, .releasing: false
        default:
            !shardCanCommit(migration.from) || !shardCanCommit(migration.to)
                || !isLinked(migration.from, migration.to)
        }
    }

    /// Checks again later; the migration fails once its shards have been partitioned for too long.
    mutating func stall(_ migration: Migration) {
        guard let index = activeIndex(of: migration) else { return }
        let since = migrations.active[index].partitionedSince ?? now
        if isLinked(migration.from, migration.to) {
            migrations.active[index].partitionedSince = nil
        } else if now - since >= MigrationTimes.partitionTimeout {
            return fail(migration, recipientUnavailable(noPrimary(of: migration.to)))
        } else {
            migrations.active[index].partitionedSince = since
        }
        events.schedule(.migrationPhaseEnds(migration.id), at: now + MigrationTimes.faultPollInterval)
    }

    /// Whether a shard's primary reaches the config servers, and they can commit a catalog change now.
    func configCanCommit(for shard: ShardID) -> Bool {
        guard configCanCommit else { return false }
        guard !network.hasNoFaults, let primary = self[shard].replicaSet.primary else { return true }
        return self.primary(of: .config, seenBy: .member(.shard(shard), primary)) != nil
    }

    /// Handles the config servers' reply to the commit. If none arrives, the shards don't know who owns the range.
    mutating func receiveCommitReply(_ migration: Migration, of entry: CollectionEntry, wasSent: Bool) {
        if configCanCommit, wasSent { return commit(migration, of: entry) }
        log(
            "moveChunk.undecided", on: migration.from, migration.namespace.text,
            details: movementDetails(migration.range, from: migration.from, to: migration.to))
        enter(.undecided(since: now, wasSent: wasSent), migration, for: MigrationTimes.faultPollInterval)
    }

    /// Retries until the config servers are back. A commit that reached them before they failed may or may not have
    /// been replicated to the new majority; one that never reached them is lost.
    mutating func recoverCommit(of migration: Migration, of entry: CollectionEntry, wasSent: Bool) {
        guard configCanCommit(for: migration.from) else {
            return events.schedule(.migrationPhaseEnds(migration.id), at: now + MigrationTimes.faultPollInterval)
        }
        if wasSent, generator.below(2) == 0 { return commit(migration, of: entry) }
        fail(
            migration,
            .operationFailed(
                "Failed to commit the migration of \(text(migration.range)) of \(migration.namespace): the config servers "
                    + "did not record it before they became unreachable"))
    }

    /// A shard has a new primary. Migrations that have not sent their commit fail; the new primary completes the others,
    /// but the client of the donor's old primary gets an error instead of the result.
    mutating func interruptMigrations(of shard: ShardID) {
        for migration in migrations.active where migration.from == shard || migration.to == shard {
            switch migration.phase {
            case .committing, .undecided, .releasing:
                guard migration.from == shard, case .command(let operation, _) = migration.requester,
                    let index = migrations.index(of: migration.id), !migration.isClientInterrupted
                else { continue }
                migrations.active[index].isClientInterrupted = true
                answer(operation, CommandError.interruptedByStateChange.reply)
            default:
                fail(
                    migration,
                    migration.from == shard
                        ? .interruptedByStateChange : recipientUnavailable(.interruptedByStateChange))
            }
        }
    }

    /// The recipient of a failed migration deletes what it has cloned.
    mutating func deleteClonedDocuments(of migration: Migration) {
        guard let entry = catalog.collections[migration.namespace], entry.generation == migration.generation,
            shardCanCommit(migration.to), let cloned = clonedRange(of: migration, in: entry),
            let share = try? copy(cloned, of: entry, from: migration.from, to: migration.to), share.count > 0
        else { return }
        recordCollectionChange(of: migration.namespace, "clone of an abandoned migration", on: migration.to)
        scheduleRangeDeletion(
            cloned, of: migration.namespace, on: migration.to, share, after: MigrationTimes.rangeDeletion)
    }

    /// The part of the range that the recipient has stored so far; cloning goes in key order.
    private func clonedRange(of migration: Migration, in entry: CollectionEntry) -> ShardKeyRange? {
        switch migration.phase {
        case .registering, .waitingForRangeDeletion, .releasing: return nil
        case .catchingUp, .criticalSection, .committing, .undecided: return migration.range
        case .cloning(let documents, let bytes):
            let span =
                cloneTime(ofRange: DocumentTotals(count: documents, bytes: bytes), in: entry)
                - MigrationTimes.cloneOverhead
            let done = now - migration.phaseBegan - MigrationTimes.cloneOverhead
            guard done > 0, span > 0 else { return nil }
            if done >= span { return migration.range }
            let part = Int64(Double(bytes) * Double(done) / Double(span))
            return splitPoint(of: migration.range, in: entry, on: migration.from, afterBytes: part).map {
                ShardKeyRange(min: migration.range.min, max: $0)
            }
        }
    }

    private func recipientUnavailable(_ cause: CommandError) -> CommandError {
        .operationFailed("Data transfer error: \(cause.codeName): \(cause.message)")
    }
}
