package import SimKernel

/// A few traced requests that stand for a moment: if most requests fail, most of these do.
package struct RequestSample: Sendable, Hashable {
    package static let maxRequests = 6
    /// The moment covers the requests that were answered in this time, and those that have waited for longer.
    package static let window: Micros = .seconds(5 as Int64)
    /// Rarer failures get no row.
    private static let minFailedShare = 0.01
    /// If at least this share of a group's failures were answered too late, one of those is first: it shows the most.
    private static let minLateShare = 0.2
    /// Where the requests of a group are taken from, in the order of their latency.
    private static let quantiles = [0.5, 0.9, 0.1, 0.7, 0.3, 0.6]
    private static let slowQuantile = 0.95

    /// The first is a typical failure, or else a slow request. Any prefix is a sample too.
    package private(set) var requests: [TracedRequest] = []
    package private(set) var succeeded = 0
    package private(set) var failed = 0
    package private(set) var unanswered = 0
    /// The time since the last answer, if that was before the window and nothing is waiting.
    package private(set) var idleTime: Micros?
    package let now: Micros

    /// Requests that look alike.
    private struct Group {
        struct Key: Equatable {
            let source: String
            let operation: String
            let outcome: Outcome?
            let isRetried: Bool
            let lookup: TracedAttempt.Lookup?
        }

        let key: Key
        var members: [TracedRequest] = []
        /// The members of this moment. Others were answered earlier, but their servers have only just finished.
        var count = 0
        var taken = 0

        var isSuccess: Bool { key.outcome == .ok }
        /// A group that has no row yet comes before a much larger one.
        var claim: Double { Double(count) / Double(1 + 20 * taken) }
    }

    /// - Parameters:
    ///   - sources: Empty for all.
    ///   - isWhole: Whether all of the requests belong to the moment, however long ago they were answered.
    package init(of traces: [RequestTrace], from sources: Set<String> = [], at now: Micros, isWhole: Bool = false) {
        let traced = traces.flatMap(\.requests).filter { sources.isEmpty || sources.contains($0.source) }
        self.now = now
        let waiting = traced.filter { $0.answered == nil && $0.ended == nil }
        let lastAnswer = traced.lazy.compactMap(\.answered).max() ?? now
        if !isWhole, waiting.isEmpty, now - lastAnswer > Self.window { idleTime = now - lastAnswer }
        let start = isWhole ? .min : now - (idleTime ?? 0) - Self.window
        var groups: [Group] = []
        for request in traced {
            guard let answered = request.answered, max(answered, request.ended ?? answered) > start else { continue }
            add(request, isCounted: answered > start, to: &groups)
        }
        let hasAnswers = succeeded + failed > 0
        for request in waiting where isWhole || !hasAnswers || request.attempts[request.latest].began <= start {
            add(request, isCounted: true, to: &groups)
        }
        choose(from: groups.filter { $0.count > 0 })
    }

    package var count: Int { succeeded + failed + unanswered }

    private mutating func add(_ request: TracedRequest, isCounted: Bool, to groups: inout [Group]) {
        let key = Group.Key(
            source: request.source, operation: request.operation, outcome: request.outcome,
            isRetried: request.latest > 0, lookup: request.attempts.last { $0.lookup != nil }?.lookup)
        let index = groups.firstIndex { $0.key == key } ?? groups.count
        if index == groups.count { groups.append(Group(key: key)) }
        groups[index].members.append(request)
        guard isCounted else { return }
        groups[index].count += 1
        switch request.outcome {
        case .ok?: succeeded += 1
        case nil: unanswered += 1
        default: failed += 1
        }
    }

    private mutating func choose(from all: [Group]) {
        let troubleShare = Double(failed + unanswered) / Double(max(count, 1))
        var groups = all.filter { $0.isSuccess || troubleShare >= Self.minFailedShare }
        for index in groups.indices {
            // A request whose servers have finished tells its whole story.
            let complete = groups[index].members.filter { $0.ended != nil }
            let members = complete.count >= Self.maxRequests ? complete : groups[index].members
            groups[index].members = members.sorted { ($0.latency(at: now), $0.id) < ($1.latency(at: now), $1.id) }
        }
        while requests.count < Self.maxRequests {
            let troubled = requests.count { $0.outcome != .ok }
            let wantsSuccess =
                requests.count < 2 ? troubled > 0 : Double(troubled) + 0.5 > troubleShare * Double(requests.count + 1)
            let available = groups.indices.filter { !groups[$0].members.isEmpty }
            let wanted = available.filter { groups[$0].isSuccess == wantsSuccess }
            // Further rows of the other kind would misrepresent the moment.
            let mayDiffer = requests.count < 2 || !groups.contains { $0.isSuccess == wantsSuccess }
            let candidates = wanted.isEmpty && mayDiffer ? available : wanted
            guard var index = candidates.max(by: { groups[$0].claim < groups[$1].claim }) else { return }
            var quantile = Self.quantiles[groups[index].taken]
            if requests.isEmpty, groups[index].isSuccess {
                quantile = Self.slowQuantile
                index = candidates.max { slowLatency(of: groups[$0]) < slowLatency(of: groups[$1]) } ?? index
            }
            var places = Array(groups[index].members.indices)
            if requests.isEmpty, !groups[index].isSuccess {
                let late = places.filter { groups[index].members[$0].hasLateAnswer }
                if Double(late.count) >= Self.minLateShare * Double(places.count) { places = late }
            }
            requests.append(groups[index].members.remove(at: places[Int(Double(places.count) * quantile)]))
            groups[index].taken += 1
        }
    }

    private func slowLatency(of group: Group) -> Micros {
        group.members[Int(Double(group.members.count) * Self.slowQuantile)].latency(at: now)
    }
}
