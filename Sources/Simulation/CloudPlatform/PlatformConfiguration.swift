/// The initial settings of a platform.
package struct PlatformConfiguration: Sendable, Hashable {
    package let tier: Tier
    package let region: Region
    /// Members of each shard's replica set.
    package let replicas: Int
    package let routers: Int
    /// False if the cluster has yet to be created through Atlas.
    package let hasCluster: Bool
    let models: ModelOptions

    package init(
        tier: Tier, region: Region, replicas: Int, routers: Int, hasCluster: Bool, models: ModelOptions = ModelOptions()
    ) {
        self.tier = tier
        self.region = region
        self.replicas = replicas
        self.routers = routers
        self.hasCluster = hasCluster
        self.models = models
    }
}

/// Settings of the models.
package struct ModelOptions: Sendable, Hashable {
    /// Whether the operating system caches data that does not fit in the storage engine's cache.
    package var hasFilesystemCache = true
    package var hasRealisticOplog: Bool = true
    /// False only in legacy editions.
    package var hasOplogDiffs: Bool = true
    /// False only in legacy editions.
    package var keepsFileSizes: Bool = true
    /// False only in legacy editions.
    package var limitsApplyRate: Bool = true
    package var hasFileOwners: Bool = false
    package var hasPrometheus: Bool = false
    /// The version of shard_test.py. Only legacy editions have version 1.
    package var loadTestVersion = 2

    package static let loadTestVersions = 1...2

    package init() {}
}
