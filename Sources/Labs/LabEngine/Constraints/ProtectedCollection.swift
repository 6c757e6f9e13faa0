package import BSON
package import ShardCluster
import Signatures

/// The lab's documents in one collection, as they were when the step began.
package struct ProtectedCollection: Sendable {
    /// The collection before and after a setup that has changed it.
    struct SetupChange: Sendable {
        let before: CollectionVersion
        let after: CollectionVersion
    }

    /// The documents that were deleted, or those that were changed.
    package struct Loss: Sendable, Hashable {
        let place: CollectionPlace
        let damage: DocumentDamage
        var count: Int = 0
        /// The `_id` of one of them; nil if all are generated.
        var example: BSONValue?
    }

    package let place: CollectionPlace
    let forbidden: [DocumentDamage]
    private let start: CollectionVersion
    /// The same without the writes that no majority had.
    private let committed: CollectionVersion
    private let setups: [SetupChange]

    init(_ place: CollectionPlace, in cluster: Cluster, setups: [SetupChange], allowed: [ScenarioEntry]) {
        self.place = place
        self.setups = setups
        start = cluster.version(of: place)
        committed = cluster.version(of: place, isCommitted: true)
        forbidden = DocumentDamage.allCases.filter { damage in
            !allowed.contains { $0.allows(damage, in: place.namespace.text) }
        }
    }

    /// One stored document that must be kept.
    package var sample: BSONDocument? {
        start.storedIDs(mayBeMissingFrom: nil).lazy.compactMap { originals(withID: $0).first }.first
    }

    /// A load that was writing before a setup may be the learner's.
    package var hasGeneratedDocuments: Bool {
        setups.contains { $0.before.generatedEnd == 0 && $0.after.generatedEnd > 0 }
    }

    /// - Parameter intact: A later version without a loss, if one is known. Only what has changed since is compared.
    func losses(in now: CollectionVersion, since intact: CollectionVersion?) -> [Loss] {
        guard !now.isSame(as: start) else { return [] }
        var deleted = Loss(place: place, damage: .delete)
        var changed = Loss(place: place, damage: .update)
        for id in (intact ?? start).storedIDs(mayBeMissingFrom: now) where !start.isGenerated(id) {
            let present = now.documents(withID: id)
            let missing = Self.subtract(present, from: start.documents(withID: id))
            guard !missing.isEmpty, case let originals = originals(withID: id), !originals.isEmpty else { continue }
            let lost = missing.count { originals.contains($0) }
            let gone = min(lost, max(0, start.documents(withID: id).count - present.count))
            if !missing.contains(where: start.mayExpire) { deleted.add(gone, example: id) }
            changed.add(lost - gone, example: id)
        }
        if hasGeneratedDocuments { compareGenerated(with: now, deleted: &deleted, changed: &changed) }
        return [deleted, changed].filter { $0.count > 0 && forbidden.contains($0.damage) }
    }

    /// Generated documents are counted. Those that a load adds later have higher numbers, so they hide no loss.
    private func compareGenerated(with now: CollectionVersion, deleted: inout Loss, changed: inout Loss) {
        let end = committed.generatedEnd
        var missing = committed.generatedCount(before: end) - now.generatedCount(before: end)
        guard missing > 0 else { return }
        // An update, a restore and some indexes turn generated documents into stored ones.
        for id in now.storedIDs(mayBeMissingFrom: start) where committed.isGenerated(id) {
            let present = now.documents(withID: id)
            guard !present.isEmpty else { continue }
            missing -= 1
            changed.add(Self.subtract(present, from: committed.documents(withID: id)).count, example: id)
        }
        deleted.count += max(0, missing)
    }

    /// The documents with this `_id` that a setup has written, and that a majority had.
    private func originals(withID id: BSONValue) -> [BSONDocument] {
        for setup in setups.reversed() {
            let documents = setup.after.documents(withID: id)
            // What a setup has removed can only have come back through the learner.
            if documents.isEmpty { break }
            if Self.subtract(setup.before.documents(withID: id), from: documents).isEmpty { continue }
            return start.documents(withID: id).filter(committed.documents(withID: id).contains)
        }
        return []
    }

    /// The documents that have no equal among the others. The order of fields and the type of a number do not count.
    private static func subtract(_ others: [BSONDocument], from documents: [BSONDocument]) -> [BSONDocument] {
        guard others != documents else { return [] }
        var keys = others.map { KeyString(sorted(.document($0))) }
        return documents.filter { document in
            guard let index = keys.firstIndex(of: KeyString(sorted(.document(document)))) else { return true }
            keys.remove(at: index)
            return false
        }
    }

    private static func sorted(_ value: BSONValue) -> BSONValue {
        switch value {
        case .array(let elements): .array(elements.map(sorted))
        case .document(let fields):
            .document(BSONDocument(fields.sorted { $0.key < $1.key }.map { ($0.key, sorted($0.value)) }))
        default: value
        }
    }
}

extension ProtectedCollection.Loss {
    fileprivate mutating func add(_ number: Int, example id: BSONValue) {
        count += number
        if number > 0, example == nil { example = id }
    }

    /// The entry of `allow` that would permit it.
    var entry: String { "\(ScenarioEntry.documents).\(damage.rawValue)(\(place.namespace.text))" }
}
