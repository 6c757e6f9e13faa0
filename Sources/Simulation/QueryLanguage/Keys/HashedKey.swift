package import BSON
import Hashing

/// The hash of hashed indexes and shard keys: the first eight bytes of an MD5 hash as a little-endian integer.
///
/// The input is a 32-bit seed of zero, the value's canonical type and the value. Numbers are converted to 64-bit integers,
/// so that 42, 42.0 and NumberLong(42) belong to the same chunk. Documents and arrays are hashed field by field.
package enum HashedKey {
    package static func hash(_ value: BSONValue) -> Int64 {
        let digest: Digest
        if value.isNumber {
            let number = squashed(value).littleEndian
            let whole = (UInt32(0), canonicalType(value).littleEndian, number)
            digest = withUnsafeBytes(of: whole) { HashFunction.md5.hash($0) }
        } else {
            var bytes = littleEndian(UInt32(0))
            combine(value, name: nil, depth: 0, into: &bytes)
            digest = HashFunction.md5.hash(bytes)
        }
        return digest.withUnsafeBytes { Int64(littleEndian: $0.loadUnaligned(as: Int64.self)) }
    }

    /// The type of the element that ends a document.
    private static let end: [UInt8] = [0, 0, 0, 0]

    private static func combine(_ value: BSONValue, name: String?, depth: Int, into bytes: inout [UInt8]) {
        bytes += littleEndian(UInt32(bitPattern: canonicalType(value)))
        if let name { bytes += Array(name.utf8) + [0] }
        guard depth < BSONLimits.depth else { return }
        switch value {
        case .document(let document):
            for (field, inner) in document { combine(inner, name: field, depth: depth + 1, into: &bytes) }
            bytes += end
        case .array(let elements):
            for (index, inner) in elements.enumerated() {
                combine(inner, name: String(index), depth: depth + 1, into: &bytes)
            }
            bytes += end
        case .double, .int32, .int64, .decimal128:
            bytes += littleEndian(UInt64(bitPattern: squashed(value)))
        default:
            bytes += encoded(value)
        }
    }

    /// A number as a 64-bit integer: fractions are truncated, NaN is 0, and too large numbers saturate.
    private static func squashed(_ value: BSONValue) -> Int64 {
        switch value {
        case .int32(let number): return Int64(number)
        case .int64(let number): return number
        default:
            guard let number = value.double, !number.isNaN else { return 0 }
            if number == 9_223_372_036_854_775_808 { return .min }
            if number > 9_223_372_036_854_775_808 { return .max }
            if number <= -9_223_372_036_854_775_808 { return .min }
            return Int64(number)
        }
    }

    /// The server's numbers for groups of comparable types.
    private static func canonicalType(_ value: BSONValue) -> Int32 {
        switch value {
        case .minKey: -1
        case .undefined: 0
        case .null: 5
        case .double, .int32, .int64, .decimal128: 10
        case .string: 15
        case .document: 20
        case .array: 25
        case .binary: 30
        case .objectID: 35
        case .bool: 40
        case .date: 45
        case .timestamp: 47
        case .regex: 50
        case .javascript: 60
        case .maxKey: 127
        }
    }

    /// The encoded value: a document with only this value, without length, type, name and terminator.
    private static func encoded(_ value: BSONValue) -> [UInt8] {
        Array(BSONDocument([("", value)]).bytes.dropFirst(6).dropLast())
    }

    private static func littleEndian(_ number: some FixedWidthInteger) -> [UInt8] {
        (0..<number.bitWidth / 8).map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }
}
