/// An object's fields in JavaScript's order: array indexes ascending, then the others in insertion order.
///
/// Reading, setting and removing a field take constant time. The order is restored when all fields are read.
struct PropertyMap: Sendable {
    /// Compares names by their bytes. Unlike with `String`, canonically equivalent names are different keys.
    private struct Name: Hashable {
        let text: String

        static func == (first: Name, second: Name) -> Bool { first.text.hasSameBytes(as: second.text) }

        func hash(into hasher: inout Hasher) {
            var text: String = text
            text.withUTF8 { hasher.combine(bytes: UnsafeRawBufferPointer($0)) }
        }
    }

    /// Fields in insertion order. A removed field stays here until compaction, but is removed from `positions`.
    private var names: [String] = []
    private var contents: [Value] = []
    private var positions: [Name: Int]?
    private var removed: Int32 = 0
    private var lastIndex = Self.noIndex

    /// `lastIndex` is the greatest array index among the names, or one of the three markers below. 32 bits keep a heap
    /// cell small.
    private static let noIndex: Int32 = -1
    /// The last name is not an array index.
    private static let otherName = Int32.max
    /// The insertion order differs from JavaScript's order.
    private static let disordered: Int32 = -2

    /// With more fields than this, lookups use a dictionary.
    private static let linearLimit = 8

    init() {}

    init(_ pairs: [(String, Value)]) {
        for (key, value) in pairs { self[key] = value }
    }

    var count: Int { names.count - Int(removed) }

    var keys: [String] { isPlain ? names : places.map { names[$0] } }

    var values: [Value] { isPlain ? contents : places.map { contents[$0] } }

    private var isPlain: Bool { lastIndex != Self.disordered && removed == 0 }

    /// The address of the storage, to detect copies.
    var address: UInt { contents.withUnsafeBufferPointer { UInt(bitPattern: $0.baseAddress) } }

    /// The positions of the present fields in JavaScript's order.
    private var places: [Int] {
        var indexes: [(number: Int, place: Int)] = []
        var others: [Int] = []
        for place in names.indices where removed == 0 || positions?[Name(text: names[place])] == place {
            if let number = Self.arrayIndex(names[place]) {
                indexes.append((number, place))
            } else {
                others.append(place)
            }
        }
        indexes.sort { $0.number < $1.number }
        return indexes.map(\.place) + others
    }

    private func position(of key: String) -> Int? {
        if let positions { return positions[Name(text: key)] }
        return names.firstIndex { $0.hasSameBytes(as: key) }
    }

    subscript(key: String) -> Value? {
        get { position(of: key).map { contents[$0] } }
        set {
            guard let newValue else { return remove(key) }
            if let position = position(of: key) {
                contents[position] = newValue
            } else {
                insert(key, newValue)
            }
        }
    }

    private mutating func insert(_ key: String, _ value: Value) {
        if lastIndex != Self.disordered {
            let index = Self.arrayIndex(key).map { Int32($0) } ?? Self.otherName
            lastIndex = index >= lastIndex ? index : Self.disordered
        }
        names.append(key)
        contents.append(value)
        if positions != nil {
            positions?[Name(text: key)] = names.count - 1
        } else if names.count > Self.linearLimit {
            positions = Dictionary(
                names.enumerated().map { (Name(text: $0.element), $0.offset) }, uniquingKeysWith: { first, _ in first })
        }
    }

    private mutating func remove(_ key: String) {
        guard let position = position(of: key) else { return }
        guard positions != nil else {
            names.remove(at: position)
            contents.remove(at: position)
            return
        }
        positions?[Name(text: key)] = nil
        contents[position] = .undefined
        removed += 1
        if Int(removed) > names.count / 2 { self = PropertyMap(Array(zip(keys, values))) }
    }

    /// The array index that a key spells: "0" and "17" are indexes, "01" is not.
    static func arrayIndex(_ key: String) -> Int? {
        guard let first = key.utf8.first, first >= 0x30, first <= 0x39, key.utf8.count <= 9,
            let number = Int(key), first != 0x30 || key.utf8.count == 1
        else { return nil }
        return number
    }
}
