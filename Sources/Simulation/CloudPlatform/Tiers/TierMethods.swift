import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

extension Platform {
    mutating func changeTier(_ arguments: Arguments, cluster: inout Cluster) throws(CommandError) -> BSONValue {
        let name = try arguments.string(0, "the tier, such as \"M30\"")
        guard let tier = Tier.named(name) else {
            throw .badValue("There is no tier \(name). Available tiers: \(Tier.names).")
        }
        guard hasCluster else { throw .noCluster }
        if let managed = atlas.cluster {
            throw .illegalOperation(
                "Cluster \(managed.name) is managed by Atlas. Change its instanceSize with atlas.updateCluster.")
        }
        if cluster.tierUpdate?.isInProgress != true, cluster.presentShards.allSatisfy({ isWhole($0.replicaSet, name) })
        {
            throw .illegalOperation("All members are already \(name).")
        }
        try cluster.beginTierUpdate(to: name)
        hardware.setTier(tier)
        return ["ok": 1, "instanceSize": .string(name), "stateName": "UPDATING"]
    }

    /// How much data a member serves without reading from disk. Processes and connections need a fifth of the memory.
    func totalCacheBytes(of tier: Tier) -> Double {
        guard configuration.models.hasFilesystemCache else { return rules.tierModel.cacheBytes(of: tier) }
        return 0.8 * Double(tier.memoryGB) * Volume.bytesPerGB
    }

    fileprivate func document(of tier: Tier) -> BSONDocument {
        var document = TierDocuments.tier(tier, model: rules.tierModel)
        if configuration.models.hasFilesystemCache {
            document.append("totalCacheGB", .double(totalCacheBytes(of: tier) / Volume.bytesPerGB))
        }
        return document
    }

    private func isWhole(_ set: ReplicaSet, _ tier: String) -> Bool {
        set.members.indices.allSatisfy { !set.members[$0].isConfigured || set.tier(of: $0) == tier }
    }
}

enum TierDocuments {
    static func tier(_ tier: Tier, model: TierModel) -> BSONDocument {
        [
            "name": .string(tier.name), "vCPUs": .int32(Int32(clamping: tier.vCPUs)),
            "memoryGB": .int32(Int32(clamping: tier.memoryGB)),
            "cacheGB": .double(model.cacheBytes(of: tier) / Volume.bytesPerGB),
            "diskGB": .int32(Int32(clamping: tier.diskGB)),
            "diskIOPS": .int32(Int32(clamping: model.iops(diskGB: tier.diskGB))),
        ]
    }

    static func members(of set: ReplicaSet) -> [BSONValue] {
        set.members.indices.filter { set.members[$0].isConfigured }.map { index in
            [
                "host": .string(set.members[index].host), "stateStr": .string(set.members[index].role.stateName),
                "instanceSize": .string(set.tier(of: index)), "tier": .string(set.tier(of: index)),
            ]
        }
    }

    static func update(_ update: TierUpdate, in cluster: Cluster) -> BSONDocument {
        var document: BSONDocument = [
            "instanceSize": .string(update.tier), "stateName": update.isInProgress ? "UPDATING" : "IDLE",
            "began": .date(VirtualDate.ms(update.began)), "ended": date(update.ended),
        ]
        document.append("waitsFor", update.obstacle.map { .string($0) } ?? .null)
        let steps: [BSONValue] = update.steps.map { step in
            [
                "shard": .string(cluster.shards[step.shard.slot].name), "host": .string(step.host),
                "steppedDown": date(step.steppedDown), "stopped": date(step.stopped), "returned": date(step.returned),
            ]
        }
        document.append("members", .array(steps))
        return document
    }

    private static func date(_ time: Micros?) -> BSONValue { time.map { .date(VirtualDate.ms($0)) } ?? .null }
}

extension Platform {
    /// Vertical scaling. The shell itself implements the other methods of `cluster`.
    package static let clusterNamespace = PlatformNamespace(
        "cluster", "Facts about the cluster, and the tier of its machines",
        [
            .reads("tiers", [], "Lists the available tiers.") { platform, _, _ in
                .array(Tier.all.map { .document(platform.document(of: $0)) })
            },
            .reads("members", [.string("shard")], "Lists a shard's members with state and tier.", #""shard-01""#) {
                _, call, cluster in
                let name = try call.string(0, "the shard's name")
                guard let shard = cluster.presentShards.first(where: { $0.name == name }) else { return .null }
                return .array(TierDocuments.members(of: shard.replicaSet))
            },
            .writes(
                "changeTier", .system, [.string("tier")], "Starts a rolling update of all shards to a tier.", #""M30""#
            ) { platform, call, cluster in try platform.changeTier(call, cluster: &cluster)
            },
            .reads("update", [], "Shows the current or last rolling update, member by member.") { _, _, cluster in
                cluster.tierUpdate.map { .document(TierDocuments.update($0, in: cluster)) } ?? .null
            },
        ])
}
