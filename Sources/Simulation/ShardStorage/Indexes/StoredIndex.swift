import Assertions
package import BSON
package import QueryLanguage

/// The immutable part of an index, shared by all its copies.
package final class IndexDefinition: Sendable, Equatable {
    package let spec: IndexSpec
    package let fields: IndexFields
    package let shape: KeyShape
    /// The filter of a partial index. That of a special index matches nothing.
    package let filter: Matcher?
    let isUnique: Bool
    /// Whether it contains every document: neither sparse nor partial.
    package let holdsAll: Bool

    fileprivate init(_ spec: IndexSpec, _ fields: IndexFields, _ filter: Matcher?) {
        self.spec = spec
        self.fields = fields
        self.filter = filter
        shape = KeyShape(spec.key)
        isUnique = spec.unique || spec.prepareUnique || spec.name == IndexSpec.id.name
        holdsAll = !spec.sparse && filter == nil
    }

    package static func == (left: IndexDefinition, right: IndexDefinition) -> Bool {
        left === right || left.spec == right.spec
    }
}

/// An index of a collection on one shard.
package struct StoredIndex: Sendable {
    package private(set) var definition: IndexDefinition
    package var tree = IndexTree()
    /// `multikeyPaths`: for each field a bit mask of the path components that have been arrays in some document.
    package private(set) var arrays: [UInt32]

    init(_ spec: IndexSpec, hash: @escaping HashedKeyFunction) throws(CommandError) {
        let fields = try IndexFields(spec.key, spec.collation, hash: hash)
        var filter: Matcher? = spec.special == nil ? nil : Matcher(root: .never)
        if filter == nil, let partial = spec.partialFilter {
            filter = try Matcher(partial, constants: .comparing(by: spec.collation))
        }
        arrays = Array(repeating: 0, count: fields.fields.count)
        definition = IndexDefinition(spec, fields, filter)
    }

    package var spec: IndexSpec { definition.spec }
    package var fields: IndexFields { definition.fields }
    package var filter: Matcher? { definition.filter }
    package var isUnique: Bool { definition.isUnique }

    /// Whether a document has ever had an array in one of the fields.
    package var isMultikey: Bool { arrays.contains { $0 != 0 } }

    /// Whether it contains every document and is not hidden.
    package var isComplete: Bool { definition.holdsAll && !definition.spec.hidden }

    /// The keys that can match a filter; nil if all can.
    package func bounds(of matcher: Matcher) -> KeyBounds? {
        let collation = definition.fields.collation
        if collation.isSimple { return matcher.keyBounds(for: definition.shape, arrays: arrays) }
        return matcher.keyed(by: collation).keyBounds(for: definition.shape, arrays: arrays)
    }

    /// Changes options that do not affect the keys.
    mutating func change(_ body: (inout IndexSpec) -> Void) {
        var spec = definition.spec
        body(&spec)
        definition = IndexDefinition(spec, definition.fields, definition.filter)
    }

    private mutating func note(_ found: [UInt32]) {
        for (place, mask) in found.enumerated() { arrays[place] |= mask }
    }

    /// Adds a document's keys. If a unique index already contains one of them, returns that key and changes nothing.
    mutating func insert(_ keys: DocumentKeys, record: Int64, bytes: Int64) -> IndexKey? {
        let isUnique = isUnique
        switch keys {
        case .one(let key):
            let isNew = tree.insert(IndexEntry(key: key, record: record, bytes: bytes), unique: isUnique)
            return isNew ? nil : key
        case .many(let keys, let found):
            note(found)
            for (index, key) in keys.enumerated()
            where !tree.insert(IndexEntry(key: key, record: record, bytes: bytes), unique: isUnique) {
                for added in keys[..<index] { tree.remove(added, record: record) }
                return key
            }
            return nil
        }
    }

    /// The keys of a document that was in this index before, so that creating them cannot fail.
    func existingKeys(of document: BSONDocument) -> DocumentKeys? {
        do throws(CommandError) {
            return try definition.keys(of: document)
        } catch {
            Assert.fail("index \(spec.name) refuses a document that it contained: \(error.message)")
            return nil
        }
    }

    /// Adds a document's keys without a check for duplicates.
    mutating func restore(_ keys: DocumentKeys, record: Int64, bytes: Int64) {
        switch keys {
        case .one(let key):
            _ = tree.insert(IndexEntry(key: key, record: record, bytes: bytes), unique: false)
        case .many(let keys, let found):
            note(found)
            for key in keys { _ = tree.insert(IndexEntry(key: key, record: record, bytes: bytes), unique: false) }
        }
    }

    mutating func remove(_ keys: DocumentKeys, record: Int64) {
        switch keys {
        case .one(let key): tree.remove(key, record: record)
        case .many(let keys, _): for key in keys { tree.remove(key, record: record) }
        }
    }

    mutating func resize(_ keys: DocumentKeys, record: Int64, to bytes: Int64) {
        switch keys {
        case .one(let key): tree.resize(key, record: record, to: bytes)
        case .many(let keys, _): for key in keys { tree.resize(key, record: record, to: bytes) }
        }
    }

    /// The server's E11000 error.
    func duplicate(_ document: BSONDocument, of key: IndexKey, namespace: String) -> CommandError {
        let key = fields.keyDocument(of: document, with: key)
        let collation = spec.collation.isSimple ? "" : "collation: \(spec.collation.serverText) "
        return .duplicateKey(
            "E11000 duplicate key error collection: \(namespace) index: \(spec.name) "
                + "\(collation)dup key: \(key.serverText)",
            pattern: spec.key, value: key)
    }
}

extension IndexDefinition {
    /// Whether this is an ascending index on only this field.
    package func isAscending(on name: String) -> Bool {
        guard let ascendingName = fields.ascendingName, name.utf8.count == ascendingName.count else { return false }
        var name = name
        return name.withUTF8 { $0.elementsEqual(ascendingName) }
    }

    /// Whether two documents certainly have the same keys, because the index contains every document and their fields are
    /// equal.
    func hasSameKeys(of document: BSONDocument, as other: BSONDocument) -> Bool {
        holdsAll && fields.areSame(in: document, as: other)
    }

    /// The keys of a document; none if the index skips it.
    package func keys(of document: BSONDocument) throws(CommandError) -> DocumentKeys {
        if holdsAll { return try fields.keys(of: document) }
        if let filter, try !filter.matches(document) { return .many([], arrays: []) }
        if spec.sparse, !fields.reaches(document) { return .many([], arrays: []) }
        return try fields.keys(of: document)
    }
}
