import CloudPlatform
import LabViews
import SimKernel
import TrafficModel
import Wording

enum TrafficWords {
    /// Rounded down above 90 %, so that "100 %" is only shown for exactly 100 %.
    static func share(_ share: Double) -> String {
        share < 0.9 ? Figure.percent(share) : "\(Figure.decimal((share * 1_000).rounded(.down) / 10, places: 1)) %"
    }

    /// With a decimal below 10 %, where it matters for errors.
    static func smallShare(_ share: Double) -> String {
        share < 0.1 ? "\(Figure.decimal(share * 100, places: 1)) %" : self.share(share)
    }

    /// - Parameter figure: One of `TrafficSnapshot.figures`.
    static func latencyName(_ figure: String) -> String {
        (["p50": "Median", "mean": "Mean"][figure] ?? figure) + " latency"
    }

    /// "web-1", "web-1 and web-2", "web-1 and 5 more".
    static func some(_ names: [String]) -> String {
        names.count > 2 ? "\(names[0]) and \(names.count - 1) more" : listed(names)
    }

    static func rate(_ perSecond: Double, of noun: String = "req") -> String {
        let figure =
            perSecond < 1_000 ? Figure.decimal(perSecond, places: perSecond < 10 ? 1 : 0) : Figure.compact(perSecond)
        return "\(figure) \(noun)/s"
    }
}

extension BalancingAlgorithm {
    var words: String {
        switch self {
        case .roundRobin: "round robin"
        case .weighted: "weighted"
        case .random: "random"
        case .leastConnections: "least connections"
        case .twoChoices: "two choices"
        case .ipHash: "IP hash"
        case .consistentHash: "consistent hash"
        }
    }

    /// Completes "The balancer ...".
    var rule: String {
        switch self {
        case .roundRobin: "takes the servers in turn"
        case .weighted: "takes the servers in turn, by weight"
        case .random: "picks a server at random"
        case .leastConnections: "picks the server with the fewest open requests"
        case .twoChoices: "picks the less busy of two random servers"
        case .ipHash: "picks a server by the client's address"
        case .consistentHash: "picks the next server on a ring of addresses"
        }
    }
}

extension BalancerSettings.Route {
    /// Describes the requests that the route matches.
    var match: String { header.map { "\($0.name): \($0.value)" } ?? (path == "/" ? "other paths" : path) }

    var text: String { "\(match) to \(services.joined(separator: ", "))" }
}

extension TrafficSnapshot.Failures {
    var reason: FailureHeap.Reason { FailureHeap.Reason(words: wording.label, count: count) }

    /// The label follows a count, and the cause follows "Requests fail:".
    var wording: (label: String, cause: String) {
        switch outcome {
        case .ok, .timeout: ("timed out", "they time out before an answer comes")
        case .refused: ("hit a dead server", "they are sent to a server that is down")
        case .reset: ("lost with a server", "their server stopped before it answered")
        case .overloaded: ("hit a full queue", "they arrive at a full queue")
        case .noServer: ("found no server", "the balancer has no healthy server left")
        case .notFound: ("had an unknown path", "no route or endpoint matches their path")
        case .sessionLost: ("had no session", "users reach a server that does not have their session")
        case .storeDown: ("found the store down", "the session store does not answer")
        case .breakerOpen: ("stopped by the breaker", "the circuit breaker stopped them while it was open")
        case .exhausted: ("had no connection", "the clients have no connections left")
        case .serverError: ("got a server error", "a server is up, but answers with errors")
        case .dependencyFailed: ("failed in a call", "a call to another service fails")
        }
    }
}

extension TrafficSnapshot.Client {
    var failed: Int { failures.reduce(0) { $0 + $1.count } }

    var figureName: String { TrafficWords.latencyName(figure) }

    var recentSuccess: Double? {
        let ended = recentFailures.reduce(recentAnswers) { $0 + $1.count }
        return ended > 0 ? Double(recentAnswers) / Double(ended) : nil
    }

    var mainRecentFailure: TrafficSnapshot.Failures? { recentFailures.max { $0.count < $1.count } }

    var loadText: String {
        guard isRunning else { return test == nil ? "stopped" : "ended" }
        return users.map { counted($0, "user") } ?? TrafficWords.rate(rate)
    }

    /// The rate of attempts; nil unless the client has recently retried.
    var attemptsText: String? { attemptRate.map { TrafficWords.rate($0, of: "attempts") } }

    var loadAndAttemptsText: String { loadText + (attemptsText.map { ", " + $0 } ?? "") }
}

extension TrafficSnapshot.Balancer {
    var name: String { settings.name }
    var detail: String { isDown ? "down" : settings.algorithm.words }

    var routesText: String {
        let routes = settings.routes
        return routes.count == 1 && routes[0].path == "/" && routes[0].header == nil
            ? listed(routes[0].services) : routes.map(\.text).joined(separator: "; ")
    }

    var checkText: String? {
        settings.check.map {
            "\($0.isRequest ? "checks" : "connects") every \(Figure.span(seconds: $0.interval.inSeconds))"
        }
    }
}

extension TrafficSnapshot.Test {
    var hasEnded: Bool { state != .ramping && state != .running }

    var verdict: String {
        switch state {
        case .ramping: "ramps up"
        case .running: "is running"
        case .stopped: "was stopped"
        case .completed: "has ended"
        case .passed: "passed"
        case .failed: "failed"
        }
    }

    /// One sentence about a test that has ended.
    var summary: String {
        if state == .failed, let missed = targets.first(where: { !$0.isMet }) {
            return "The stress test failed: \(missed.name) was \(missed.measuredText), and must be \(missed.boundText)."
        }
        if state == .passed { return "The stress test passed: it met every target." }
        if success == 1, let maxMs {
            return
                "The stress test \(verdict). All requests were answered, the slowest after \(Figure.span(ms: maxMs))."
        }
        let answered = success.map { "\(TrafficWords.share($0)) of its requests were answered" } ?? "no request ended"
        return "The stress test \(verdict): \(answered)."
    }
}

extension TrafficSnapshot.Test.Target {
    var measuredText: String { measured.map(text) ?? "not measured" }
    var boundText: String { "\(unit == .milliseconds ? "under" : "over") \(text(bound))" }

    private func text(_ value: Double) -> String {
        switch unit {
        case .milliseconds: Figure.span(ms: value)
        case .perSecond: "\(Figure.compact(value))/s"
        case .share: TrafficWords.share(value + 1e-9)
        }
    }
}

extension TrafficSnapshot.Alert {
    var stateText: String {
        switch state {
        case .quiet: "quiet"
        case .pending: "pending, \(Figure.decimal(pendingSeconds, places: 0)) of \(Figure.span(seconds: holdSeconds))"
        case .firing: "firing"
        }
    }
}
