import BSON
import QueryLanguage
import SimKernel

extension Member {
    /// The member needs an initial sync, because no oplog reaches back to its last entry.
    var isTooStale: Bool { role == .recovering && !election.isInMaintenance }
}

extension Cluster {
    /// The oldest point that the oplog must keep during a fault, even if it then exceeds its size. That is the commit
    /// point, as on a server, or the position of a fetching member, which one large command could otherwise overtake.
    func oldestNeededPoint(on shard: ShardID) -> OpTime? {
        let acting = shards[shard.slot].acting
        return read(.shard(shard)) { set in
            var oldest = set.members[acting].replication.committed
            for index in set.members.indices where set.members[index].replication.fetching != nil {
                oldest = min(oldest, set.members[index].applied)
            }
            return oldest
        }
    }

    /// Puts a member into RECOVERING if a source has dropped the entries that it needs next; returns whether it has.
    ///
    /// The operator of a rolling update resyncs such a member instead.
    mutating func stopIfTooStale(_ member: Int, for source: Int, on shard: ShardID) -> Bool {
        guard !oplogCovers(self[shard, member].applied, at: source, on: shard) else {
            if self[shard, member].isTooStale {
                shards[shard.slot].replicaSet.becomeSecondary(member)
                postponeElection(of: member, in: .shard(shard))
            }
            return false
        }
        guard tierUpdate?.isInProgress != true else { return false }
        if case .secondary = self[shard, member].role {
            shards[shard.slot].replicaSet.markTooStale(member, keepsFiles: servers.isInUse && rules.keepsStaleFiles)
            addToTimeline(.tooStale, .shard(shard), member)
        }
        return true
    }

    /// replSetResizeOplog, for the member that receives it.
    ///
    /// - Throws: BadValue (2), InvalidOptions (72), TypeMismatch (14), CommandNotSupported (115).
    mutating func resizeOplog(_ request: CommandRequest) throws(CommandError) -> CommandOutcome {
        let arguments = try CommandArguments(request, fields: ["size", "minRetentionHours"])
        guard case (.shard(let shard), let member) = try processAddressed(request) else {
            throw .unavailable("replSetResizeOplog on a config server")
        }
        if arguments["minRetentionHours"]?.truthy == true { throw .unavailable("minRetentionHours") }
        if let megabytes = try arguments.integer("size") {
            guard Self.oplogMegabytes.contains(megabytes) else {
                let bound =
                    megabytes < Self.oplogMegabytes.lowerBound
                    ? ">= \(Self.oplogMegabytes.lowerBound)" : "<= \(Self.oplogMegabytes.upperBound)"
                throw .badValue("BSON field 'size' value must be \(bound), actual value '\(megabytes)'")
            }
            resizeOplog(of: member, on: shard, to: megabytes << 20)
        } else if arguments["minRetentionHours"] == nil {
            throw .invalidOptions("Provide at least one of size and minRetentionHours")
        }
        return .reply(success(), latency: CommandCosts.local)
    }

    /// The server's limits on the oplog size.
    private static let oplogMegabytes: ClosedRange<Int64> = 990...(1 << 30)
}
