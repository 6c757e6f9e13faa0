package import LabEngine

/// An input and its output.
package struct Exchange: Sendable {
    /// From 1, among the inputs of the attempt.
    package let number: Int
    /// As it was typed.
    package let text: String
    package let effects: [Effect]
    /// Whether this entry represents all external commands between two typed inputs.
    package var isExternal = false

    /// The text of the step's line that this input ran.
    package var echo: String? { if case .echo(let command)? = effects.first { command } else { nil } }

    /// A line of the step is listed with its text, not as `:run 2`.
    package var command: String { echo ?? text }

    var heldBytes: Int {
        text.utf8.count + effects.reduce(0) { $0 + $1.textBytes }
    }
}

extension [Exchange] {
    /// How much history a page shows.
    static var maxCount: Int { 40 }
    private static var maxBytes: Int { 4 << 20 }

    /// Adds an exchange; entering a step clears the history.
    mutating func record(_ exchange: Exchange) {
        PlantedTrap.check(exchange.text)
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
    fileprivate var textBytes: Int {
        switch self {
        case .output(let text, _), .failed(let text), .echo(let text): text.utf8.count
        default: 200
        }
    }
}
