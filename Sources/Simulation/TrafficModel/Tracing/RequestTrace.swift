package import SimKernel

/// Follows a sample of the requests through the simulation. It only observes, and is part of no hash.
///
/// Requests are addressed by their slot in the simulation. Calls for a slot that is not traced do nothing.
package struct RequestTrace: Sendable {
    /// The most attempts that a trace holds, each of about 400 bytes. It takes no new request beyond half of that.
    package static let maxAttempts = 40_000
    package static let maxAttemptsPerRequest = 300
    private static let maxEnded = 1_500
    private static let minEnded = 100
    /// A full trace drops requests that have been open for this long.
    private static let maxOpenTime: Micros = .minutes(1)

    private struct Place {
        let request: Int
        let attempt: Int
    }

    /// A source's requests in the current and the previous second.
    private struct Arrivals {
        var second: Int64 = 0
        var current = 0
        var previous = 0
        var skipped = 0
    }

    /// Requests that begin later are not traced.
    package let lastStart: Micros?
    /// Of more requests per second than this, only every second, third or nth is traced.
    private let maxRate: Int
    private var arrivals: [String: Arrivals] = [:]
    private var open: [Int: TracedRequest] = [:]
    private var ended: [TracedRequest] = []
    private var places: [Int: Place] = [:]
    private var nextID = 0
    private var oldestID = 0
    package private(set) var attemptCount = 0

    package init(until lastStart: Micros? = nil, maxRate: Int = 200) {
        self.lastStart = lastStart
        self.maxRate = maxRate
    }

    package var requests: [TracedRequest] { ended + open.values.sorted { $0.id < $1.id } }
    package var hasOpenRequests: Bool { !open.isEmpty }

    // MARK: Beginning

    /// Starts to trace a request if it belongs to the sample.
    package mutating func begin(
        _ attempt: TracedAttempt, in slot: Int, from source: String, operation: String, isMessage: Bool = false
    ) {
        let now = attempt.began
        guard now <= lastStart ?? now, isSampled(from: source, at: now), makeRoom(at: now) else { return }
        open[nextID] = TracedRequest(id: nextID, source: source, operation: operation, began: now, isMessage: isMessage)
        add(attempt, to: nextID, in: slot)
        nextID += 1
    }

    /// Adds a call that the server of the attempt in `parent` makes.
    mutating func begin(_ attempt: TracedAttempt, in slot: Int, for parent: Int) {
        guard let place = places[parent] else { return }
        var call = attempt
        call.parent = place.attempt
        add(call, to: place.request, in: slot)
    }

    /// Adds the next attempt. If it reuses the slot, the earlier one ends.
    package mutating func retry(_ slot: Int, in next: Int, at now: Micros) {
        guard let place = places[slot], let earlier = open[place.request]?.attempts[place.attempt] else { return }
        var attempt = TracedAttempt(to: earlier.target, at: now)
        attempt.parent = earlier.parent
        attempt.number = earlier.number + 1
        attempt.lookup = earlier.lookup
        attempt.enter(TracedSpan(.pause, at: now))
        places[next] = nil
        add(attempt, to: place.request, in: next)
        if next == slot { end(place, at: now) }
    }

    private mutating func add(_ attempt: TracedAttempt, to id: Int, in slot: Int) {
        guard let index = open.index(forKey: id) else { return }
        let count = open.values[index].attempts.count
        // The client's own attempts decide the outcome, so calls cannot crowd them out.
        guard attemptCount < Self.maxAttempts, count < Self.maxAttemptsPerRequest || attempt.parent == nil else {
            if attempt.parent == nil { drop(id) } else { open.values[index].omitted += 1 }
            return
        }
        update(&open.values[index]) { request in
            request.attempts.append(attempt)
            request.openAttempts += 1
            if attempt.parent == nil { request.latest = count }
        }
        places[slot] = Place(request: id, attempt: count)
        attemptCount += 1
    }

    private mutating func isSampled(from source: String, at now: Micros) -> Bool {
        var counts = arrivals[source] ?? Arrivals()
        defer { arrivals[source] = counts }
        let second = now / .seconds(1 as Int64)
        if second != counts.second {
            counts.previous = second == counts.second + 1 ? counts.current : 0
            counts.current = 0
            counts.second = second
        }
        counts.current += 1
        let share = max(maxRate / max(arrivals.count, 1), maxRate / 10)
        let isDue = counts.skipped >= max(counts.current, counts.previous) / share
        counts.skipped = isDue ? 0 : counts.skipped + 1
        return isDue
    }

    private mutating func makeRoom(at now: Micros) -> Bool {
        guard attemptCount >= Self.maxAttempts / 2 else { return true }
        if ended.count > Self.minEnded { dropEnded(keeping: max(ended.count / 2, Self.minEnded)) }
        while attemptCount >= Self.maxAttempts / 2, oldestID < nextID {
            if let began = open[oldestID]?.began, now - began < Self.maxOpenTime { break }
            drop(oldestID)
            oldestID += 1
        }
        if open.isEmpty, attemptCount >= Self.maxAttempts / 2 { dropEnded(keeping: ended.count / 2) }
        return attemptCount < Self.maxAttempts / 2
    }

    private mutating func drop(_ id: Int) { attemptCount -= open.removeValue(forKey: id)?.attempts.count ?? 0 }

    private mutating func dropEnded(keeping count: Int) {
        attemptCount -= ended.dropLast(count).reduce(0) { $0 + $1.attempts.count }
        ended.removeFirst(ended.count - count)
    }

    // MARK: Continuing

    package mutating func change(_ slot: Int, _ body: (inout TracedAttempt) -> Void) {
        guard let place = places[slot], let index = open.index(forKey: place.request) else { return }
        body(&open.values[index].attempts[place.attempt])
    }

    /// Ends the attempt whose slot is freed. A request ends with the last of its attempts.
    package mutating func end(_ slot: Int, at now: Micros) {
        if let place = places.removeValue(forKey: slot) { end(place, at: now) }
    }

    private mutating func end(_ place: Place, at now: Micros) {
        guard let index = open.index(forKey: place.request) else { return }
        update(&open.values[index]) { request in
            request.attempts[place.attempt].dropSpans(from: now)
            request.attempts[place.attempt].ended = now
            request.openAttempts -= 1
        }
        guard open.values[index].openAttempts == 0 else { return }
        var request = open.remove(at: index).value
        request.ended = now
        ended.append(request)
        if ended.count > Self.maxEnded { dropEnded(keeping: Self.maxEnded * 2 / 3) }
    }
}
