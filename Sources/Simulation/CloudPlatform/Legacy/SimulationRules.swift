package import ShardCluster
import TrafficModel

/// The rules of the cluster and the platform under which older work is replayed.
package struct SimulationRules: Sendable, Hashable {
    private let behaviour: Int
    /// Depends on the lab, whichever release recorded the input. Sample: 0.1.0, scale-up/overview.
    package let tierModel: TierModel
    /// Whether the edition or the input is from 0.14.0 or earlier.
    private let isBefore15: Bool

    /// - Parameters:
    ///   - origin: The behaviour number of the release that stored the edition.
    ///   - checksSelfManagedTiers: Whether the lab's checks contain the cache sizes of 0.1.0.
    package init(behaviour: Int = .max, origin: Int = .max, checksSelfManagedTiers: Bool = false) {
        self.behaviour = behaviour
        isBefore15 = min(behaviour, origin) < 24
        tierModel = checksSelfManagedTiers ? .selfManaged : .atlas
    }

    package var cluster: ClusterRules { ClusterRules(behaviour: behaviour) }

    /// Whether a probe may take the name of one that has ended. Sample: 0.1.0+202612230745, cam-cap.
    var reusesProbeNames: Bool { behaviour >= 9 }
    /// Whether the load generators and `risks` also have their former fields and options. Archived labs use them:
    /// patterns/cap of 0.4.0, and on-call/checkout and mongodb/connection-pools of 0.13.0.
    package var hasOldNames: Bool { isBefore15 }
    /// Whether a rule file may have YAML that Prometheus refuses.
    package var hasLenientYAML: Bool { isBefore15 }
}

extension Platform {
    /// Changes the rules. Disks with the standard IOPS of the old tier model get those of the new one.
    package mutating func setRules(_ new: SimulationRules, cluster: inout Cluster) {
        let old = rules.tierModel
        rules = new
        cluster.rules = new.cluster
        traffic.hasOldNames = new.hasOldNames
        guard old != new.tierModel else { return }
        let converted = { (iops: Int, diskGB: Int) in
            iops == old.iops(diskGB: diskGB) ? new.tierModel.iops(diskGB: diskGB) : iops
        }
        hardware.changeVolumes { $0.iops = converted($0.iops, $0.diskGB) }
        if let managed = atlas.cluster { atlas.cluster?.iops = converted(managed.iops, managed.diskGB) }
    }
}
