import PlatformCore
package import SimKernel

/// The demand on something that can be scaled, its capacity over time, and its scaler. Times are virtual seconds.
package struct ScalingSnapshot: Sendable, Equatable {
    package struct Action: Sendable, Equatable {
        package let time: Double
        package let from: Int
        package let to: Int
        /// Such as "the CPU is at 93 %, and the target is 70 %".
        package let reason: String
        package let failure: String?
        /// The scaler does not repeat this kind of action before this time.
        package let cooldownEnd: Double
    }

    package struct Controller: Sendable, Equatable {
        package let name: String
        package let policy: String
        package let minimum: Int
        package let maximum: Int
        package let isSuspended: Bool
        /// The number of instances if the policy is MANUAL.
        package let manualCount: Int?
        /// The latest actions, oldest first.
        package let actions: [Action]
        /// The number of consecutive failed actions.
        package let failures: Int
    }

    /// The report of an elastic run.
    package struct Run: Sendable, Equatable {
        package let serviceLevel: Double?
        package let objective: Double
        package let cost: Double
        /// The nodes that have data, but do not run.
        package let downNodes: [String]
    }

    package let target: ScalingTarget
    /// When the scaler, its policy or the elastic run last changed.
    package let since: Double
    package let samples: [CapacitySample]
    /// The last minute at full resolution.
    package let recent: [CapacitySample]
    package let current: CapacitySample
    /// Totals since `since`, up to the last sample.
    package let requests: Double
    package let failed: Double
    /// Until when the load or the schedule is known to change.
    package let horizon: Double
    package let scaler: Controller?
    package let run: Run?
}

extension ElasticStore {
    private static let maxActionsShown = 96

    /// The targets that have a scaler, with its name, and the nodes if an elastic run has started.
    package var scaledTargets: [(target: ScalingTarget, name: String)] {
        let scaled = scaling.scalers.map { (target: $0.target, name: $0.name) }
        return manager.incarnation > 0 ? [(target: .nodes, name: "nodes")] + scaled : scaled
    }

    /// - Parameters:
    ///   - current: The target's capacity now. For a service, its demand is the expected one.
    ///   - horizon: Until when the target's load is known to change.
    package func scalingSnapshot(of target: ScalingTarget, current: CapacitySample, horizon: Micros) -> ScalingSnapshot
    {
        let history = scaling.histories[target] ?? CapacityHistory(since: now)
        let scaler = scaling.scalers.first { $0.target == target }
        var current = current
        if case .service = target, let last = history.recent.last {
            current.demand = last.demand
            current.nodes = last.nodes
        }
        var horizon = horizon
        if case .scheduled(let rule)? = scaler?.policy, horizon <= history.since {
            // Without a load that changes, the schedule decides: each of its entries is shown once.
            let day: Micros = .hours(24)
            let delays: [Micros] = rule.entries.map { (.minutes(Int64($0.minute)) - history.since % day + day) % day }
            horizon = history.since + (delays.max() ?? 0) + .minutes(5)
        }
        var run: ScalingSnapshot.Run?
        if target == .nodes, manager.incarnation > 0 {
            run = ScalingSnapshot.Run(
                serviceLevel: manager.tally.serviceLevel, objective: manager.objective.part,
                cost: manager.tally.nodeHours * manager.price,
                downNodes: nodes.nodes.filter { $0.process != .running && data.totals(of: $0.id).partitions > 0 }.map(
                    \.name))
        }
        return ScalingSnapshot(
            target: target, since: history.since.inSeconds, samples: history.samples, recent: history.recent,
            current: current, requests: history.requests, failed: history.failed, horizon: horizon.inSeconds,
            scaler: scaler.map { ScalingSnapshot.Controller($0, from: history.since, limit: Self.maxActionsShown) },
            run: run)
    }

    /// The demand that the manager's load will cause on the nodes at future times.
    package func expectedDemand(at times: [Double]) -> [Double] {
        let steady = nodeCapacity.demand - manager.rate
        return times.map { seconds in
            let time = Micros.seconds(seconds)
            return steady + (manager.isRunning ? manager.load.rate(time - manager.loadSince, now: time) : 0)
        }
    }

    /// Until when the manager's load is known to change.
    package var loadHorizon: Micros {
        manager.isRunning ? manager.loadSince + .seconds(min(manager.load.cycleSeconds, 86_400)) : now
    }

    /// The numbers of instances that the target's schedule asks for; empty if it has none.
    package func scheduledCounts(of target: ScalingTarget, at times: [Double]) -> [Int] {
        guard let scaler = scaling.scalers.first(where: { $0.target == target }),
            case .scheduled(let rule) = scaler.policy
        else { return [] }
        return times.map { scaler.bounds.clamped(rule.entry(at: .seconds($0))?.count ?? scaler.size ?? 0) }
    }
}

extension ScalingSnapshot.Controller {
    fileprivate init(_ scaler: Scaler, from start: Micros, limit: Int) {
        var manualCount: Int?
        if case .manual(let count) = scaler.policy { manualCount = count }
        self.init(
            name: scaler.name, policy: scaler.policy.name, minimum: scaler.bounds.minimum,
            maximum: scaler.bounds.maximum, isSuspended: scaler.isSuspended, manualCount: manualCount,
            actions: scaler.actionHistory.suffix(limit).filter { $0.at > start }.map {
                ScalingSnapshot.Action($0, scaler.policy)
            },
            failures: scaler.failures)
    }
}

extension ScalingSnapshot.Action {
    fileprivate init(_ decision: ScalingDecision, _ policy: ScalingPolicy) {
        var cooldown = decision.action == .up ? decision.bounds.cooldownUp : decision.bounds.cooldownDown
        // Target tracking starts its cooldown when it sees the action completed, at the next evaluation or later.
        if policy.isTargetTracking, cooldown > 0 { cooldown += decision.bounds.interval }
        if decision.failure != nil { cooldown = 0 }
        self.init(
            time: decision.at.inSeconds, from: decision.from, to: decision.wanted,
            reason: Self.reason(for: decision, policy), failure: decision.failure,
            cooldownEnd: (decision.at + cooldown).inSeconds)
    }

    private static func reason(for decision: ScalingDecision, _ policy: ScalingPolicy) -> String {
        if decision.from < decision.bounds.minimum { return "its minimum is \(decision.bounds.minimum)" }
        if decision.from > decision.bounds.maximum { return "its maximum is \(decision.bounds.maximum)" }
        // The metric that is highest relative to its limit decides.
        guard let seen = decision.seen.max(by: { $0.value * $1.against < $1.value * $0.against }) else {
            if case .manual = policy { return "its count is set to \(decision.wanted)" }
            return decision.reason
        }
        let name = seen.metric == .cpu ? "the CPU" : seen.metric.rawValue
        let state = "\(name) is at \(seen.metric.text(seen.value.rounded()))"
        let limit = seen.metric.text(seen.against)
        guard case .automatic = policy else { return "\(state), and the target is \(limit)" }
        return "\(state), \(decision.action == .up ? "above" : "below") the trigger of \(limit)"
    }
}
