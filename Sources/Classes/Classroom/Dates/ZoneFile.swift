import Foundation

/// A time zone file in the format of RFC 8536, version 2 or later.
struct ZoneFile: Sendable {
    /// Sorted by time.
    private let transitions: [(time: Int64, offset: Int64)]
    private let initialOffset: Int64
    /// It applies after the last transition.
    private let rule: DaylightSavingRule?

    private static let headerBytes = 44

    /// Reads the system's file for a zone such as `Europe/Berlin`. Nil if there is none, or it is not valid.
    init?(named name: String, in folder: String) {
        let isName: Bool = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "_+-/".contains($0)) }
        guard isName, let data = FileManager.default.contents(atPath: "\(folder)/\(name)") else { return nil }
        self.init([UInt8](data))
    }

    init?(_ bytes: [UInt8]) {
        let integer: (_ start: Int, _ size: Int) -> Int64 = { start, size in
            bytes[start..<start + size].reduce(bytes[start] < 0x80 ? 0 : -1) { $0 << 8 | Int64($1) }
        }
        // The file has two blocks: one with 32-bit times, and then one with 64-bit times.
        var (start, end, timeCount, typeCount): (Int, Int, Int, Int) = (0, 0, 0, 0)
        for timeBytes in [4, 8] {
            start = end + Self.headerBytes
            guard start <= bytes.count, bytes[end...].starts(with: "TZif".utf8) else { return nil }
            let counts: [Int] = (0..<6).map { Int(integer(start - 24 + 4 * $0, 4)) }
            (timeCount, typeCount) = (counts[3], counts[4])
            // Files with leap seconds count time differently.
            guard counts.allSatisfy({ $0 >= 0 }), counts[2] == 0, typeCount > 0 else { return nil }
            let otherBytes: Int = counts[0] + counts[1] + counts[5]
            end = start + timeCount * (timeBytes + 1) + typeCount * 6 + otherBytes
        }
        guard end < bytes.count, bytes.last == UInt8(ascii: "\n") else { return nil }
        let types: [Int] = bytes[(start + 8 * timeCount)...].prefix(timeCount).map(Int.init)
        let offsets: [Int64] = (0..<typeCount).map { integer(start + 9 * timeCount + 6 * $0, 4) }
        guard types.allSatisfy(offsets.indices.contains) else { return nil }
        transitions = types.indices.map { (integer(start + 8 * $0, 8), offsets[types[$0]]) }
        initialOffset = offsets[0]
        rule = DaylightSavingRule(String(decoding: bytes[end...].dropFirst().dropLast(), as: UTF8.self))
    }

    /// In seconds east of UTC.
    func offset(at time: Int64) -> Int64 {
        if let rule, time >= transitions.last?.time ?? .min { return rule.offset(at: time) }
        return transitions.last { $0.time <= time }?.offset ?? initialOffset
    }
}
