package import LabFormat

extension Session {
    /// The current step as it is written, without the parts of other cases.
    package var writtenStep: Step? {
        let written = plan.lab.steps.first { $0.line == step.line }
        return plan.labCase.flatMap { written?.narrowed(to: $0.id) } ?? written
    }

    /// Plays moves one by one, each as an input of its own; returns those that fail.
    @discardableResult
    package mutating func playEach(_ moves: [Move]) -> [MoveFailure] {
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
    package mutating func verdictsOfCheck() -> [Verdict] {
        let offered = offersWaits
        offersWaits = false
        defer { offersWaits = offered }
        return handle(.check).verdicts
    }
}

extension [Effect] {
    var verdicts: [Verdict] { flatMap { if case .verdicts(let verdicts) = $0 { verdicts } else { [Verdict]() } } }

    /// The outputs and the errors, as an `output` block has them.
    package var printedText: String {
        compactMap { if case .output(let text, _) = $0 { text } else { $0.failureText } }.joined(separator: "\n")
    }
}
