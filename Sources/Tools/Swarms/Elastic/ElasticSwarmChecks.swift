import BSON
import CloudPlatform
import ElasticModel
import PlatformCore
import SimKernel
import TrafficModel

extension ElasticSwarm {
    /// Invariants that must hold at any time.
    mutating func check() {
        guard report.violations.isEmpty else { return }
        for broken in platform.violations { violate(broken) }
        checkData()
        checkPools()
        checkDatabase()
        for broken in owners.violations(platform) { violate(broken) }
    }

    mutating func violate(_ what: String) {
        report.violations.append("at \(platform.now / 1_000) ms: \(what)")
    }

    /// Every partition belongs to an existing node, and no key is lost or counted twice.
    private mutating func checkData() {
        let ids = Set(platform.elastic.nodes.nodes.map(\.id))
        for (partition, owner) in platform.elastic.data.owners.enumerated() where !ids.contains(owner) {
            return violate("partition \(partition) belongs to node \(owner), which is gone")
        }
        let held = platform.elastic.data.partitions.reduce(Int64(0)) { $0 + $1.keys }
        guard held == keys, platform.elastic.data.keys == keys else {
            return violate("\(keys) keys were stored, \(held) are there and \(platform.elastic.data.keys) are counted")
        }
        let byNode = platform.elastic.nodes.nodes.reduce(Int64(0)) { $0 + platform.elastic.data.totals(of: $1.id).keys }
        guard byNode == keys else { return violate("the nodes hold \(byNode) keys of \(keys)") }
    }

    /// The faults stop; then every request must end, every node come back and every scaler reach its bounds.
    mutating func settle() {
        call("scaler.capacity", .document(["available": .null, "startTime": "5s"]))
        updateServers()
        for server in services.flatMap(\.servers) {
            call("traffic.slow", .string(server), 1)
            call("traffic.restart", .string(server))
        }
        for client in clients { call("traffic.stop", .string(client)) }
        for node in platform.elastic.nodes.nodes where node.process != .running {
            call("nodes.restart", .string(node.name))
        }
        settleCalls()
        settleDatabase()
        settleQueries()
        let steps = Int(Self.settling / .minutes(1))
        for _ in 0..<steps where report.violations.isEmpty { pass(.minutes(1)) }
        // Over a slow link, moving all partitions may take hours, and no node is removed before that.
        for _ in 0..<24 where platform.elastic.rebalancing.isInProgress && report.violations.isEmpty {
            pass(.minutes(30))
        }
        if platform.elastic.rebalancing.isInProgress { violate("the rebalance never ends") }
        for _ in 0..<steps where report.violations.isEmpty { pass(.minutes(1)) }
        guard report.violations.isEmpty else { return }
        for client in platform.traffic.clients where client.inFlight != 0 {
            violate("\(client.settings.name) still waits for \(client.inFlight) requests")
        }
        if platform.traffic.unfinishedRequests > 0 {
            violate("\(platform.traffic.unfinishedRequests) requests never end")
        }
        settlePools()
        for node in platform.elastic.nodes.nodes where !node.isActive && !platform.elastic.nodes.hasLostAllSeeds(node) {
            violate("\(node.name) never restarts")
        }
        for scaler in platform.elastic.scaling.scalers where !scaler.isSuspended {
            guard let observed = platform.scalingMetrics(of: scaler.target) else { continue }
            if scaler.bounds.clamped(observed.size) != observed.size {
                violate("\(scaler.name) leaves \(observed.size) instances, outside of its bounds")
            }
        }
    }

    /// Applies the injected bugs, also to what was added since the last call.
    mutating func injectBugs() {
        if report.injectedBugs.contains(.drainedServes) { platform.traffic.injectDrainingBug() }
        if report.injectedBugs.contains(.twoOwners), !hasInjected, let first = platform.elastic.data.owners.first,
            let other = platform.elastic.nodes.nodes.first(where: { $0.id != first }),
            platform.elastic.rebalancing.isInProgress
        {
            hasInjected = true
            platform.elastic.injectOwner(other.id, of: 0)
        }
        if report.injectedBugs.contains(.requestForgotten) { platform.pools.injectedBugs.insert(.forgetsRequests) }
        if report.injectedBugs.contains(.poolOverfilled) { platform.pools.injectedBugs.insert(.overfills) }
        if hasDatabase { injectDatabaseBugs() }
        if report.injectedBugs.contains(.noCooldown) { platform.elastic.injectNoCooldown() }
    }
}
