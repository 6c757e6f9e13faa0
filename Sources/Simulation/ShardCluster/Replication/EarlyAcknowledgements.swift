import BSON
import SimKernel

/// Writes that a primary acknowledged before a majority had them, so that a rollback can report how many it loses.
///
/// It has no effect on the simulation and is not part of the state hash.
struct EarlyAcknowledgements: Sendable {
    /// The writes' optimes: one ascending list per term.
    private var terms: [[OpTime]] = []

    private static let maxTerms = 8
    private static let maxWritesPerTerm = 100_000

    /// - Parameter committed: The commit point of the primary that acknowledges. Writes up to it are forgotten.
    mutating func add(_ point: OpTime, committed: OpTime) {
        guard point > committed else { return }
        guard let index = terms.lastIndex(where: { $0.last?.term == point.term }) else {
            terms = terms.suffix(Self.maxTerms - 1) + [[point]]
            return
        }
        guard terms[index].count < Self.maxWritesPerTerm || terms[index][0] <= committed,
            terms[index].last.map({ $0 < point }) == true
        else { return }
        terms[index].append(point)
        terms[index].removeFirst(Self.count(in: terms[index], upTo: committed))
    }

    /// The number of these writes in `history` after `start` and up to `end`; O(log n).
    func count(in history: History, after start: OpTime, upTo end: OpTime) -> Int {
        terms.reduce(0) { sum, points in
            let (first, last) = (Self.count(in: points, upTo: start), Self.count(in: points, upTo: end))
            guard first < last else { return sum }
            return sum + (first..<last).partitioningIndex { !history.contains(points[$0]) } - first
        }
    }

    private static func count(in points: [OpTime], upTo limit: OpTime) -> Int {
        points.indices.partitioningIndex { points[$0] > limit }
    }
}

extension Cluster {
    mutating func noteAcknowledgement(of write: PendingWrite) {
        guard disturbedSets > 0 else { return }
        for place in write.written {
            let committed = committed(of: place.member, on: place.shard)
            shards[place.shard.slot].earlyAcknowledgements.add(place.point, committed: committed)
        }
    }
}
