package import BSON
import SimKernel

/// A sort specification such as `{a: 1, "b.c": -1}`.
package struct SortPattern: Sendable {
    package let fields: [Field]
    private var collation = Collation.simple

    package struct Field: Sendable, Hashable {
        package let path: FieldPath
        package let isDescending: Bool
    }

    package var specification: BSONDocument {
        BSONDocument(fields.map { ($0.path.text, .int32($0.isDescending ? -1 : 1)) })
    }

    /// Throws the server's error for directions other than 1 and -1.
    package init(_ specification: BSONDocument) throws(CommandError) {
        var fields: [Field] = []
        for (key, value) in specification {
            let path = try key == "$natural" ? FieldPath(key) : FieldPath(checking: key)
            guard key != "$natural" || specification.count == 1 && Swift.abs(value.double ?? 0) == 1 else {
                throw .badValue("$natural sort cannot be set to a value other than -1 or 1.")
            }
            guard value.document == nil || value.document?.firstKey == "$meta" else {
                throw .location(17312, "$meta is the only expression supported by $sort right now")
            }
            guard value.isNumber else {
                throw .location(15974, "Illegal key in $sort specification: \(key): \(value.serverText)")
            }
            guard let sign = MatchParser.truncated(value), sign == 1 || sign == -1 else {
                throw .location(15975, "$sort key ordering must be 1 (for ascending) or -1 (for descending)")
            }
            fields.append(Field(path: path, isDescending: sign < 0))
        }
        guard fields.count <= 32 else { throw .badValue("too many compound keys") }
        self.fields = fields
    }

    package func collated(by collation: Collation) -> SortPattern {
        var pattern = self
        pattern.collation = collation
        return pattern
    }

    package var isEmpty: Bool { fields.isEmpty }

    /// `{$natural: 1}`: the order of the collection scan.
    package var isNatural: Bool { fields.count == 1 && fields[0].path.text == "$natural" }

    /// The key that documents are sorted by. For an array it uses the element that comes first in the sort's order.
    ///
    /// Fields inside the same array are taken from the same element, as in an index.
    ///
    /// - Throws: BadValue (2) for fields in two different arrays.
    package func key(_ document: BSONDocument) throws(CommandError) -> KeyString {
        if fields.count == 1, fields[0].path.parts.count == 1 {
            let value = document[metered: fields[0].path.parts[0]] ?? .null
            if value.array == nil { return key(values: [value]) }
        }
        let found: KeyRows
        do throws(CommandError) { found = try KeyRows(fields.map(\.path.parts), of: document) } catch {
            throw error.hasCode(.cannotIndexParallelArrays)
                ? .badValue("cannot sort with keys that are parallel arrays") : error
        }
        return found.rows.map(key(values:)).min() ?? .lowest
    }

    /// The sort key for these values, one per field.
    func key(values: [BSONValue]) -> KeyString {
        KeyString(collation.keys(values), directions: fields.map { $0.isDescending ? -1 : 1 })
    }

    package func compare(_ a: BSONDocument, _ b: BSONDocument) throws(CommandError) -> Int {
        let (left, right) = (try key(a), try key(b))
        return left < right ? -1 : right < left ? 1 : 0
    }

    /// A stable sort.
    package func sorted(_ documents: [BSONDocument]) throws(CommandError) -> [BSONDocument] {
        var keys: [KeyString] = []
        keys.reserveCapacity(documents.count)
        for document in documents { keys.append(try key(document)) }
        return StableSort.order(of: keys).map { documents[$0] }
    }
}

/// A sort that keeps the order of equal elements.
package enum StableSort {
    @inlinable
    package static func sorted<Element>(_ elements: [Element], by compare: (Element, Element) -> Int) -> [Element] {
        countWork(elements.count)
        return elements.enumerated().sorted { left, right in
            let order = compare(left.element, right.element)
            return order < 0 || (order == 0 && left.offset < right.offset)
        }.map(\.element)
    }

    /// The indexes of the keys in ascending order.
    static func order(of keys: [KeyString]) -> [Int] {
        keys.indices.sorted { keys[$0] < keys[$1] || (keys[$0] == keys[$1] && $0 < $1) }
    }

    @usableFromInline
    static func countWork(_ count: Int) { WorkMeter.spend(sorting: count) }
}
