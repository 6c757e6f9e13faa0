import BSON
import SimKernel

/// What the running command has done in replica sets: which members it read and wrote, and what it has to wait for.
///
/// Commands on the fast path leave it empty.
struct OperationContext: Sendable {
    /// The node that runs the command; nil between commands.
    private(set) var node: NodeAddress?
    private(set) var isWrite = false
    private(set) var preference = ReadPreference.primary
    private(set) var hasPreference = false
    private(set) var concern = ReadConcern.implicit
    /// The primaries that it used for writing, each with the newest entry that must be acknowledged.
    private(set) var written: [Written] = []
    /// The primaries of a linearizable read, which must confirm that they are still primary before the reply.
    private(set) var confirming: [Written] = []
    private(set) var reader: NodeID?
    private(set) var otherReaders: [NodeID] = []
    /// The cluster time of a read with read concern snapshot.
    private(set) var readTime: BSONTimestamp?
    /// Why the command cannot complete now.
    private(set) var obstacle: Obstacle?
    /// By how much the longest round trip to a member exceeds one within a region.
    private(set) var extraRoundTrip: Micros = 0

    struct Written: Sendable, Hashable {
        let shard: ShardID
        let member: Int
        let point: OpTime
    }

    enum Obstacle: Sendable, Hashable {
        /// No member that the read preference allows is reachable.
        case noMember(ShardID, ReadPreference)
        /// The member lacks entries that the read concern requires.
        case behind(ShardID)

        var shard: ShardID {
            switch self {
            case .noMember(let shard, _), .behind(let shard): shard
            }
        }
    }

    /// Returns the context to pass to `end`, because a command can run another one.
    mutating func begin(_ request: CommandRequest, isWrite: Bool) -> OperationContext {
        let outer = exchange(&self, with: OperationContext())
        node = request.node
        self.isWrite = isWrite
        // A transaction has its own snapshot and concerns.
        if request.session?.isTransaction == true { return outer }
        concern = request.readConcern
        hasPreference = request.readPreference != nil
        preference = request.readPreference ?? .primary
        return outer
    }

    /// Returns the context of the command that has ended.
    mutating func end(returningTo outer: OperationContext) -> OperationContext { exchange(&self, with: outer) }

    mutating func wrote(_ point: OpTime, on shard: ShardID, by member: Int) {
        guard node != nil else { return }
        if let place = written.firstIndex(where: { $0.shard == shard }) { written.remove(at: place) }
        written.append(Written(shard: shard, member: member, point: point))
    }

    mutating func confirm(_ member: Int, on shard: ShardID) {
        confirming.append(Written(shard: shard, member: member, point: .none))
    }

    mutating func block(on obstacle: Obstacle) {
        if node != nil, self.obstacle == nil { self.obstacle = obstacle }
    }

    mutating func reads(at time: BSONTimestamp) { if readTime == nil { readTime = time } }

    mutating func reads(from node: NodeID) {
        if reader == nil { reader = node }
        if reader != node, !otherReaders.contains(node) { otherReaders.append(node) }
    }

    mutating func addRoundTrip(_ roundTrip: Micros) {
        extraRoundTrip = max(extraRoundTrip, roundTrip - RegionLatency.withinRegion)
    }
}
