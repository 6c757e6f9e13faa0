import SimKernel
import TrafficModel

/// One line of a waterfall: a whole request, or one attempt. Its times count from the start of the request.
struct WaterfallLine {
    struct Bar {
        let style: BarStyle
        let start: Micros
        let end: Micros
        /// Whether it has not ended yet.
        var isOpen = false
        /// What the request does, such as "waits for a worker, behind 12".
        let activity: String
        /// What can be written on it, the longest first.
        var labels: [String] = []
    }

    struct Bracket {
        let limit: TracedLimit
        /// Whether it ended the caller's wait. A queue can also drop a request whose caller has left.
        let isDeciding: Bool
        let start: Micros
        let label: String

        var end: Micros { start + limit.setting.length }
    }

    var label: String
    var depth = 0
    var start: Micros
    var bars: [Bar]
    var brackets: [Bracket]
    /// Such as "cache miss".
    var note: String
    /// Nil while the caller waits.
    let outcome: Outcome?
    var outcomeText: String
    /// Whether it is an answer for a request that has been given up.
    let isUnused: Bool
    /// Whether it is an answer that is too slow, or lacks the result of a call.
    var isFlawed: Bool = false

    var end: Micros { bars.last?.end ?? start }

    var markedOutcome: String {
        guard let outcome, !isUnused else { return outcomeText }
        if isFlawed { return "! " + outcomeText }
        return (outcome == .ok ? "\u{2713} " : "\u{D7} ") + outcomeText
    }
}

enum BarStyle: CaseIterable {
    case waiting, pause, working, wasted, calling, network

    init(_ kind: TracedSpan.Kind) {
        switch kind {
        case .worker, .message, .connection, .core, .primary, .member, .fetch: self = .waiting
        case .pause: self = .pause
        case .work, .disk: self = .working
        case .call, .cluster: self = .calling
        case .network: self = .network
        }
    }

    var name: String {
        switch self {
        case .waiting: "waiting"
        case .pause: "pause before a retry"
        case .working: "working"
        case .wasted: "working, but the caller has given up"
        case .calling: "in a call"
        case .network: "on the network"
        }
    }

    var character: Character {
        switch self {
        case .waiting: "\u{2591}"
        case .pause: "_"
        case .working: "\u{2588}"
        case .wasted: "\u{2592}"
        case .calling: "\u{B7}"
        case .network: "\u{2500}"
        }
    }
}
