/// Turns keys, which may contain any name that a learner chose, into short unique ids.
struct ElementIDs {
    private var scopes: [String]
    private var uses: [String: Int] = [:]

    private static let maxKeyBytes = 24

    init(prefix: String) { scopes = [prefix] }

    mutating func make(_ key: String) -> String {
        let id = scopes[scopes.count - 1] + "-" + Self.sanitised(key)
        guard let earlier = uses.updateValue(1, forKey: id) else { return id }
        uses[id] = earlier + 1
        return "\(id)_\(earlier)"
    }

    mutating func push(_ key: String) -> String {
        let id = make(key)
        scopes.append(id)
        return id
    }

    mutating func pop() { scopes.removeLast() }

    private static func sanitised(_ key: String) -> String {
        let isPlain = key.utf8.allSatisfy {
            (0x61...0x7A).contains($0 | 0x20) || (0x30...0x39).contains($0) || $0 == 0x2D
        }
        if isPlain, key.utf8.count <= maxKeyBytes { return key }
        // FNV-1a
        let hash = key.utf8.reduce(2_166_136_261 as UInt32) { ($0 ^ UInt32($1)) &* 16_777_619 }
        return String(hash, radix: 36)
    }
}
