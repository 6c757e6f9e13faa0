import ShardCluster
import SimKernel

/// All probes' writes to one target. Reads are checked against this log for staleness.
struct ProbeLog: Sendable {
    struct Write: Sendable, Hashable {
        let started: Micros
        /// When the client received the acknowledgement; nil until then, and forever if the write failed.
        var acknowledged: Micros?
        /// The write's index in a store's ledger.
        var stored: Int?
    }

    let target: ProbeSpecification.Target
    private(set) var writes = PersistentArray<Write>()
    /// Write numbers by key and leader, in start order.
    private var chains: [[[Int]]] = []

    init(target: ProbeSpecification.Target) { self.target = target }

    /// - Parameter key: Nil for the insert of a new document, which no read looks for.
    mutating func begin(key: Int?, leader: Int, at time: Micros) -> Int {
        if let key {
            while chains.count <= key { chains.append([]) }
            while chains[key].count <= leader { chains[key].append([]) }
            chains[key][leader].append(writes.count)
        }
        writes.append(Write(started: time))
        return writes.count - 1
    }

    mutating func store(_ number: Int, as write: Int) { writes[number].stored = write }

    mutating func acknowledge(_ number: Int, at time: Micros) { writes[number].acknowledged = time }

    /// How long before a read started the oldest write that it missed was acknowledged; nil if it missed none.
    ///
    /// Seeing a leader's write implies seeing all earlier ones at that leader. So each chain is walked backwards only
    /// until the remaining writes started too early to have been reordered in transit.
    func staleness(of key: Int, readAt start: Micros, knows: (Int) -> Bool) -> Micros? {
        guard key < chains.count else { return nil }
        var oldest: Micros?
        for chain in chains[key] {
            var known: Micros?
            for number in chain.reversed() {
                let write = writes[number]
                if let known, write.started < known - RegionLatency.farthest { break }
                if knows(number) {
                    known = known ?? write.started
                } else if let done = write.acknowledged, done <= start {
                    oldest = min(oldest ?? done, done)
                }
            }
        }
        return oldest.map { start - $0 }
    }

    /// The writes that a read has seen if it returns `shown`: all but those that started after `shown` was
    /// acknowledged. It has seen none if it returns nothing, and all if `shown` has not been acknowledged yet.
    func known(showing shown: Int?) -> (Int) -> Bool {
        guard let shown, writes.indices.contains(shown) else { return { _ in false } }
        guard let limit = writes[shown].acknowledged else { return { _ in true } }
        return { number in number == shown || writes[number].started <= limit }
    }
}
