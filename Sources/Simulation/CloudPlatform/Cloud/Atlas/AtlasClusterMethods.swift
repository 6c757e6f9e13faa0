import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// Cluster methods. Each returns immediately, and the change completes some virtual minutes later.
extension Platform {
    /// Atlas' limit on the shards of one cluster.
    static let shardLimit: Int64 = 50

    mutating func createCluster(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let options = try arguments.options(0)
        let index = try atlas.project(try options.required("project"))
        let regionName = try options.string("region") ?? configuration.region.atlasName
        guard let region = Region(atlas: regionName) else {
            throw .atlas(
                400, "INVALID_REGION",
                "No region \(regionName) exists for provider AWS. Available regions: \(Region.atlasNames).")
        }
        let tier = try tier(options) ?? configuration.tier
        let disk = try options.integer("diskSizeGB").map { Int($0) } ?? tier.diskGB
        let shards = Int(try options.integer("numShards") ?? 1)
        let request = ClusterRequest(
            name: try options.required("name"), region: region, tier: tier, diskGB: disk,
            iops: try options.integer("diskIOPS").map { Int($0) } ?? rules.tierModel.iops(diskGB: disk),
            autoExpand: try options.options("autoScaling", refusesUnknown: false)?.bool("diskGBEnabled") ?? true,
            shards: shards,
            kind: try kind(options) ?? (rules.tierModel.canShard(tier) || shards > 1 ? .sharded : .replicaSet))
        return Self.reply(try beginCluster(request, inProject: index), to: options)
    }

    /// The clusters of the project that the first argument names: one at most.
    func clusters(_ arguments: Arguments) throws(CommandError) -> [AtlasCluster] {
        let project = try project(arguments).id
        return atlas.cluster.flatMap { $0.project == project ? [$0] : nil } ?? []
    }

    mutating func updateCluster(_ arguments: Arguments, cluster: inout Cluster) throws(CommandError) -> BSONValue {
        let index = try projectIndex(arguments)
        let before = try atlas.cluster(try arguments.string(1, "the cluster's name"), inProject: index)
        let options = try arguments.options(2)
        let changed = try changeCluster(
            shards: try options.integer("numShards").map { Int($0) },
            tier: try tier(options),
            diskGB: try options.integer("diskSizeGB").map { Int($0) },
            iops: try options.integer("diskIOPS").map { Int($0) },
            autoExpand: try options.options("autoScaling", refusesUnknown: false)?.bool("diskGBEnabled"))
        if changed.diskGB > before.diskGB {
            for fault in cluster.network.faults {
                if case .fullDisk = fault.kind { cluster.remove(fault) }
            }
        }
        return Self.reply(changed, to: options)
    }

    /// Settings of `autoScaling` that are not simulated are no error, because real configurations have them.
    private static func reply(_ cluster: AtlasCluster, to options: Options) -> BSONValue {
        let settings = options.document["autoScaling"]?.document?.keys ?? []
        guard let ignored = settings.first(where: { $0 != "diskGBEnabled" }) else { return .document(cluster.document) }
        let warning = "autoScaling.\(ignored) is not simulated, and has no effect. To scale, set instanceSize."
        return .document(BSONDocument([("warning", .string(warning))] + cluster.document.map { ($0.key, $0.value) }))
    }

    mutating func deleteCluster(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let index = try projectIndex(arguments)
        _ = try atlas.cluster(try arguments.string(1, "the cluster's name"), inProject: index)
        guard atlas.cluster?.state != .deleting else {
            throw .atlas(
                400, "CLUSTER_ALREADY_REQUESTED_DELETION",
                "The cluster \(atlas.cluster?.name ?? "") has already been requested for deletion.")
        }
        atlas.cluster?.state = .deleting
        queue.schedule(.clusterDeleted, at: now + .seconds(generator.int(in: 120...180)))
        return ["ok": 1]
    }

    private func kind(_ options: Options) throws(CommandError) -> AtlasCluster.Kind? {
        guard let name = try options.string("clusterType") else { return nil }
        guard let kind = AtlasCluster.Kind(rawValue: name) else {
            throw .atlas(
                400, "INVALID_ENUM_VALUE",
                "An invalid enumeration value \(name) was specified for clusterType. Expected one of: REPLICASET, SHARDED."
            )
        }
        return kind
    }

    private func tier(_ options: Options) throws(CommandError) -> Tier? {
        guard let name = try options.string("instanceSize") else { return nil }
        guard let tier = Tier.named(name) else {
            throw .atlas(
                400, "INVALID_ENUM_VALUE",
                "An invalid enumeration value \(name) was specified for instanceSize. Available tiers: \(Tier.names).")
        }
        return tier
    }
}
