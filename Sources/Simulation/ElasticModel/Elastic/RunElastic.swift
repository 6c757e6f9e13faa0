import BSON
import PlatformCore
import SimKernel

/// The elastic manager's periodic work.
extension ElasticStore {
    mutating func tickElastic(incarnation: Int, generator: inout Generator) {
        guard manager.isRunning, manager.incarnation == incarnation else { return }
        outbox.schedule(.elasticTick(incarnation: incarnation), at: now + ElasticManager.tick)
        let span = ElasticManager.tick.inSeconds
        serve(span)
        var rate = manager.load.rate(now - manager.loadSince, now: now)
        if manager.noise > 0 { rate *= generator.lognormal(deviation: manager.noise) }
        manager.rate = min(max(rate, 0), ElasticManager.rateLimit)
        manager.needed = max(1, Int((manager.rate / manager.sustainable).rounded(.up)))
        let state = elasticState
        guard state != manager.state else { return }
        notify(
            .elasticState,
            [
                ("from", .string(manager.state.rawValue)), ("to", .string(state.rawValue)),
                ("nodes", .number(nodes.nodes.count)), ("rate", .double(manager.rate)),
            ])
        manager.state = state
    }

    /// Serves the requests since the last tick, at the rate that was set then.
    private mutating func serve(_ span: Double) {
        guard data.keys > 0 else { return }
        var all = NodeQueue.Outcome()
        for index in nodes.nodes.indices {
            let node = nodes.nodes[index]
            let held = data.totals(of: node.id)
            guard held.keys > 0 else { continue }
            let rate = manager.rate * Double(held.keys) / Double(data.keys)
            guard node.isRunning else {
                all.requests += rate * span
                all.failed += rate * span
                continue
            }
            let spared = NodeLoad.spareShare(moves: rebalancing.activeMoveCount(of: node.id))
            let outcome = manager.accept(
                node.id, rate: rate + held.requests, cores: Double(node.cpus) * spared, span: span)
            all.requests += outcome.requests
            all.failed += outcome.failed
            all.withinObjective += outcome.withinObjective
            all.seconds += outcome.seconds
        }
        manager.lastOutcome = all
        manager.tally.add(
            all, span: span, size: nodes.nodes.count, needed: manager.needed, part: manager.objective.part, at: now)
    }

    private var elasticState: ElasticManager.State {
        let failed = scaling.scalers.contains { $0.target == .nodes && $0.failures > 0 }
        if failed || !nodes.isHealthy { return .error }
        if !scaling.provider.launches.isEmpty { return .scalingUp }
        if nodes.nodes.contains(where: \.isLeaving) { return .scalingDown }
        return rebalancing.isInProgress ? .rebalancing : .idle
    }
}
