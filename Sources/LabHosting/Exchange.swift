package import LabEngine

/// An input and its answer.
package struct Exchange: Sendable {
    /// From 1, among the inputs of the attempt.
    package let number: Int
    /// As it was typed.
    package let text: String
    package let effects: [Effect]

    var heldBytes: Int {
        text.utf8.count + effects.reduce(0) { $0 + $1.textBytes }
    }
}

extension [Exchange] {
    /// The most that a page remembers: inputs, and bytes of their answers.
    private static var mostKept: Int { 40 }
    private static var mostBytes: Int { 4 << 20 }

    /// Adds an exchange; entering a step begins a new list.
    mutating func note(_ exchange: Exchange) {
        let entersStep = exchange.effects.contains { if case .entered = $0 { true } else { false } }
        if entersStep { removeAll() }
        append(exchange)
        while count > Self.mostKept || count > 1 && reduce(0, { $0 + $1.heldBytes }) > Self.mostBytes { removeFirst() }
    }

    /// Adds an input that is replayed.
    mutating func note(_ event: ReplayEvent, in session: Session) {
        guard case .done(let line, let effects) = event else { return }
        let text = line.input.line(isOnlyQuestion: session.step.quizzes.count == 1)
        note(Exchange(number: line.n, text: text, effects: effects))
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
