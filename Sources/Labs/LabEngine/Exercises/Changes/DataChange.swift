package import BSON
package import LabSandbox
package import ShardCluster

/// The difference between the data before and after a run of code.
package struct DataChange: Sendable {
    enum Subject: String, Sendable, CaseIterable, Encodable {
        case document, index, collection

        var plural: String { self == .index ? "indexes" : rawValue + "s" }

        /// The field by which the old and the new version of a row are paired.
        fileprivate var identifier: String { self == .document ? "_id" : "name" }
    }

    package struct Target: Sendable, Hashable {
        package let namespace: Namespace
        let subject: Subject
    }

    /// An insert has no `old`, and a deletion has no `new`.
    package struct Edit: Sendable, Equatable {
        package internal(set) var old: BSONDocument?
        package internal(set) var new: BSONDocument?
    }

    package private(set) var edits: [Target: [Edit]] = [:]

    package init() {}

    /// Nil if a changed collection has too many documents to compare.
    package init?(from start: Sandbox, to end: Sandbox) {
        let generated = GeneratedValues(from: start, to: end)
        for name in Set([start.cluster, end.cluster].flatMap(CollectionContents.names)) {
            let old = CollectionContents(name, in: start.cluster)
            let new = CollectionContents(name, in: end.cluster)
            func add(_ subject: Subject, from before: [BSONDocument], to after: [BSONDocument]) {
                let found = Self.edits(from: before, to: after, pairedBy: subject.identifier).map { edit in
                    Edit(old: edit.old, new: edit.new.map { generated.masked($0, replacing: edit.old) })
                }
                if !found.isEmpty { edits[Target(namespace: name, subject: subject)] = found }
            }
            add(.collection, from: old.definition, to: new.definition)
            add(.index, from: old.indexes, to: new.indexes)
            guard new.hasWrites(since: old) else { continue }
            guard let before = old.documents, let after = new.documents else { return nil }
            add(.document, from: before, to: after)
        }
    }

    /// The old and new versions of all changed documents.
    package var documents: [BSONDocument] {
        edits.filter { $0.key.subject == .document }.values.joined().flatMap { [$0.old, $0.new].compactMap(\.self) }
    }

    private static func edits(from before: [BSONDocument], to after: [BSONDocument], pairedBy field: String) -> [Edit] {
        // An `_id` is unique only within its shard.
        var unpaired = Dictionary(grouping: before.indices.reversed()) { before[$0][field] }
        let written = after.compactMap { new -> Edit? in
            let old = unpaired[new[field]]?.popLast().map { before[$0] }
            return old == new ? nil : Edit(old: old, new: new)
        }
        return written + unpaired.values.joined().sorted().map { Edit(old: before[$0]) }
    }
}
