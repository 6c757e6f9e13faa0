import ShardStorage
import SimKernel

/// A dictionary by namespace that iterates in the names' order, so that a simulation never depends on a hash.
///
/// Lookups are binary searches, and values are changed in place.
package struct NamespaceMap<Value: Sendable>: Sendable {
    package private(set) var names: [Namespace] = []
    private var values: [Value] = []

    package init() {}

    package var count: Int { names.count }
    package var isEmpty: Bool { names.isEmpty }

    package subscript(name: Namespace) -> Value? {
        get {
            let (place, known) = position(of: name)
            return known ? values[place] : nil
        }
        _modify {
            let (place, known) = position(of: name)
            var value: Value? = known ? values.remove(at: place) : nil
            if known { names.remove(at: place) }
            defer {
                if let value {
                    names.insert(name, at: place)
                    values.insert(value, at: place)
                }
            }
            yield &value
        }
    }

    /// Changes a value in place; nil if the name is missing.
    package mutating func update<Result, Failure: Error>(
        _ name: Namespace, _ body: (inout Value) throws(Failure) -> Result
    ) throws(Failure) -> Result? {
        guard case (let place, true) = position(of: name) else { return nil }
        return try body(&values[place])
    }

    /// Reads a value in place; nil if the name is missing.
    package func read<Result>(_ name: Namespace, _ body: (borrowing Value) -> Result) -> Result? {
        guard case (let place, true) = position(of: name) else { return nil }
        // The subscript of an array or buffer would copy the value; a pointer does not.
        return values.withUnsafeBufferPointer { body(($0.baseAddress.unsafelyUnwrapped + place).pointee) }
    }

    package func contains(_ name: Namespace) -> Bool { position(of: name).known }

    /// Reads all values in place, in the names' order.
    package func forEachValue(_ body: (borrowing Value) -> Void) {
        values.withUnsafeBufferPointer { values in
            guard let start = values.baseAddress else { return }
            for place in values.indices { body((start + place).pointee) }
        }
    }

    /// Whether both maps still share their storage; O(1).
    func isUnchangedCopy(of other: NamespaceMap) -> Bool {
        values.withUnsafeBufferPointer { own in
            other.values.withUnsafeBufferPointer { $0.baseAddress == own.baseAddress }
        }
    }

    /// The index of a name, or where it would be inserted.
    private func position(of name: Namespace) -> (place: Int, known: Bool) {
        // Testing a few names for equality is faster than ordering them.
        if names.count <= 4, let place = names.firstIndex(of: name) { return (place, true) }
        let place = names.indices.partitioningIndex { names[$0] >= name }
        return (place, place < names.count && names[place] == name)
    }
}

// In another module this loop would not be specialised, and would copy each value.
extension NamespaceMap<CollectionEntry> {
    package func chunkCount(on shard: ShardID) -> Int {
        var count = 0
        forEachValue { count += $0.chunks.count(on: shard) }
        return count
    }
}

extension NamespaceMap<StoredCollection> {
    package var totals: (documents: Int64, bytes: Int64) { values.totals }
    var sizesHash: UInt64 { values.sizesHash }

    package func overheadBytes(on member: Int) -> Int64 { values.overheadBytes(on: member) }
}

extension NamespaceMap: Sequence {
    package func makeIterator() -> some IteratorProtocol<(Namespace, Value)> { zip(names, values).makeIterator() }
}
