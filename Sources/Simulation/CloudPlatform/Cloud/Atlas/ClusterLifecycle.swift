import BSON
import QueryLanguage
import ShardCluster
import SimKernel

/// A request to create an Atlas cluster.
struct ClusterRequest {
    let name: String
    let region: Region
    let tier: Tier
    let diskGB: Int
    let iops: Int
    let autoExpand: Bool
    let shards: Int
    var kind = AtlasCluster.Kind.sharded
}

/// A cluster's lifecycle: CREATING, IDLE, UPDATING and DELETING.
extension Platform {
    /// As seen with dedicated clusters on AWS: 7 to 10 minutes.
    private static let creationSeconds: ClosedRange<Int64> = 420...600
    /// The time to add one shard: 5 to 10 minutes.
    private static let updateSeconds: ClosedRange<Int64> = 300...600
    /// The delay before a tier change requests its first machine.
    private static let tierPlanning: Micros = .seconds(20)
    private static let tierPoll: Micros = .seconds(5)

    mutating func beginCluster(
        _ request: ClusterRequest, inProject index: Int
    ) throws(CommandError) -> AtlasCluster {
        if let present = atlas.cluster {
            if present.project == atlas.projects[index].id && present.name == request.name {
                throw .atlas(
                    400, "DUPLICATE_CLUSTER_NAME",
                    "A cluster named \(request.name) is already present in group \(atlas.projects[index].name).")
            }
            throw .atlas(
                400, "CLUSTER_LIMIT_REACHED", "The sandbox holds one cluster. Delete \(present.name) first.")
        }
        guard !hasCluster else {
            throw .atlas(
                400, "CLUSTER_LIMIT_REACHED",
                "This sandbox already has a cluster. Only a sandbox with shards: 0 starts without one.")
        }
        let cluster = AtlasCluster(
            id: atlas.clusterID(), project: atlas.projects[index].id, name: request.name, region: request.region,
            replicas: configuration.replicas, tier: request.tier, diskGB: request.diskGB, iops: request.iops,
            autoExpand: request.autoExpand, shards: request.shards, kind: request.kind,
            wantedShards: request.shards, wantedTier: request.tier)
        try cluster.checkKind(rules.tierModel)
        atlas.cluster = cluster
        queue.schedule(.clusterCreated, at: now + .seconds(generator.int(in: Self.creationSeconds)))
        return cluster
    }

    /// Creates the sandbox's cluster when Atlas has finished provisioning.
    mutating func finishCreation(cluster: inout Cluster) {
        guard let made = atlas.cluster, made.state == .creating else { return }
        let topology = Topology(
            shards: (1...max(made.shards, 1)).map { ShardNames.name($0) }, replicas: made.replicas,
            routers: configuration.routers, tier: made.tier.name, region: made.region.atlasName,
            keepsFileSizes: configuration.models.keepsFileSizes,
            hasRealisticOplog: configuration.models.hasRealisticOplog,
            hasOplogDiffs: configuration.models.hasOplogDiffs, limitsApplyRate: configuration.models.limitsApplyRate)
        trace.combine(cluster.trace.value)
        let indexBuildRate = cluster.indexBuildRate
        cluster = Cluster(topology, generator: generator.split(), at: now)
        cluster.indexBuildRate = indexBuildRate
        cluster.rules = rules.cluster
        hardware = Hardware(
            standard: Volume(tier: made.tier, diskGB: made.diskGB, iops: made.iops, autoExpand: made.autoExpand))
        hasCluster = true
        atlas.cluster?.state = .idle
    }

    mutating func changeCluster(
        shards: Int?, tier: Tier?, diskGB: Int?, iops: Int?, autoExpand: Bool?
    ) throws(CommandError) -> AtlasCluster {
        guard var changed = atlas.cluster else {
            throw .atlas(404, "CLUSTER_NOT_FOUND", "No cluster exists.")
        }
        guard changed.state == .idle else {
            throw .atlas(
                409, "CLUSTER_ALREADY_CHANGING",
                "Cluster \(changed.name) is \(changed.state.rawValue). Wait until its stateName is IDLE.")
        }
        if let shards {
            guard shards >= changed.shards else {
                throw .atlasInvalid(
                    "numShards",
                    "Cluster \(changed.name) has \(changed.shards) shards. The simulator cannot reduce that number.")
            }
            changed.wantedShards = shards
        }
        if let diskGB, diskGB < changed.diskGB {
            throw .atlasInvalid("diskSizeGB", "A disk cannot shrink from \(changed.diskGB) GB.")
        }
        changed.wantedTier = tier ?? changed.wantedTier
        changed.diskGB = diskGB ?? changed.diskGB
        changed.iops = iops ?? diskGB.map { rules.tierModel.iops(diskGB: $0) } ?? changed.iops
        changed.autoExpand = autoExpand ?? changed.autoExpand
        if changed.wantedShards > 1 { changed.kind = .sharded }
        try changed.checkKind(rules.tierModel)
        hardware.resize(diskGB: changed.diskGB, iops: changed.iops, autoExpand: changed.autoExpand)
        atlas.cluster = changed
        scheduleUpdate()
        return atlas.cluster ?? changed
    }

    /// Schedules the next step towards the requested tier and shard count, or sets the state to IDLE.
    private mutating func scheduleUpdate() {
        guard let changed = atlas.cluster else { return }
        if changed.wantedTier != changed.tier {
            atlas.cluster?.state = .updating
            queue.schedule(.tierReady, at: now + Self.tierPlanning)
        } else if changed.wantedShards > changed.shards {
            atlas.cluster?.state = .updating
            queue.schedule(.shardReady, at: now + .seconds(generator.int(in: Self.updateSeconds)))
        } else {
            atlas.cluster?.state = .idle
        }
    }

    mutating func finishShard(cluster: inout Cluster) {
        guard let changed = atlas.cluster, changed.state == .updating else { return }
        guard shardHasJoined(&cluster) else {
            queue.schedule(.shardReady, at: now + .seconds(1))
            return
        }
        atlas.cluster?.shards = changed.shards + 1
        scheduleUpdate()
    }

    /// Starts `addShard` or polls it, and returns whether it has finished.
    private mutating func shardHasJoined(_ cluster: inout Cluster) -> Bool {
        if let operation = atlas.joining {
            guard cluster.poll(operation) != nil else { return false }
            atlas.joining = nil
            return true
        }
        let name = ShardNames.next(after: cluster.presentShards.map(\.name))
        guard case .waiting(let operation) = cluster.begin(["addShard": .string(name)], database: "admin") else {
            return true
        }
        atlas.joining = operation
        return false
    }

    /// Starts the rolling update to the requested tier, or checks whether it has finished.
    mutating func watchTier(cluster: inout Cluster) {
        guard let changed = atlas.cluster, changed.state == .updating else { return }
        let isInProgress = cluster.tierUpdate?.isInProgress == true
        if !isInProgress, cluster.topology.tier == changed.wantedTier.name {
            hardware.setTier(changed.wantedTier)
            atlas.cluster?.tier = changed.wantedTier
            return scheduleUpdate()
        }
        if !isInProgress { try? cluster.beginTierUpdate(to: changed.wantedTier.name) }
        queue.schedule(.tierReady, at: now + Self.tierPoll)
    }

    mutating func finishDeletion(cluster: inout Cluster) {
        atlas.cluster = nil
        atlas.joining = nil
        hasCluster = false
        writeOutages = []
        trace.combine(cluster.trace.value)
        cluster = Cluster(Topology(shards: [], routers: 0), generator: generator.split(), at: now)
        cluster.rules = rules.cluster
        hardware = Hardware(standard: Volume(tier: configuration.tier, model: rules.tierModel))
    }
}

/// Names that a cluster's shards get by default.
package enum ShardNames {
    /// For example, "shard-01" for 1.
    package static func name(_ number: Int) -> String {
        number < 10 ? "shard-0\(number)" : "shard-\(number)"
    }

    static func next(after names: [String]) -> String {
        var number = names.count + 1
        while names.contains(name(number)) { number += 1 }
        return name(number)
    }
}
