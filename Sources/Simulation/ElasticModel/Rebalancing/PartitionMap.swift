import PlatformCore
import SimKernel

/// The data of the elastic store: a fixed number of partitions, and the node that owns each.
///
/// A key's partition is its hash modulo the number of partitions and never changes; only partitions move.
package struct PartitionMap: Sendable {
    /// Sandboxes that never use their map share its storage.
    static let empty: PartitionMap = PartitionMap()

    static let countLimit: Int64 = 4_096
    static let defaultCount = 1_024
    /// The maximum number of keys per insert.
    static let insertLimit: Int64 = 1_000_000
    /// The maximum number of keys in total, so that numbers stay exact in the shell.
    static let keyLimit: Int64 = 1_000_000_000
    static let keyBytesLimit: Int64 = 16_777_216

    package struct Partition: Sendable, Hashable {
        package var keys: Int64 = 0
        var bytes: Int64 = 0
        /// Requests per second.
        var requests = 0.0
    }

    /// What a node holds.
    package struct Totals: Sendable {
        var partitions = 0
        package var keys: Int64 = 0
        var bytes: Int64 = 0
        var requests = 0.0

        mutating func add(_ held: Partition) {
            partitions += 1
            keys += held.keys
            bytes += held.bytes
            requests += held.requests
        }
    }

    package private(set) var partitions: [Partition]
    /// The node's id for each partition; empty until a node has joined.
    package private(set) var owners: [Int] = []
    /// Indexed by node id. Nodes beyond the end of the array hold nothing.
    private var totals: [Totals] = []
    package private(set) var keys: Int64 = 0
    private(set) var bytes: Int64 = 0
    /// The number of keys inserted without a partition key.
    private var numbered = 0

    init(count: Int = PartitionMap.defaultCount) {
        partitions = Array(repeating: Partition(), count: count)
    }

    var count: Int { partitions.count }
    var isEmpty: Bool { keys == 0 }

    func partition(of hash: UInt64) -> Int { Int(hash % UInt64(count)) }

    func held(by node: Int) -> Int { totals(of: node).partitions }

    package func totals(of node: Int) -> Totals { totals.indices.contains(node) ? totals[node] : Totals() }

    private mutating func sum() {
        var sums = [Totals](repeating: Totals(), count: owners.reduce(-1, max) + 1)
        for (owner, partition) in zip(owners, partitions) { sums[owner].add(partition) }
        totals = sums
    }

    /// Reassigns all partitions at once. Use it only while no keys are stored.
    mutating func place(_ owners: [Int]) {
        self.owners = owners
        sum()
    }

    mutating func give(_ partition: Int, to node: Int) {
        let donor = owners[partition]
        owners[partition] = node
        while totals.count <= node { totals.append(Totals()) }
        // Subtracting the partition's requests would round differently than summing the others.
        var (kept, received) = (Totals(), Totals())
        for (owner, held) in zip(owners, partitions) {
            if owner == donor { kept.add(held) }
            if owner == node { received.add(held) }
        }
        totals[donor] = kept
        totals[node] = received
    }

    /// How many of the next `count` numbered keys fall into each partition.
    func spread(of count: Int) -> [Int64] {
        var counts = [Int64](repeating: 0, count: self.count)
        for number in numbered..<numbered + count { counts[partition(of: KeyHash.of(number: number))] += 1 }
        return counts
    }

    /// Adds `counts[i]` keys to partition i. `requests` is spread evenly over the new keys.
    mutating func insert(_ counts: [Int64], bytesPerKey: Int64, requests: Double, areNumbered: Bool) {
        let total = counts.reduce(0, +)
        for index in counts.indices where counts[index] > 0 {
            partitions[index].keys += counts[index]
            partitions[index].bytes += counts[index] * bytesPerKey
            partitions[index].requests += requests * Double(counts[index]) / Double(total)
        }
        keys += total
        bytes += total * bytesPerKey
        if areNumbered { numbered += Int(total) }
        sum()
    }

    func hash(into trace: inout TraceHash) {
        guard !owners.isEmpty || count != Self.defaultCount else { return }
        for partition in partitions {
            trace.combine(partition.keys)
            trace.combine(partition.bytes)
            trace.combine(partition.requests)
        }
        for owner in owners { trace.combine(UInt64(owner)) }
    }
}
