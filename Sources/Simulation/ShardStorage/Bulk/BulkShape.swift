package import BSON
import SimKernel

/// A batch without its numbers: a load's batches all have the same shape.
package struct BulkShape: Sendable, Hashable {
    package let field: String
    let low: Int64
    let width: Int64
    package let count: Int64
    let padBytes: Int32

    package init(_ batch: BulkBatch) {
        field = batch.field
        low = batch.low
        width = batch.width
        count = batch.count
        padBytes = batch.padBytes
    }

    /// Defined for ranks in 0...count.
    func key(ofRank rank: Int64) -> Int64 {
        let (product, overflows) = rank.multipliedReportingOverflow(by: width)
        if !overflows { return low &+ product / count }
        let wide = UInt64(rank).multipliedFullWidth(by: UInt64(width))
        return low &+ Int64(bitPattern: UInt64(count).dividingFullWidth(wide).quotient)
    }

    /// The first rank whose key is at least `key`; `count` if there is none.
    package func firstRank(withKeyFrom key: Int64) -> Int64 {
        if key <= low { return 0 }
        let (distance, overflows) = key.subtractingReportingOverflow(low)
        if overflows || distance >= width { return count }
        let product = UInt64(distance).multipliedFullWidth(by: UInt64(count))
        let (quotient, remainder) = UInt64(width).dividingFullWidth(product)
        return Int64(bitPattern: quotient) + (remainder == 0 ? 0 : 1)
    }

    /// BSON bytes of the documents of these ranks in one batch.
    package func bytes(ofRanks ranks: Range<Int64>) -> Int64 {
        let small = ranks.clamped(
            to: firstRank(withKeyFrom: Int64(Int32.min))..<firstRank(withKeyFrom: Int64(Int32.max) + 1))
        let documents = Int64(ranks.count)
        return documents &* documentBytes &+ 4 &* (documents &- Int64(small.count))
    }

    /// The size of a document whose key is an int32.
    package var documentBytes: Int64 {
        let pad = padBytes > 0 ? 10 + Int64(padBytes) : 0
        return 4 + 17 + 1 + Int64(field.utf8.count) + 1 + 4 + pad + 1
    }

    /// The work of creating a document's padding.
    package var paddingUnits: Int { padBytes > 1_024 ? Int(padBytes) / 1_024 : 0 }

    package func document(rank: Int64, number: Int64, isPadded: Bool = true) -> BSONDocument {
        let (id, key) = (BSONValue.objectID(BulkNumber.id(number)), BSONValue.integer(key(ofRank: rank)))
        guard isPadded, padBytes > 0 else { return ["_id": id, field: key] }
        if paddingUnits > 0 { WorkMeter.spend(paddingUnits) }
        // `String(repeating:count:)` appends one character at a time.
        let pad = String(decoding: [UInt8](repeating: UInt8(ascii: "x"), count: Int(padBytes)), as: UTF8.self)
        return ["_id": id, field: key, "pad": .string(pad)]
    }

    /// What the values of some fields of generated documents vary with.
    package enum Dependence {
        case constant, key, document
    }

    /// - Parameter fields: Nil for all fields.
    package static func dependence(of fields: Set<String>?, keyedBy field: String) -> Dependence {
        guard let fields, !fields.contains("_id"), !fields.contains("pad") else { return .document }
        return fields.contains(field) ? .key : .constant
    }
}

/// A reversible, order-preserving mapping of generated documents' numbers to ObjectIds.
enum BulkNumber {
    /// All generated documents count as created at virtual time 0.
    private static var seconds: UInt32 { UInt32(truncatingIfNeeded: VirtualDate.epochSeconds) }

    static func id(_ number: Int64) -> ObjectID {
        let bits = UInt64(bitPattern: number)
        return ObjectID(high: UInt64(seconds) << 32 | bits >> 32, low: UInt32(truncatingIfNeeded: bits))
    }

    static func number(_ id: ObjectID) -> Int64? {
        guard id.timestamp == seconds else { return nil }
        let number = Int64(bitPattern: id.high << 32 | UInt64(id.low))
        return number >= 0 ? number : nil
    }
}
