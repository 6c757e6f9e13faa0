import BSON

/// Reads the parts of a message. Each method returns nil if the data is truncated.
struct ByteReader {
    private let bytes: UnsafeRawBufferPointer
    private var position: Int

    init(_ bytes: UnsafeRawBufferPointer, from position: Int = 0) {
        self.bytes = bytes
        self.position = position
    }

    var remaining: Int { bytes.count - position }

    mutating func take(_ count: Int) -> UnsafeRawBufferPointer? {
        guard count >= 0, count <= remaining else { return nil }
        defer { position += count }
        return UnsafeRawBufferPointer(rebasing: bytes[position..<position + count])
    }

    mutating func integer<Value: FixedWidthInteger & BitwiseCopyable>() -> Value? {
        take(MemoryLayout<Value>.size).map { Value(littleEndian: $0.loadUnaligned(as: Value.self)) }
    }

    /// Length-prefixed bytes, including the prefix.
    mutating func sized() -> UnsafeRawBufferPointer? {
        var ahead: ByteReader = self
        guard let length: Int32 = ahead.integer(), length >= 5 else { return nil }
        return take(Int(length))
    }

    /// A null-terminated UTF-8 string.
    mutating func cString() -> String? {
        guard let end = bytes[position...].firstIndex(of: 0) else { return nil }
        defer { position = end + 1 }
        return String(validating: bytes[position..<end], as: UTF8.self)
    }

    /// A validated document within the limits of size and depth.
    mutating func document() throws(RequestError) -> BSONDocument {
        guard let encoded = sized() else { throw RequestError(BSONError(.badLength)) }
        guard encoded.count <= WireLimits.documentBytes else {
            throw RequestError(
                code: 10_334, codeName: "BSONObjectTooLarge",
                "BSONObj size: \(encoded.count) is invalid. Size must be between 0 and \(WireLimits.documentBytes)(16MB)"
            )
        }
        do throws(BSONError) {
            return try BSONDocument(bytes: [UInt8](encoded))
        } catch {
            throw RequestError(error)
        }
    }
}

extension [UInt8] {
    mutating func append(littleEndian value: some FixedWidthInteger) {
        Swift.withUnsafeBytes(of: value.littleEndian) { append(contentsOf: $0) }
    }
}
