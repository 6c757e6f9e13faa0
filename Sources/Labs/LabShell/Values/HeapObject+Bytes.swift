import BSON
import QueryLanguage

/// Tracks the long strings that were already counted, because many values may share one buffer.
struct SharedTexts {
    private static let shortBytes = 1_024
    private var seen: Set<UInt> = []

    /// The bytes of a string; 0 if it was counted before.
    mutating func bytes(of text: String) -> Int {
        let count = text.utf8.count
        guard count > Self.shortBytes else { return count }
        let address = text.utf8.withContiguousStorageIfAvailable { UInt(bitPattern: $0.baseAddress) }
        return address.map { seen.insert($0).inserted } ?? true ? count : 0
    }
}

/// Estimates of the memory that objects take, for the sandbox's limit.
extension HeapObject {
    /// The size of a field: its name, value and dictionary slot.
    static let fieldBytes = 64
    /// The size of an entry of a `Map` or `Set`.
    static let entryBytes = 96
    private static let cellBytes = 48

    var bytes: Int {
        var texts = SharedTexts()
        return bytes(&texts)
    }

    func bytes(_ texts: inout SharedTexts) -> Int {
        func sum(_ values: some Sequence<Value>) -> Int {
            var sum = 0
            for value in values { if case .string(let text) = value { sum += texts.bytes(of: text) } }
            return sum
        }
        let contents: Int
        switch self {
        case .document(let fields), .error(let fields):
            contents =
                Self.fieldBytes * fields.count + sum(fields.values) + fields.keys.reduce(0) { $0 + $1.utf8.count }
        case .lazyDocument(let lazy): contents = lazy.document.bytes.count + Self.fieldBytes * lazy.known.count
        case .array(let elements): contents = MemoryLayout<Value>.stride * elements.capacity + sum(elements)
        case .set(let set): contents = Self.entryBytes * set.count + sum(set.keys)
        case .map(let map): contents = Self.entryBytes * map.count + sum(map.keys) + sum(map.values)
        case .scope(let scope): contents = 64 * scope.bindings.count + sum(scope.bindings.lazy.map(\.value))
        case .cursor(let cursor):
            contents = cursor.buffer.reduce(256 + cursor.command.bytes.count) { $0 + $1.bytes.count }
        case .bulkSelection(let selection): contents = 64 + selection.fields.bytes.count
        case .bson(let value): contents = value.memoryBytes
        case .regularExpression(let regex): contents = 64 + texts.bytes(of: regex.pattern)
        case .function(let closure): contents = 64 + texts.bytes(of: closure.name)
        case .method(_, let receiver): contents = 64 + sum([receiver])
        case .database(let name), .linkedDatabase(let name, _): contents = 64 + texts.bytes(of: name)
        case .collection(let database, let name), .explainable(let database, let name, _, _):
            contents = 64 + texts.bytes(of: database) + texts.bytes(of: name)
        case .linkedCollection(let collection, _):
            contents = 64 + texts.bytes(of: collection.database) + texts.bytes(of: collection.name)
        case .free: return Self.cellBytes
        default: contents = 64
        }
        return Self.cellBytes + contents
    }
}
