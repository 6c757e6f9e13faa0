import CloudPlatform
import ElasticModel
import LabViews
import SimKernel
import Wording

extension ScalersScene {
    package var caption: String {
        guard let lane = lanes.first(where: \.state.isFailing) ?? lanes.first else {
            return "There are no servers or nodes to scale yet."
        }
        let (state, noun) = (lane.state, lane.state.noun)
        if let (node, bytes) = overdue { return "\(node) still held \(Figure.bytes(Int64(bytes))) at the deadline." }
        if let failures = state.scaler?.failures, failures > 0 {
            return "\(lane.name) has failed to scale \(failures == 1 ? "once" : "\(failures) times in a row")."
        }
        // The chart of the usable capacity is about the whole run, whose worst moment may have passed.
        if lane.showsUsable, state.isFailing, state.outage == nil, let summary = summary(of: lane) { return summary }
        if state.isFailing, state.current.demand > 0, test.map({ now - $0.end >= 30 }) ?? true {
            return lane.failureSentence(isOnly: lanes.count == 1)
        }
        if let alert = alerts.last(where: { $0.end == nil }) { return "The alert \(alert.name) is firing." }
        if let summary = summary(of: lane) { return summary }
        if state.current.starting > 0 {
            return
                "\(counted(state.current.starting, "new \(noun) is", plural: "new \(noun)s are")) starting, and cannot take requests yet."
        }
        if let test, state.current.demand == 0 || now - test.end < 30 {
            return test.hasPassed ? "The stress test has passed." : "The stress test has failed."
        }
        guard lanes.count == 1 else {
            return lanes.map(\.sizeSentence).joined(separator: " ")
        }
        return "\(capitalised(lane.balance))."
    }

    /// Nil unless an elastic run has ended, or has had late requests in this step.
    private func summary(of lane: ScalerLane) -> String? {
        guard let level = lane.state.run?.serviceLevel else { return nil }
        let result = "\(Self.percent(level)) of the requests were answered in time."
        let hasEnded = lane.state.current.demand < 0.5
        guard let worst = lane.worstIncident, hasEnded || worst.end.inSeconds > stepStart else {
            guard hasEnded else { return nil }
            guard lane.showsUsable, let peak = lane.state.samples.map(\.ready).max() else { return result }
            return "\(result) That took up to \(counted(peak, lane.state.noun))."
        }
        return "\(result) At \(name(of: worst.end.inSeconds)): \(worst.cause)."
    }

    package func events(since earlier: ScalersScene) -> [SceneEvent] {
        var events: [SceneEvent] = []
        for alert in alerts where alert.start > earlier.now {
            events.append(SceneEvent("The alert \(alert.name) fires.", name: "alert"))
        }
        if let test, test != earlier.test {
            events.append(
                SceneEvent("The stress test has \(test.hasPassed ? "passed" : "failed").", isFailure: !test.hasPassed))
        }
        for lane in lanes {
            guard let before = earlier.lanes.first(where: { $0.state.target == lane.state.target }) else { continue }
            events += lane.events(since: before.state, at: earlier.now, isOnly: lanes.count == 1)
        }
        for alert in alerts where alert.end ?? 0 > earlier.now {
            events.append(SceneEvent("The alert \(alert.name) has ended."))
        }
        return events
    }
}

extension ScalerLane {
    /// Such as "the demand is 100 req/s, and 3 servers can handle 60".
    var balance: String {
        let supply =
            "\(counted(state.current.ready, state.noun)) can handle \(Figure.grouped(capacity(of: state.current).rounded()))"
        guard state.current.demand >= 0.5 else { return "there is no load; \(supply) \(state.unit)" }
        return "the demand is \(Figure.grouped(state.current.demand.rounded())) \(state.unit), and \(supply)"
    }

    fileprivate var sizeSentence: String {
        let (ready, peak) = (state.current.ready, state.samples.map(\.ready).max() ?? 0)
        let past = peak > ready ? ", after a peak of \(peak)" : ""
        return "\(state.target.subject) has \(counted(ready, state.noun))\(past)."
    }

    /// Names the target if the scene has several.
    private func place(isOnly: Bool) -> String { isOnly ? "" : " for \(state.target.subject)" }

    func failureSentence(isOnly: Bool) -> String {
        guard state.countsRequests else { return "The \(state.noun)s are overloaded: \(balance)." }
        if let outage = state.outage { return "Requests fail, because \(outage)." }
        let problem = "Requests\(place(isOnly: isOnly)) \(state.run == nil ? "fail" : "are late")"
        if state.current.demand > 0.9 * capacity(of: state.current) { return "\(problem): \(balance)." }
        let cause = state.run == nil ? "many are still waiting in the queues" : "some nodes are overloaded or down"
        return "\(problem), because \(cause)."
    }

    func sentence(for action: ScalingSnapshot.Action) -> String {
        let (change, isUp) = (counted(abs(action.to - action.from), state.noun), action.to > action.from)
        if let failure = action.failure { return "\(name) cannot \(isUp ? "add" : "remove") \(change): \(failure)." }
        return "\(name) \(isUp ? "orders" : "removes") \(change): \(action.reason)."
    }

    fileprivate func events(since earlier: ScalingSnapshot, at time: Double, isOnly: Bool) -> [SceneEvent] {
        var events: [SceneEvent] = []
        let place = place(isOnly: isOnly)
        let isStillFailing = earlier.scaler?.failures ?? 0 > 0
        if let action = actions.last, action.time > time, action.failure == nil || !isStillFailing {
            events.append(
                SceneEvent(
                    sentence(for: action), isFailure: action.failure != nil,
                    name: action.failure == nil ? "scale to \(action.to)" : "scaling fails"))
        }
        if state.isFailing, !earlier.isFailing {
            events.append(SceneEvent(failureSentence(isOnly: isOnly), isFailure: true))
        }
        let added = state.current.ready - earlier.current.ready
        if added > 0, earlier.current.starting > 0 {
            let subject = counted(added, "new \(state.noun) is", plural: "new \(state.noun)s are")
            let capacity = Figure.grouped(state.current.capacity.rounded())
            let effect = showsUsable ? "but without data yet" : "and the capacity rises to \(capacity) \(state.unit)"
            events.append(SceneEvent("\(subject) ready\(place), \(effect).", name: "\(state.current.ready) ready"))
        }
        if earlier.isFailing, !state.isFailing, state.current.demand >= 0.5 {
            let result = state.countsRequests ? "Requests\(place) are answered in time again" : "The overload is over"
            events.append(SceneEvent("\(result)."))
        }
        return events
    }
}
