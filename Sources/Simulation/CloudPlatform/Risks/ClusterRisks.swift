import PlatformCore
import ShardCluster
import Signatures
import Wording

/// The risks of a cluster that do not depend on its loads.
extension Cluster {
    var riskCauses: [RiskCause] { replicationRiskCauses + lockouts + shardKeys + stoppedBalancing }

    private var lockouts: [RiskCause] {
        lockedOutSets.map {
            RiskCause(.lockedOut, subject: $0 ?? "cluster", "No user of \($0 ?? "the cluster") can create users.")
        }
    }

    private var shardKeys: [RiskCause] {
        catalog.collections.map { name, entry in
            RiskCause(.emptyKeyField, key: listed([name.text] + entry.pattern.fields.map(\.name))) {
                emptyKeyFields(of: entry).map {
                    (name.text, "No document of \(name) has the shard key's field \"\($0)\".")
                }
            }
        }
    }

    private var stoppedBalancing: [RiskCause] {
        func cause(_ key: String, _ entries: [CollectionEntry], _ text: String) -> RiskCause {
            RiskCause(.balancerOff, key: key) {
                let unbalanced = entries.filter { !isBalanced($0) }.map {
                    ($0.namespace.text, "\($0.namespace) is not balanced, and \(text).")
                }
                guard unbalanced.isEmpty, riskHistory.isStrict else { return unbalanced }
                return [(key, key == "balancer" ? "The balancer is stopped." : "Balancing is disabled for \(key).")]
            }
        }
        let entries = catalog.collections.map { $0.1 }
        return (catalog.settings.balancerEnabled ? [] : [cause("balancer", entries, "the balancer is stopped")])
            + entries.filter(\.noBalance).map { cause($0.namespace.text, [$0], "its balancing is disabled") }
    }
}
