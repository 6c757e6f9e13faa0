import BSON
import QueryLanguage

/// A position in a change stream: an event, or the point before all events of a cluster time.
///
/// The cluster has one logical clock, so a time identifies an oplog entry among all shards. Like the server's tokens, the
/// text begins with `82` and the cluster time, and sorts in the order of the events.
struct ResumeToken: Sendable, Hashable, Comparable {
    let time: BSONTimestamp
    /// Counts an entry's events from 1; 0 is before all of them.
    let number: UInt64
    /// Whether this is the token of the `invalidate` that follows event `number`.
    var isInvalidate = false
    /// The fragment of a split event, from 1. The last fragment and unsplit events have `UInt8.max`.
    var fragment = UInt8.max

    var isEvent: Bool { number > 0 }

    static func before(_ time: BSONTimestamp) -> ResumeToken { ResumeToken(time: time, number: 0) }

    static func after(_ time: BSONTimestamp) -> ResumeToken { before(BSONTimestamp(raw: time.raw &+ 1)) }

    static func < (left: Self, right: Self) -> Bool {
        (left.time.raw, left.number, left.isInvalidate ? 1 : 0, left.fragment)
            < (right.time.raw, right.number, right.isInvalidate ? 1 : 0, right.fragment)
    }

    private static let timestampTag: UInt8 = 0x82

    var value: BSONValue {
        var bytes: [UInt8] = [Self.timestampTag]
        for word in [time.raw, number] {
            for shift in stride(from: 56, through: 0, by: -8) { bytes.append(UInt8(truncatingIfNeeded: word >> shift)) }
        }
        bytes += [isInvalidate ? 1 : 0, fragment]
        return ["_data": .string(Hexadecimal.text(bytes).uppercased())]
    }
}

extension ResumeToken {
    /// - Throws: Location40647, FailedToParse (9), Location50811.
    init(_ document: BSONDocument) throws(CommandError) {
        guard let text = document["_data"]?.string else {
            throw .location(
                40647,
                "Bad resume token: _data of missing or of wrong type. Expected string, got \(document.serverText)")
        }
        guard let bytes = Hexadecimal.bytes(text) else {
            throw .failedToParse("resume token string was not a valid hex string")
        }
        guard bytes.count == 19, bytes[0] == Self.timestampTag, bytes[17] <= 1 else {
            throw .location(50811, "KeyString format error: not a resume token of this cluster")
        }
        func word(_ part: ArraySlice<UInt8>) -> UInt64 { part.reduce(0) { $0 << 8 | UInt64($1) } }
        self.init(
            time: BSONTimestamp(raw: word(bytes[1..<9])), number: word(bytes[9..<17]), isInvalidate: bytes[17] == 1,
            fragment: bytes[18])
    }
}
