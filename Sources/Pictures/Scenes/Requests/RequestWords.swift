import SimKernel
import TrafficModel
import Wording

/// The words of a waterfall.
enum RequestWords {
    static func time(_ span: Micros) -> String {
        (1..<100).contains(span) ? "\(span) \u{B5}s" : Figure.span(seconds: span.inSeconds)
    }

    static func text(of lookup: TracedAttempt.Lookup) -> String {
        switch lookup {
        case .hit: "cache hit"
        case .miss: "cache miss"
        case .coalesced: "cache miss, not sent"
        }
    }

    static func text(of failure: Outcome, in attempt: TracedAttempt) -> String {
        switch failure {
        case .ok: "answered"
        case .timeout: timeoutText(of: attempt)
        case .refused: "connection refused"
        case .reset: "connection lost"
        case .overloaded: attempt.limits.contains(where: \.hasExpired) ? "waited too long" : "queue full"
        case .noServer: "no server in rotation"
        case .notFound: "path not found"
        case .sessionLost: "session lost"
        case .storeDown: "session store failed"
        case .breakerOpen: "breaker open"
        case .exhausted: "no connection left"
        case .serverError: "server error"
        case .dependencyFailed: "a call failed"
        }
    }

    private static func timeoutText(of attempt: TracedAttempt) -> String {
        if attempt.lookup == .miss, attempt.reply == .ok { return "too late to cache" }
        switch attempt.spans.last?.kind {
        case .connection?: return "no connection in time"
        case .primary?: return "no primary in time"
        case .member?: return "no member in time"
        default: return "no answer in time"
        }
    }

    static func label(of setting: TracedLimit.Setting, isOwn: Bool, isOfUser: Bool) -> String {
        let length = time(setting.length)
        let option = setting.option == "queueTimeout" ? "queueTimeout at \(setting.owner)" : setting.option
        if isOwn { return "your \(option): \(length)" }
        guard option == "timeout" else { return "\(option): \(length)" }
        let caller = isOfUser ? "the user" : String(setting.owner.prefix { $0 != "/" })
        return "\(caller) gives up after \(length)"
    }

    /// - Parameter targets: The services that are called during the span.
    /// - Returns: What the request does, and labels for its bar, the longest first.
    static func phrases(for span: TracedSpan, lasting length: Micros, isOpen: Bool, targets: [String])
        -> (activity: String, labels: [String])
    {
        let duration = time(length) + (isOpen ? " so far" : "")
        let what = activity(of: span, targets: targets)
        let behind = span.ahead > 0 ? ", behind \(counted(span.ahead, "other"))" : ""
        let reason = occupancy(of: span).map { "; " + $0 } ?? ""
        let activity = what + behind + reason
        switch span.kind {
        case .work, .disk, .network: return (activity, [duration])
        case .call, .cluster: return (activity, ["\(what), \(duration)", what, duration])
        case .pause: return (activity, ["pause, \(duration)", "pause"])
        default:
            let full = "\(duration): \(what)\(behind)"
            let isQueue = (span.kind == .worker || span.kind == .message) && !behind.isEmpty
            let shorter =
                isQueue ? [duration + behind] : ["\(duration): \(what)", what] + nouns(of: span, lasting: duration)
            return (activity, [full + reason, full] + shorter + [duration])
        }
    }

    private static func activity(of span: TracedSpan, targets: [String]) -> String {
        switch span.kind {
        case .worker: "in the queue"
        case .message: "in the message queue"
        case .connection: "waits for a connection"
        case .core: "waits for a CPU core"
        case .primary: "waits for a primary"
        case .member: "waits for a suitable member"
        case .pause: "pauses before a retry"
        case .fetch: "waits for an identical miss"
        case .work, .disk: "works"
        case .call: Set(targets).count == 1 ? "waits for \(targets[0])" : "waits for its calls"
        case .cluster: "waits for other members"
        case .network: "on the network"
        }
    }

    private static func nouns(of span: TracedSpan, lasting duration: String) -> [String] {
        let nouns: [TracedSpan.Kind: String] = [.connection: "connection", .core: "CPU core", .primary: "primary"]
        return nouns[span.kind].map { ["\($0), \(duration)", $0] } ?? []
    }

    private static func occupancy(of span: TracedSpan) -> String? {
        switch span.kind {
        case .worker where span.blocked * 2 > span.busy: "\(span.blocked) of \(span.busy) workers wait for calls"
        case .connection where span.busy > 0: "\(span.busy) in use"
        case .core: "\(counted(span.busy, "core")) in all"
        default: nil
        }
    }
}
