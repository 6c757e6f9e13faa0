extension BSONDocument {
    /// A copy with values at the end of an array; nil if the field is not an array.
    ///
    /// Copies the bytes, which is much faster than decoding a long array.
    package func appending(_ values: [BSONValue], toArray name: String) -> BSONDocument? {
        let found = withCursor { cursor -> (start: Int, end: Int, count: Int)? in
            guard cursor.find(name), cursor.type == .array else { return nil }
            var elements = cursor.nested
            var count = 0
            while elements.next() { count += 1 }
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
}
