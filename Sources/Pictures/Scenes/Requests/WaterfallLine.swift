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
        var isPause = false
        /// What the request does, such as "waits for a worker, behind 12".
        let activity: String
        /// What can be written on it, the longest first.
        var labels: [String] = []
    }

    struct Bracket {
        let limit: TracedLimit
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

    var end: Micros { bars.last?.end ?? start }

    var markedOutcome: String {
        guard let outcome else { return outcomeText }
        return (outcome == .ok ? "\u{2713} " : "\u{D7} ") + outcomeText
    }
}

enum BarStyle: CaseIterable {
    case waiting, working, wasted, calling, network

    init(_ kind: TracedSpan.Kind) {
        switch kind {
        case .worker, .message, .connection, .core, .primary, .member, .pause, .fetch: self = .waiting
        case .work, .disk: self = .working
        case .call, .cluster: self = .calling
        case .network: self = .network
        }
    }

    var name: String {
        switch self {
        case .waiting: "waiting"
        case .working: "working"
        case .wasted: "working, but the caller has given up"
        case .calling: "in a call"
        case .network: "on the network"
        }
    }

    var character: Character {
        switch self {
        case .waiting: "\u{2591}"
        case .working: "\u{2588}"
        case .wasted: "\u{2592}"
        case .calling: "\u{B7}"
        case .network: "\u{2500}"
        }
    }
}
