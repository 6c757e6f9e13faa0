/// The entries of a `Map` in insertion order; those of a `Set` have no values. Reading, setting and removing one takes
/// constant time.
struct MapEntries: Sendable {
    /// A removed entry stays as nil until the array is compacted.
    private var entries: [(key: Value, value: Value)?] = []
    private var places: [Key: Int] = [:]

    var count: Int { places.count }
    var keys: [Value] { entries.compactMap { $0?.key } }
    var values: [Value] { entries.compactMap { $0?.value } }

    /// The address of the storage, to detect copies.
    var address: UInt { entries.withUnsafeBufferPointer { UInt(bitPattern: $0.baseAddress) } }

    subscript(key: Value) -> Value? {
        places[Key(key)].flatMap { entries[$0]?.value }
    }

    mutating func put(_ value: Value, at key: Value) {
        let name = Key(key)
        if let place = places[name] {
            entries[place]?.value = value
        } else {
            places[name] = entries.count
            entries.append((key, value))
        }
    }

    /// False if the key wasn't there.
    mutating func remove(_ key: Value) -> Bool {
        guard let place = places.removeValue(forKey: Key(key)) else { return false }
        entries[place] = nil
        if places.count < entries.count / 2 {
            entries.removeAll { $0 == nil }
            for (place, entry) in entries.enumerated() {
                if let entry { places[Key(entry.key)] = place }
            }
        }
        return true
    }

    enum Key: Hashable, Sendable {
        case undefined
        case null
        case bool(Bool)
        case number(UInt64)
        case string([UInt8])
        case object(Reference)

        /// JavaScript's SameValueZero: NaN equals itself, and 0 equals -0.
        init(_ value: Value) {
            self =
                switch value {
                case .undefined: .undefined
                case .null: .null
                case .bool(let value): .bool(value)
                case .number(let value): .number(value == 0 ? 0 : value.isNaN ? UInt64.max : value.bitPattern)
                case .string(let value): .string(Array(value.utf8))
                case .object(let reference): .object(reference)
                }
        }
    }
}
