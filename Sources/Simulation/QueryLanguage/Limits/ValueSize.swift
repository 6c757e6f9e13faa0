package import BSON

/// The size of a value as if nothing in it were shared. An array that holds another one twice takes little memory, but
/// twice the time to walk and twice the bytes to encode.
struct ValueSize {
    /// The estimated memory of a value without its text or bytes.
    static let elementBytes = 16

    /// Array elements at all levels.
    private var elements = 0
    /// Bytes of strings, documents and binary data.
    private var payloadBytes = 0
    private(set) var isTooDeep = false

    /// - Parameter levels: How deep the value may be.
    init(_ value: BSONValue, levels: Int = .max) { add(value, levels: levels) }

    var bytes: Int { Self.elementBytes * (1 + elements) + payloadBytes }

    /// The work of reading or building the value. The contents of an array are usually shared instead of copied.
    var workUnits: Int { elements / 10 + payloadBytes / (elements == 0 ? 256 : 1_024) }

    private mutating func add(_ value: BSONValue, levels: Int) {
        switch value {
        case .string(let text), .javascript(let text): payloadBytes += text.utf8.count
        case .binary(let binary): payloadBytes += binary.bytes.count
        case .regex(let regex): payloadBytes += regex.pattern.utf8.count + regex.options.utf8.count
        case .document(let document):
            payloadBytes += document.bytes.count
            if document.isDeeper(than: levels) { isTooDeep = true }
        case .array(let values):
            if levels < 1 { isTooDeep = true }
            elements += values.count
            for index in values.indices { add(values[index], levels: levels - 1) }
        default: break
        }
    }
}

extension BSONValue {
    /// An estimate of the value's memory. O(array elements).
    package var memoryBytes: Int { ValueSize(self).bytes }
}
