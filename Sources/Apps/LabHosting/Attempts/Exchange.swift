import Foundation
package import LabEngine
import LabShell
import LabViews

/// An input and its output, abridged so that a page can show them in linear time.
package struct Exchange: Sendable {
    /// The 1-based position among the attempt's inputs.
    package let number: Int
    /// The input as it was typed.
    package let text: String
    package private(set) var effects: [Effect]
    /// Whether this entry represents all external commands between two typed inputs.
    package let isExternal: Bool
    /// What the shell printed, unabridged.
    package let fullOutputs: [String]
    /// In a sandbox with hosts, the prompt that it was typed at.
    package internal(set) var prompt: String?

    init(number: Int, text: String, effects: [Effect], isExternal: Bool) {
        self.number = number
        self.isExternal = isExternal
        self.text = text.abridged()
        self.effects = effects.map(\.abridged)
        fullOutputs = effects.compactMap { if case .output(let text, _) = $0 { text } else { nil } }
    }

    /// The text of the step's line that this input ran.
    package var echo: String? { if case .echo(let command)? = effects.first { command } else { nil } }

    /// The text to display. A line of the step is listed with its text, not as `:run 2`.
    package var command: String { echo ?? text }

    var withoutVerdicts: Exchange {
        var exchange = self
        exchange.effects = effects.compactMap(\.withoutVerdict)
        return exchange
    }

    var heldBytes: Int {
        fullOutputs.reduce(text.utf8.count) { $0 + $1.utf8.count } + effects.reduce(0) { $0 + $1.textBytes }
    }
}

extension [Exchange] {
    /// The maximum number of exchanges that a page shows.
    static var maxCount: Int { 40 }
    private static var maxBytes: Int { 4 << 20 }

    /// Adds an exchange; entering a step clears the history.
    mutating func record(_ exchange: Exchange) {
        InjectedTrap.check(exchange.text)
        let entersStep = exchange.effects.contains { if case .entered = $0 { true } else { false } }
        if entersStep { removeAll() }
        if exchange.isExternal, last?.isExternal == true { removeLast() }
        append(exchange)
        while count > Self.maxCount || count > 1 && reduce(0, { $0 + $1.heldBytes }) > Self.maxBytes { removeFirst() }
    }

    /// Adds an input that is replayed.
    mutating func record(_ event: ReplayEvent, in session: Session) {
        guard case .done(let line, let effects) = event else { return }
        record(Exchange(line, effects, in: session))
    }
}

extension Exchange {
    /// An input that was replayed, and led to `session`.
    init(_ line: JournalLine, _ effects: [Effect], in session: Session) {
        self.init(
            number: line.n, text: line.input.line(isOnlyQuestion: session.step.quizzes.count == 1), effects: effects,
            isExternal: line.input.isExternal)
    }
}

extension Effect {
    /// Each brief is a block on the page. An output with more briefs than this is shown as plain text.
    private static let maxBriefs = 200

    package var abridged: Effect {
        switch self {
        case .output(let text, let briefs):
            if CombiningMarks.exceedLimit(in: text) { return .output(text.abridged()) }
            return briefs.count > Self.maxBriefs ? .output(text) : self
        case .error(var error, let source) where CombiningMarks.exceedLimit(in: source):
            error.span = nil
            return .error(error.abridged, source: "")
        case .failed(let text): return .failed(text.abridged())
        case .echo(let text): return .echo(text.abridged())
        case .undone(let inputs): return .undone(inputs: inputs.map { $0.abridged() })
        default: return self
        }
    }

    /// The text of an output is counted in `fullOutputs` instead.
    fileprivate var textBytes: Int {
        switch self {
        case .failed(let text), .echo(let text): text.utf8.count
        case .error(let error, _): error.message.utf8.count + error.details.utf8.count
        case .exercised(let result):
            result.tables.flatMap(\.rows).flatMap(\.cells).reduce(200) {
                $0 + 32 + $1.text.utf8.count
            }
        default: 200
        }
    }
}

/// Lets tests crash a worker as a bug in the engine would, while an input runs or is replayed.
enum InjectedTrap {
    /// The input that traps. Learners cannot set it.
    private static let trigger = ProcessInfo.processInfo.environment["SHARDLAB_TEST_TRAP"]

    static func check(_ input: String) {
        if let trigger, input == trigger { fatalError("SHARDLAB_TEST_TRAP is set to this input") }
    }
}
