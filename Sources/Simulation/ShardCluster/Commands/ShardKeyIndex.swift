import BSON
import QueryLanguage
import ShardStorage

/// The checks of a collection's indexes before it is sharded by a key, or its key is refined.
struct ShardKeyIndexes {
    private let stored: StoredCollection
    private let pattern: ShardKeyPattern
    private let isUnique: Bool

    enum Purpose: String {
        case sharding = "sharding the collection."
        case refining = "refining the collection's shard key."
    }

    init(of stored: StoredCollection, for pattern: ShardKeyPattern, unique: Bool) {
        self.stored = stored
        self.pattern = pattern
        isUnique = unique
    }

    /// Whether an index supports the key; if not, a new one may do so.
    ///
    /// - Throws: InvalidOptions (72) if an existing index excludes the key.
    func isSupported() throws(CommandError) -> Bool {
        try requireCompatibleUniqueIndexes()
        guard stored.indexes.contains(where: isCandidate) else { return false }
        if isUnique {
            guard let same = stored.indexes.first(where: { pattern.isEqual(to: $0.key) }) else { return false }
            guard same.unique || same.key.firstKey == "_id" else {
                throw .invalidOptions(
                    "can't shard collection \(stored.namespace), \(pattern.document.serverText) index not unique, and "
                        + "unique index explicitly specified")
            }
        }
        let faults = stored.storedIndexes.filter { !$0.spec.hidden }.map(fault)
        guard faults.contains(nil) else {
            throw .invalidOptions(
                "couldn't find valid index for shard key" + faults.compactMap { $0 }.map { "\n\($0)" }.joined())
        }
        return true
    }

    /// - Throws: InvalidOptions (72) unless an index supports the key.
    func requireUsable(before purpose: Purpose) throws(CommandError) {
        guard try !isSupported() else { return }
        throw .invalidOptions(
            "Please create an index that starts with the proposed shard key before \(purpose.rawValue)"
                + (optionProblems.isEmpty ? "" : "  " + optionProblems))
    }

    /// Shards can enforce uniqueness only within a shard key.
    func requireCompatibleUniqueIndexes() throws(CommandError) {
        for index in stored.indexes where index.unique || index.prepareUnique {
            guard index.key.firstKey != "_id", !pattern.allowsUnique(index) else { continue }
            throw .invalidOptions(
                "can't shard collection '\(stored.namespace)' with unique index on \(index.key.serverText), proposed "
                    + "shard key \(pattern.document.serverText) and collation \(index.collation.serverText). "
                    + "Uniqueness can't be maintained unless shard key is a prefix and has simple collation")
        }
    }

    private func isCandidate(_ index: IndexSpec) -> Bool {
        !index.sparse && index.special == nil && index.collation.isSimple && pattern.isExactPrefix(of: index.key)
    }

    private var optionProblems: String {
        stored.indexes.filter { $0.sparse || !$0.collation.isSimple && pattern.isExactPrefix(of: $0.key) }.map {
            let reason = $0.sparse ? "Index key is sparse." : "Index has a non-simple collation."
            return "Index name: \"\($0.name)\" cannot be used for sharding because [ \(reason) ]"
        }.joined(separator: " ")
    }

    /// Why an index cannot support the key; nil if it can.
    private func fault(_ index: StoredIndex) -> String? {
        var reasons = ""
        if index.filter != nil { reasons += " Index key is partial." }
        if index.spec.sparse { reasons += " Index key is sparse." }
        if !index.spec.collation.isSimple { reasons += " Index has a non-simple collation." }
        if !pattern.isExactPrefix(of: index.spec.key) { reasons += " Shard key is not a prefix of index key." }
        if reasons.isEmpty, index.isMultikey { reasons = " Index key is multikey." }
        return reasons.isEmpty ? nil : "Index \(index.spec.name) cannot be used for sharding because:\(reasons)"
    }
}

extension Cluster {
    /// Creates a missing collection, and the shard key's index if the collection is empty and has none.
    ///
    /// - Throws: InvalidOptions (72), IndexKeySpecsConflict (86).
    mutating func prepareShardKeyIndex(
        of name: Namespace, for pattern: ShardKeyPattern, unique: Bool, on primary: ShardID
    ) throws(CommandError) {
        if self[primary].collections[name] == nil { try createCollection(name, on: primary) }
        guard let stored = self[primary].collections[name] else { return }
        let indexes = ShardKeyIndexes(of: stored, for: pattern, unique: unique)
        guard stored.count == 0 else { return try indexes.requireUsable(before: .sharding) }
        guard try !indexes.isSupported() else { return }
        let spec = IndexSpec(key: pattern.document, unique: unique)
        saveUndoCopy(of: name, on: primary)
        _ = try shards[primary.slot].collections.update(name) { stored throws(CommandError) in
            try stored.createIndex(spec, materialiseLimit: 0)
        }
        recordCollectionChange(of: name, "createIndexes", on: primary)
    }
}

extension ShardKeyPattern {
    /// Whether an index begins with the shard key's fields, in any direction or hashed.
    func isPrefix(of key: BSONDocument) -> Bool {
        let names = key.keys
        return fields.count <= names.count && zip(fields, names).allSatisfy { $0.name.hasSameBytes(as: $1) }
    }

    /// Whether shards can enforce an index's uniqueness, because equal keys are on the same shard.
    func allowsUnique(_ index: IndexSpec) -> Bool { isPrefix(of: index.key) && index.collation.isSimple }

    /// Whether an index begins with the shard key, with the same directions.
    func isExactPrefix(of key: BSONDocument) -> Bool { shape.isPrefix(of: KeyShape(key)) }

    /// Whether an index has exactly the shard key.
    func isEqual(to key: BSONDocument) -> Bool { key.count == fields.count && isExactPrefix(of: key) }
}
