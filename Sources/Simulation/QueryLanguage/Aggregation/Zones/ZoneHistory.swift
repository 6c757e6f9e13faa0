import SimKernel

/// The offsets of a time zone over time, in milliseconds east of UTC.
struct ZoneHistory: Sendable {
    private let initialOffset: Int64
    /// In order of time.
    private var transitions: [(ms: Int64, offset: Int64)] = []
    /// Applies after the last transition.
    private var rule: DaylightRule?

    static let named: [String: ZoneHistory] = {
        var zones: [String: ZoneHistory] = [:]
        for line in ZoneTable.zones.utf8.split(separator: UInt8(ascii: "\n")) {
            let fields = line.split(separator: UInt8(ascii: "|"), omittingEmptySubsequences: false).map(Substring.init)
            let history = ZoneHistory(rule: fields[1], offsets: fields[2], transitions: fields[3])
            for name in fields[0].split(separator: " ") { zones[String(name)] = history }
        }
        return zones
    }()

    init(offset: Int64) { initialOffset = offset }

    private init(rule: Substring, offsets: Substring, transitions: Substring) {
        func numbers(_ text: Substring) -> [Int64] {
            text.utf8.split { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: ":") }.compactMap { Int64(Substring($0)) }
        }
        let offsets = numbers(offsets).map { $0 * 1_000 }
        let pairs = numbers(transitions)
        initialOffset = offsets[0]
        self.rule = DaylightRule(rule)
        var ms: Int64 = 0
        for index in stride(from: 0, to: pairs.count, by: 2) {
            ms += pairs[index] * 1_000
            self.transitions.append((ms, offsets[Int(pairs[index + 1])]))
        }
    }

    func offset(at ms: Int64) -> Int64 {
        let next = transitions.partitioningIndex(where: { $0.ms > ms })
        if next == transitions.count, let rule { return rule.offset(at: ms) }
        return next == 0 ? initialOffset : transitions[next - 1].offset
    }
}
