import BSON
import ShardStorage

/// Collects the invariants that stand beside each type, and checks those between types. Each result is a list of
/// descriptions, which is empty if all hold. They hold between any two commands or events.
extension Cluster {
    /// The invariants of replica sets, transactions and migrations, which are cheap enough to check after every event.
    package var violations: [String] {
        var faults = electionLog.violations + transactions.violations + migrationViolations()
        if !running.isIdle { faults.append("a command has left its state in `running`") }
        for slot in shards.indices {
            faults += shards[slot].state == .removed ? removalViolations(slot) : shards[slot].replicationViolations
            for orphan in shards[slot].orphans where orphan.deleteAt < now {
                faults.append("\(shards[slot].name): orphans that should be gone: \(text(orphan.range))")
            }
        }
        return faults
    }

    /// The invariants of all chunk maps. It reads every chunk, but no document.
    package var chunkViolations: [String] { catalog.collections.flatMap { $1.violations } }

    /// All invariants, including those that count documents or compare whole oplogs.
    package var allViolations: [String] {
        violations + checkChunks(of: catalog.collections.map { $0.0 }) + shards.flatMap { $0.logMatchingViolations() }
    }

    /// Checks these collections' chunk maps, and that a shard's chunks hold exactly the documents that it owns.
    package func checkChunks(of names: [Namespace]) -> [String] {
        var faults: [String] = []
        for name in names {
            guard let entry = catalog.collections[name] else { continue }
            faults += entry.violations
            var held = Array(repeating: DocumentTotals(), count: shards.count)
            for chunk in entry.chunks.chunks {
                held[chunk.shard.slot] = held[chunk.shard.slot] + share(of: chunk.range, in: entry, on: chunk.shard)
            }
            for slot in shards.indices where held[slot] != ownedTotals(of: name, on: ShardID(slot)) {
                let owned = ownedDocuments(of: name, on: ShardID(slot))
                faults.append(
                    "\(name): chunks of \(shards[slot].name) hold \(held[slot].count) documents, it owns \(owned)")
            }
        }
        return faults
    }

    /// A removed shard has no documents, chunks or databases.
    private func removalViolations(_ slot: Int) -> [String] {
        let shard = ShardID(slot)
        let isInUse =
            !self[shard].collections.isEmpty || catalog.databases.contains { $0.primary == shard }
            || catalog.collections.contains { $1.chunks.count(on: shard) > 0 }
        return isInUse ? ["\(self[shard].name): removed, but still in use"] : []
    }

    /// A shard takes part in one migration at a time, and the range is inside one chunk of the donor.
    private func migrationViolations() -> [String] {
        guard !migrations.active.isEmpty else { return [] }
        var faults: [String] = []
        let busy = migrations.active.flatMap { [$0.from, $0.to] }
        if Set(busy).count != busy.count { faults.append("a shard takes part in two migrations") }
        for migration in migrations.active {
            guard let entry = catalog.collections[migration.namespace], entry.generation == migration.generation,
                !migration.isCommitted
            else { continue }
            let chunk = entry.chunks.chunks[entry.chunks.index(containing: migration.range.min.key)]
            if chunk.shard != migration.from || !chunk.range.contains(migration.range) {
                faults.append("\(migration.namespace): moving \(text(migration.range)), which is not the donor's")
            }
        }
        return faults
    }
}
