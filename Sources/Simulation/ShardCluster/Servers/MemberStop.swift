import BSON
import SimKernel

/// How a member's process was stopped, and whether its set could spare it. Labs grade a maintenance routine by this.
package struct MemberStop: Sendable, Hashable {
    let signal: ProcessSignal
    /// Its own state, such as "PRIMARY".
    let state: String
    /// The other data-bearing members that could not acknowledge a write at once.
    let notReady: [String]

    static let maxReadyLagSeconds: Int64 = 2

    var name: String {
        switch signal {
        case .term: "member stopping"
        case .kill: "member killed"
        case .abort: "data removed"
        }
    }

    var details: BSONDocument { ["state": .string(state), "notReady": .array(notReady.map(BSONValue.string))] }
}

extension Cluster {
    mutating func recordStop(of index: Int, by signal: ProcessSignal) {
        guard case .member(let set, let member) = servers.processes[index].place else { return }
        let notReady = self[set].members.indices.filter { other in
            other != member && self[set, other].isDataBearing && !isReady(other, in: set)
        }
        let state = self[set, member].isDown ? "STARTUP" : self[set, member].role.stateName
        let stop = MemberStop(signal: signal, state: state, notReady: notReady.map { self[set, $0].host })
        addToTimeline(.stopBegan(stop), set, member)
    }

    private func isReady(_ member: Int, in set: SetRef) -> Bool {
        self[set, member].isReadable && !isStopping(member, in: set)
            && lagSeconds(of: member, in: set) <= MemberStop.maxReadyLagSeconds
    }

    /// The age of the oldest write that a member lacks. Unlike a difference of optimes, it stays small if writes are rare.
    func lagSeconds(of member: Int, in set: SetRef) -> Int64 {
        guard case .shard(let shard) = set, self[set, member].isDataBearing else { return 0 }
        let oplog = self[shard].oplog
        guard let oldest = oplog.time(at: oplog.rank(behind: self[set, member].applied)) else { return 0 }
        return max(0, VirtualDate.seconds(now) - Int64(oldest.seconds))
    }
}
