import BSON
import SimKernel

/// Fields that are set one after another. Each keeps the position at which it was first set; setting one takes constant
/// time.
struct MergedFields: Sendable {
    private var fields: [(String, BSONValue)] = []
    private var places: [[UInt8]: Int] = [:]

    /// An estimate of the memory of all fields.
    private(set) var bytes = 0

    var document: BSONDocument { BSONDocument(fields) }

    mutating func set(fieldsOf document: BSONDocument) throws(CommandError) {
        if document.bytes.count > 1_024 { try WorkMeter.charge(document.count / 4) }
        for (name, value) in document { set(name, value) }
    }

    mutating func set(_ name: String, _ value: BSONValue) {
        let key = Array(name.utf8)
        if let place = places[key] {
            bytes += value.memoryBytes - fields[place].1.memoryBytes
            fields[place].1 = value
        } else {
            bytes += StepBudget.entryBytes + 2 * key.count + value.memoryBytes
            places[key] = fields.count
            fields.append((name, value))
        }
    }
}
