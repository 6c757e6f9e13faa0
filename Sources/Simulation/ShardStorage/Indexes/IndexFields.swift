package import BSON
package import QueryLanguage

/// The hash function of hashed indexes, a parameter so that storage does not depend on MD5.
package typealias HashedKeyFunction = @Sendable (BSONValue) -> Int64

/// The keys that a document has in an index.
package enum DocumentKeys: Equatable {
    case one(IndexKey)
    /// The distinct keys of a document with an array, or none if the index skips the document. `arrays` has a bit mask per
    /// field: the components of its path that are arrays.
    case many([IndexKey], arrays: [UInt32])
}

/// A parsed key pattern, which creates the keys of documents. It is a class to avoid a copy per document.
package final class IndexFields: Sendable {
    struct Field: Sendable {
        let name: String
        let path: [String]
        let isDescending: Bool
        let isHashed: Bool
    }

    let fields: [Field]
    let directions: [Int]
    package let paths: [[String]]
    package let collation: Collation
    private let hash: HashedKeyFunction
    /// The field's name in an ascending single-field index.
    let ascendingName: [UInt8]?
    /// Set if that name also has no dots: keys are created without decoding the document.
    private let plainName: [UInt8]?
    /// The field's name in a hashed single-field index, if it has no dots. Enables another fast path.
    private let hashedName: String?
    /// All names, if none has dots or is hashed.
    private let topLevelNames: [String]?

    /// Throws `CannotCreateIndex` unless the pattern consists of 1, -1, special kinds and at most one "hashed".
    init(_ pattern: BSONDocument, _ collation: Collation = .simple, hash: @escaping HashedKeyFunction)
        throws(CommandError)
    {
        var fields: [Field] = []
        for (name, direction) in pattern {
            let path = name.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
            let isHashed = direction.string == "hashed"
            let isSpecial = SpecialIndex(field: name, direction: direction) != nil
            guard !path.contains(""), isHashed || isSpecial || direction.double.map({ $0 != 0 && !$0.isNaN }) ?? false
            else {
                throw .cannotCreateIndex(
                    "Values in v:2 index key pattern must be numbers other than 0 or \"hashed\", and names not empty. "
                        + "Found { \(name): \(direction.serverText) }")
            }
            fields.append(
                Field(name: name, path: path, isDescending: (direction.double ?? 1) < 0, isHashed: isHashed))
        }
        guard !fields.isEmpty else { throw .cannotCreateIndex("Index keys cannot be an empty object") }
        guard fields.filter(\.isHashed).count <= 1 else {
            throw .location(31303, "A maximum of one index field is allowed to be hashed")
        }
        self.fields = fields
        directions = fields.map { $0.isDescending ? -1 : 1 }
        paths = fields.map(\.path)
        self.hash = hash
        self.collation = collation
        topLevelNames = fields.allSatisfy { $0.path.count == 1 && !$0.isHashed } ? fields.map(\.name) : nil
        // The fast paths below ignore the collation.
        let isSingle = fields.count == 1 && collation.isSimple
        let isAscending = isSingle && !fields[0].isDescending && pattern.first?.value.isNumber == true
        ascendingName = isAscending ? Array(fields[0].name.utf8) : nil
        plainName = fields[0].path.count == 1 ? ascendingName : nil
        hashedName = isSingle && fields[0].isHashed && fields[0].path.count == 1 ? fields[0].name : nil
    }

    /// The key bytes of fields that are missing in a document.
    func nullKey(of fields: some Sequence<Field>) -> [UInt8] {
        KeyString(
            fields.map { $0.isHashed ? .int64(hash(.null)) : .null },
            directions: fields.map { $0.isDescending ? -1 : 1 }
        ).bytes
    }

    /// A document's keys. Missing fields count as null.
    ///
    /// Throws for arrays in two fields of a compound index and in a hashed field, as the server does.
    package func keys(of document: BSONDocument) throws(CommandError) -> DocumentKeys {
        if let key = plainKey(of: document) { return .one(key) }
        if let hashedName {
            let value = document[hashedName] ?? .null
            if case .array = value {} else { return .one(IndexKey(KeyString(.int64(hash(value))))) }
        }
        if let topLevelNames {
            let values = topLevelNames.map { document[$0] ?? .null }
            if values.allSatisfy({ $0.array == nil }) {
                return .one(IndexKey(KeyString(collation.keys(values), directions: directions)))
            }
        }
        let found = try KeyRows(paths, of: document)
        let isHashed = fields.contains(where: \.isHashed)
        if isHashed { try checkHashed(found.arrays) }
        var keys: Set<IndexKey> = []
        for values in found.rows {
            let row = collation.keys(values)
            keys.insert(IndexKey(KeyString(isHashed ? hashed(row) : row, directions: directions)))
        }
        if !found.hasArrays, let key = keys.first { return .one(key) }
        return .many(keys.sorted(), arrays: found.arrays)
    }

    /// Whether two documents certainly have the same keys, because their fields are byte-wise equal.
    func areSame(in document: BSONDocument, as other: BSONDocument) -> Bool {
        for field in fields where !document.agrees(with: other, on: field.path[0]) { return false }
        return true
    }

    private func checkHashed(_ arrays: [UInt32]) throws(CommandError) {
        for (field, mask) in zip(fields, arrays) where field.isHashed && mask != 0 {
            throw .location(
                16766, "hashed indexes do not currently support array values. Found array at path: \(field.name)")
        }
    }

    private func hashed(_ row: [BSONValue]) -> [BSONValue] {
        zip(fields, row).map { $0.isHashed ? .int64(hash($1)) : $1 }
    }

    /// Whether a document has any of the fields, so that a sparse index contains it.
    func reaches(_ document: BSONDocument) -> Bool {
        fields.contains { field in
            FieldPath(parts: field.path).visit(document, leaf: .whole) { $0.value != nil }
        }
    }

    /// The index's fields with the document's values, or hashes of them, for messages and split points.
    func keyDocument(of document: BSONDocument) -> BSONDocument {
        BSONDocument(
            fields.map { field in
                let value = document.value(at: field.path) ?? .null
                return (field.name, field.isHashed ? .int64(hash(value)) : value)
            })
    }

    /// Like `keyDocument(of:)` for one key of a multikey index, with array elements instead of arrays.
    package func keyDocument(of document: BSONDocument, with key: IndexKey) -> BSONDocument {
        let found = try? KeyRows(paths, of: document)
        let row = found?.rows.first { IndexKey(KeyString(hashed(collation.keys($0)), directions: directions)) == key }
        guard let row else { return keyDocument(of: document) }
        return BSONDocument(zip(fields, hashed(row)).map { ($0.name, $1) })
    }

    @inline(__always)
    private func plainKey(of document: BSONDocument) -> IndexKey? {
        guard let plainName else { return nil }
        return plainName.withUnsafeBufferPointer { name in
            document.withCursor { cursor in
                while cursor.next() {
                    guard cursor.keyEquals(name) else { continue }
                    switch cursor.type {
                    case .int32: return IndexKey(exact: Double(cursor.int32))
                    case .int64: return IndexKey(cursor.int64)
                    case .double: return IndexKey(exact: cursor.double)
                    case .objectID: return IndexKey(cursor.objectID)
                    case .array: return nil
                    default: return IndexKey(KeyString(cursor.value))
                    }
                }
                return IndexKey(KeyString(.null))
            }
        }
    }
}
