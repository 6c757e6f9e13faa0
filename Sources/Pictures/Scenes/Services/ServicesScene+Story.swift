import TrafficModel
import Wording

extension ServicesScene {
    /// Something unusual that lasts for a while. A playback has an event when it begins, and one when it ends.
    private struct Finding {
        let sentence: String
        /// It has no figures, so it also identifies the finding.
        let ending: String
        var isFailure = false
        /// Whether the sentence leaves open what clients notice.
        var isCause = false
        /// Whether its ending sounds as if all were well.
        var endsInRecovery = false
    }

    package var caption: String {
        if let call = calls.first(where: { $0.cache?.entries == 0 && $0.cache?.hitRate == nil }) {
            return "The cache in front of \(call.target) is empty."
        }
        let loss = calls.first { $0.lost > 0 }.map {
            "\($0.target) has lost \(Figure.whole($0.lost)) \(inflected("message", for: $0.lost))."
        }
        if let finding = findings.first {
            return finding.sentence + (loss.map { " " + $0 } ?? (finding.isCause ? effectOnClients : ""))
        }
        if let loss { return loss }
        guard !map.services.isEmpty else { return "There are no services yet." }
        guard clients.contains(where: \.isRunning) else { return "No clients are sending requests." }
        for call in calls {
            guard let hitRate = call.cache?.hitRate else { continue }
            return "The cache answers \(TrafficWords.share(hitRate)) of the calls to \(call.target)."
        }
        return map.services.count == 1 ? "\(map.services[0].name) keeps up." : "All services keep up."
    }

    private var effectOnClients: String {
        if let failing = clients.compactMap(errors).first { return " " + failing.sentence }
        let bottlenecks = map.services.filter { !$0.receivesMessages && !$0.waitsForCalls }
        if let queue = bottlenecks.compactMap(backlog).first { return " " + queue.sentence }
        return clients.contains { $0.errorRate != nil } ? " Clients still get answers." : ""
    }

    package func events(since earlier: Self) -> [SceneEvent] {
        let (before, now) = (earlier.findings, findings)
        let begun = now.filter { finding in !before.contains { $0.ending == finding.ending } }
        let isFailing = now.contains(where: \.isFailure) || map.callers.contains(where: \.hasFailingAttempts)
        let ended = before.filter { finding in
            !now.contains { $0.ending == finding.ending } && !(finding.endsInRecovery && isFailing)
        }
        let flushed = calls.filter { call in
            guard let cache = call.cache, let old = earlier.calls.first(where: { $0.name == call.name })?.cache
            else { return false }
            return cache.size == old.size && cache.entries < old.entries / 2
        }
        return flushed.map {
            SceneEvent("The cache in front of \($0.target) has lost most of its entries.", name: "cache emptied")
        }
            + begun.map { SceneEvent($0.sentence, isFailure: $0.isFailure) } + ended.map { SceneEvent($0.ending) }
    }

    /// The most important first.
    private var findings: [Finding] {
        let worstFirst = map.callers.sorted { $0.amplification > $1.amplification }
        return map.callers.compactMap(breaker) + worstFirst.compactMap(storm) + map.services.compactMap(trouble)
            + calls.compactMap(misses) + map.services.compactMap(backlog) + map.callers.reversed().compactMap(errors)
            + calls.compactMap(staleAnswers)
    }

    private func breaker(of caller: ServiceMapSnapshot.Caller) -> Finding? {
        guard caller.isBreakerOpen else { return nil }
        let state =
            caller.breaker == .open
            ? "is open, so calls fail at once instead of reaching \(caller.target)" : "lets a few trial calls through"
        let name = "The circuit breaker of \(caller.name)"
        return Finding(sentence: "\(name) \(state).", ending: "\(name) is closed again.")
    }

    private func storm(of caller: ServiceMapSnapshot.Caller) -> Finding? {
        guard caller.amplification >= 1.5 else { return nil }
        let factor = Figure.decimal(caller.amplification, places: 1)
        let result = caller.isFailing ? ", and \(Figure.percent(caller.errorRate ?? 0)) of the calls still fail" : ""
        return Finding(
            sentence: "Retries of \(caller.name) send \(factor) times the load to \(caller.target)\(result).",
            ending: "The retries of \(caller.name) have eased.", isFailure: caller.isFailing)
    }

    private func trouble(of service: ServiceMapSnapshot.Service) -> Finding? {
        guard let (count, state) = service.troubledServers else { return nil }
        let total = service.servers.count
        let subject = count == total ? service.name : "\(count) of the \(total) servers of \(service.name)"
        return Finding(
            sentence: "\(subject) \(count == total || count == 1 ? "is" : "are") \(state).",
            ending: "The servers of \(service.name) are back to normal.", isFailure: service.down > 0, isCause: true)
    }

    private func misses(of call: ServiceMapSnapshot.Caller) -> Finding? {
        guard let cache = call.cache, cache.missesMost, let hitRate = cache.hitRate else { return nil }
        let rate = TrafficWords.rate(call.attemptRate)
        return Finding(
            sentence: "The cache answers only \(Figure.percent(hitRate)) of the calls, so \(call.target) gets \(rate).",
            ending: "The cache answers most calls to \(call.target).")
    }

    private func staleAnswers(of call: ServiceMapSnapshot.Caller) -> Finding? {
        guard let cache = call.cache, cache.isOftenStale, let share = cache.staleRate else { return nil }
        return Finding(
            sentence: "\(Figure.percent(share)) of the calls to \(call.target) get a stale answer from the cache.",
            ending: "Fewer calls to \(call.target) get a stale answer.")
    }

    private func backlog(of service: ServiceMapSnapshot.Service) -> Finding? {
        guard service.hasBacklog else { return nil }
        let waiting = "\(Figure.whole(service.queued)) \(service.receivesMessages ? "messages" : "requests")"
        let detail =
            service.waitsForCalls
            ? "whose workers wait for calls" : "the oldest for \(Figure.span(seconds: service.oldestSeconds))"
        return Finding(
            sentence: "\(waiting) are queued at \(service.name), \(detail).", ending: "\(service.name) has caught up.",
            endsInRecovery: true)
    }

    private func errors(of caller: ServiceMapSnapshot.Caller) -> Finding? {
        guard caller.isFailing, let share = caller.errorRate, let failure = caller.mainFailure else { return nil }
        let subject = caller.service.map { "calls from \($0) to \(caller.target)" } ?? "requests of \(caller.name)"
        let ending = "The \(subject) no longer fail."
        // The rates still include the seconds before the breaker closed.
        if failure.outcome == .breakerOpen, !caller.isBreakerOpen {
            return Finding(sentence: "The \(subject) are sent again.", ending: ending)
        }
        return Finding(
            sentence: "\(Figure.percent(share)) of the \(subject) fail: \(failure.wording.cause).",
            ending: ending, isFailure: true)
    }
}

extension ServiceMapSnapshot.Service {
    /// How many of its servers are in the worst abnormal state; nil if all are normal.
    fileprivate var troubledServers: (count: Int, state: String)? {
        [(down, "down"), (ejected, "ejected"), (faulty, "failing"), (slow, "slow")].first { $0.0 > 0 }
            ?? (up > 0 ? nil : (servers.count, servers.isEmpty ? "scaled to 0" : "starting"))
    }

    var trouble: String? {
        troubledServers.map { $0.count == servers.count ? $0.state : "\($0.count) of \(servers.count) \($0.state)" }
    }
}

extension TrafficSnapshot.Client.Breaker {
    var words: String { self == .open ? "open" : self == .closed ? "closed" : "half-open" }
}
