import CloudPlatform
package import LabSandbox
import SimKernel

/// A sandbox as its learner sees it: what was built, the shards with their data, and the members of replica sets.
package struct SandboxPicture: Sendable, Hashable {
    /// Virtual seconds.
    package private(set) var time: Double
    package let inventory: Inventory
    /// Nil until there is a cluster.
    package let cluster: ClusterPicture?
    /// Members: of a single replica set all, of many sets those in which something is wrong.
    package let members: Inventory

    package init(_ sandbox: Sandbox) {
        time = sandbox.now.inSeconds
        inventory = Inventory(sandbox)
        guard sandbox.platform.hasCluster else {
            (cluster, members) = (nil, Inventory(groups: []))
            return
        }
        let picture = ClusterPicture(sandbox.cluster)
        cluster = picture
        let single = picture.isSharded ? nil : picture.shards.first
        members =
            inventory.hasProcesses || (picture.isUnused && !inventory.groups.isEmpty)
            ? Inventory(groups: [])
            : Inventory(ReplicationPicture(troubledIn: sandbox.cluster, and: single?.name), alwaysShown: single)
    }

    /// The same picture at another time.
    package func at(time: Double) -> SandboxPicture {
        var picture = self
        picture.time = time
        return picture
    }

    /// Whether it shows the same, at whatever time.
    package func isLike(_ other: SandboxPicture) -> Bool {
        (inventory, cluster, members) == (other.inventory, other.cluster, other.members)
    }

    /// Ranges, machines and members in it.
    package var partCount: Int {
        (inventory.groups + members.groups).reduce(0) { $0 + $1.items.count }
            + (cluster?.collections.reduce(0) { $0 + $1.chunks.count } ?? 0)
    }

    package var largestShardBytes: Int64 { cluster?.largestShardBytes ?? 0 }

    /// - Parameter scale: the bytes that fill a shard's row; the largest shard's without it.
    package func markup(scale: Int64? = nil) -> Markup {
        "<div id=\"picture\">\(content(scale: scale))</div>"
    }

    private func content(scale: Int64?) -> Markup {
        let built = LiveInventory.markup(inventory)
        guard let cluster else { return built.isEmpty ? "<p class=\"dim\">There is no cluster yet.</p>" : built }
        // An unused database would only distract from what was built.
        if cluster.isUnused, !built.isEmpty { return built }
        guard !cluster.shards.isEmpty else { return "\(built)<p class=\"dim\">The cluster has no shards yet.</p>" }
        let caption = "The cluster at \(Figure.clock(seconds: Int64(time)))"
        return """
            \(built)
            \(if: cluster.isSharded, LiveCluster(cluster, id: "cluster", scale: scale).markup(caption: caption))
            \(LiveInventory.markup(members))
            """
    }
}

extension ClusterPicture {
    fileprivate var isUnused: Bool { documents == 0 && collections.isEmpty }

    /// Whether there is a distribution to see.
    package var isSharded: Bool { shards.count > 1 || !collections.isEmpty }
}
