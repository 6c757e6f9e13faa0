import LabShell

/// A move of a route that could not be done, or ended with an error.
struct MoveFailure: Sendable, Hashable {
    /// The command's place among those of the route, from 0; nil for a blank or a question.
    let command: Int?
    let text: String
}

extension Session {
    /// Plays moves one by one, each as an input of its own; returns those that fail.
    @discardableResult
    mutating func playEach(_ moves: [Move]) -> [MoveFailure] {
        var failures: [MoveFailure] = []
        var commands = 0
        for move in moves {
            var place: Int?
            if case .command = move {
                place = commands
                commands += 1
            }
            guard let input = input(for: move) else {
                failures.append(
                    MoveFailure(command: place, text: "The answer to a blank or question has no value in the sandbox."))
                continue
            }
            failures += handle(input).compactMap(\.failureText).map { MoveFailure(command: place, text: $0) }
        }
        return failures
    }

    /// Types `:check` and gives its verdicts.
    mutating func verdictsOfCheck() -> [Verdict] {
        handle(.check).verdicts
    }
}

extension [Effect] {
    var verdicts: [Verdict] { flatMap { if case .verdicts(let verdicts) = $0 { verdicts } else { [Verdict]() } } }
}
