package import ShardCluster

/// The rules of the cluster and the platform under which older work is replayed.
package struct SimulationRules: Sendable, Hashable {
    private let behaviour: Int
    /// Depends on the lab, whichever release recorded the input. Sample: 0.1.0, scale-up/overview.
    package let tierModel: TierModel

    /// - Parameter checksSelfManagedTiers: Whether the lab's checks contain the cache sizes of 0.1.0.
    package init(behaviour: Int = .max, checksSelfManagedTiers: Bool = false) {
        self.behaviour = behaviour
        tierModel = checksSelfManagedTiers ? .selfManaged : .atlas
    }

    package var cluster: ClusterRules { ClusterRules(behaviour: behaviour) }

    /// Whether a probe may take the name of one that has ended. Sample: 0.1.0+202612230745, cam-cap.
    var reusesProbeNames: Bool { behaviour >= 9 }
}

extension Platform {
    /// Changes the rules. Disks with the standard IOPS of the old tier model get those of the new one.
    package mutating func setRules(_ new: SimulationRules, cluster: inout Cluster) {
        let old = rules.tierModel
        rules = new
        cluster.rules = new.cluster
        guard old != new.tierModel else { return }
        let converted = { (iops: Int, diskGB: Int) in
            iops == old.iops(diskGB: diskGB) ? new.tierModel.iops(diskGB: diskGB) : iops
        }
        hardware.changeVolumes { $0.iops = converted($0.iops, $0.diskGB) }
        if let managed = atlas.cluster { atlas.cluster?.iops = converted(managed.iops, managed.diskGB) }
    }
}
