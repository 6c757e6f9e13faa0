package import BSON
package import SimKernel

/// MongoDB's cluster time: the seconds of a wall clock that starts on 1 January 2026, and a counter within the second.
package struct LogicalClock: Sendable, Hashable {
    private let maker: UInt64
    private var counter: UInt32 = 0
    package private(set) var latest = BSONTimestamp(seconds: 0, increment: 0)

    /// - Parameter maker: random bits that distinguish this cluster's ObjectIds from another's.
    package init(maker: UInt64) { self.maker = maker & 0xFF_FFFF_FFFF }

    /// A new cluster time, greater than all previous ones.
    package mutating func tick(at time: Micros) -> BSONTimestamp {
        let seconds = UInt32(truncatingIfNeeded: VirtualDate.seconds(time))
        latest =
            seconds > latest.seconds
            ? BSONTimestamp(seconds: seconds, increment: 1)
            : BSONTimestamp(seconds: latest.seconds, increment: latest.increment &+ 1)
        return latest
    }

    /// Adopts a cluster time from elsewhere, if it is greater.
    mutating func advance(to time: BSONTimestamp) { latest = max(latest, time) }

    package mutating func objectID(at time: Micros) -> ObjectID {
        counter &+= 1
        return ObjectID(
            seconds: UInt32(truncatingIfNeeded: VirtualDate.seconds(time)), maker: maker, counter: counter)
    }
}
