/// A document as a value over its BSON bytes; fields keep their order.
///
/// Lookups are linear in the bytes before the field. Equality is equality of bytes.
package struct BSONDocument: Sendable, Hashable {
    @usableFromInline var storage: [UInt8]

    /// The whole encoding, with length and terminator.
    @inlinable package var bytes: [UInt8] { storage }

    package init() { storage = [5, 0, 0, 0, 0] }

    /// An empty document with room for a number of bytes.
    package init(reservingCapacity capacity: Int) {
        storage = []
        storage.reserveCapacity(capacity)
        storage.append(contentsOf: [5, 0, 0, 0, 0])
    }

    /// Takes untrusted bytes.
    ///
    /// Throws unless they are exactly one well-formed document: checks lengths, UTF-8, booleans and depth (100).
    package init(bytes: [UInt8]) throws(BSONError) {
        try BSONValidator.validate(bytes)
        storage = bytes
    }

    /// The bytes must be well formed, such as those of another document.
    @inlinable
    package init(uncheckedBytes: [UInt8]) { storage = uncheckedBytes }

    package init(_ pairs: [(String, BSONValue)]) {
        var size = 5
        for pair in pairs { size += BSONEncoding.size(pair.0, pair.1) }
        // Writing to a temporary buffer and copying it is faster than initialising and overwriting an array.
        storage = withUnsafeTemporaryAllocation(byteCount: size, alignment: 8) { buffer in
            guard let start = buffer.baseAddress else { return [] }
            var writer = BSONWriter(start)
            writer.integer(UInt32(truncatingIfNeeded: size))
            for pair in pairs { writer.element(pair.0, pair.1) }
            writer.byte(0)
            return [UInt8](UnsafeRawBufferPointer(buffer))
        }
    }

    /// Adds a field at the end, even if there is one with the same name.
    ///
    /// A name cannot contain a zero byte, which is written as U+2400.
    package mutating func append(_ key: String, _ value: BSONValue) {
        let end = storage.count - 1
        storage.append(contentsOf: repeatElement(0, count: BSONEncoding.size(key, value)))
        write(key, value, at: end)
    }

    /// Overwrites the bytes reserved for a field, and the document's length.
    private mutating func write(_ key: String, _ value: BSONValue, at offset: Int) {
        storage.withUnsafeMutableBytes { buffer in
            guard let start = buffer.baseAddress else { return }
            var writer = BSONWriter(start + offset)
            writer.element(key, value)
        }
        writeLength()
    }

    private mutating func writeLength() {
        let length = UInt32(truncatingIfNeeded: storage.count).littleEndian
        storage.withUnsafeMutableBytes { $0.storeBytes(of: length, toByteOffset: 0, as: UInt32.self) }
    }

    /// Replaces the element at a range of bytes, or removes it.
    mutating func replaceElement(_ range: Range<Int>, _ key: String, _ value: BSONValue?) {
        let size = value.map { BSONEncoding.size(key, $0) } ?? 0
        if range.count - size > storage.count / 2 {
            // Shrinking in place would copy the old element first, and keep its memory allocated.
            var smaller: [UInt8] = []
            smaller.reserveCapacity(storage.count - range.count + size)
            smaller += storage[..<range.lowerBound]
            smaller.append(contentsOf: repeatElement(0, count: size))
            smaller += storage[range.upperBound...]
            storage = smaller
        } else if size < range.count {
            storage.removeSubrange(range.dropFirst(size))
        } else if size > range.count {
            storage.insert(contentsOf: repeatElement(0, count: size - range.count), at: range.upperBound)
        }
        if let value { write(key, value, at: range.lowerBound) } else { writeLength() }
    }

    /// Appends all fields of another document.
    package mutating func append(fieldsOf other: BSONDocument) {
        storage.removeLast()
        storage.append(contentsOf: other.storage[4...])
        writeLength()
    }

    /// Overwrites a 64-bit value whose offset a cursor gave.
    package mutating func overwrite(at offset: Int, with word: UInt64) {
        storage.withUnsafeMutableBytes {
            $0.storeBytes(of: word.littleEndian, toByteOffset: offset, as: UInt64.self)
        }
    }

    package var isEmpty: Bool { storage.count <= 5 }

    /// Number of fields; linear.
    package var count: Int {
        withCursor { cursor in
            var count = 0
            while cursor.next() { count += 1 }
            return count
        }
    }

    package var keys: [String] {
        withCursor { cursor in
            var keys: [String] = []
            while cursor.next() { keys.append(cursor.key) }
            return keys
        }
    }

    package var values: [BSONValue] {
        withCursor { cursor in
            var values: [BSONValue] = []
            while cursor.next() { values.append(cursor.value) }
            return values
        }
    }

    package var first: (key: String, value: BSONValue)? {
        withCursor { $0.next() ? ($0.key, $0.value) : nil }
    }

    package var firstKey: String? { withCursor { $0.next() ? $0.key : nil } }

    package var firstValue: BSONValue? {
        withCursor { cursor -> BSONValue? in cursor.next() ? .some(cursor.value) : .none }
    }

    /// Runs `body` with a cursor before the first field. The cursor must not escape.
    @inlinable @inline(__always)
    package func withCursor<Result>(_ body: (inout BSONCursor) throws -> Result) rethrows -> Result {
        try storage.withUnsafeBytes { buffer in
            var cursor = BSONCursor(buffer)
            return try body(&cursor)
        }
    }
}

extension BSONDocument: ExpressibleByDictionaryLiteral {
    package init(dictionaryLiteral elements: (String, BSONValue)...) { self.init(elements) }
}

extension BSONDocument: CustomStringConvertible {
    /// Relaxed Extended JSON.
    package var description: String { ExtendedJSON.relaxed(.document(self)) }
}

extension BSONDocument: Sequence {
    package struct Iterator: IteratorProtocol {
        let bytes: [UInt8]
        var position = 4

        package mutating func next() -> (key: String, value: BSONValue)? {
            let start = position
            let found: (String, BSONValue, Int)? = bytes.withUnsafeBytes { buffer in
                var cursor = BSONCursor(buffer, position: start)
                return cursor.next() ? (cursor.key, cursor.value, cursor.position) : nil
            }
            guard let (key, value, end) = found else { return nil }
            position = end
            return (key, value)
        }
    }

    package func makeIterator() -> Iterator { Iterator(bytes: bytes) }
}

extension BSONDocument {
    /// A copy with values at the end of an array; nil if the field is not an array.
    ///
    /// Copies the bytes, which is much faster than decoding a long array.
    package func appending(_ values: [BSONValue], toArray name: String) -> BSONDocument? {
        let found = withCursor { cursor -> (start: Int, end: Int, count: Int)? in
            guard cursor.find(name), cursor.type == .array else { return nil }
            var elements = cursor.nested
            var count = 0
            while elements.advance() { count += 1 }
            return (cursor.valueStart, cursor.position, count)
        }
        guard let (start, end, count) = found else { return nil }
        let named = values.enumerated().map { (String(count + $0.offset), $0.element) }
        let added = named.reduce(0) { $0 + BSONEncoding.size($1.0, $1.1) }
        var result = BSONDocument(reservingCapacity: bytes.count + added)
        result.storage.removeAll(keepingCapacity: true)
        result.storage += bytes[..<(end - 1)]
        result.storage.append(contentsOf: repeatElement(0, count: added))
        result.storage += bytes[(end - 1)...]
        result.storage.withUnsafeMutableBytes { buffer in
            guard let base = buffer.baseAddress else { return }
            var writer = BSONWriter(base + end - 1)
            for (name, value) in named { writer.element(name, value) }
            for (offset, length) in [(start, end - start + added), (0, buffer.count)] {
                let length = UInt32(truncatingIfNeeded: length).littleEndian
                buffer.storeBytes(of: length, toByteOffset: offset, as: UInt32.self)
            }
        }
        return result
    }

    /// Whether documents and arrays are nested deeper than `BSONLimits.depth`.
    package var isTooDeep: Bool { isDeeper(than: BSONLimits.depth) }

    /// Whether it has more levels of documents and arrays than this, counting itself. Constant time for a short document.
    package func isDeeper(than levels: Int) -> Bool {
        withCursor { Self.isDeeper($0, than: levels) }
    }

    /// The smallest size of a nested document: type, the name's zero byte, length and terminator.
    private static let minLevelBytes = 7

    private static func isDeeper(_ cursor: BSONCursor, than levels: Int) -> Bool {
        if levels < 1 { return true }
        guard (cursor.limit - cursor.position) / minLevelBytes >= levels else { return false }
        var cursor = cursor
        while cursor.advance() {
            if cursor.isNested, isDeeper(cursor.nested, than: levels - 1) { return true }
        }
        return false
    }
}
