extension Input {
    /// The line that gives this input when a learner types it.
    ///
    /// In a step with one question, `:answer` needs no number: `:answer 2`, not `:answer 1 2`.
    package func line(isOnlyQuestion: Bool = false) -> String {
        switch self {
        case .command(let text): text
        case .runShown(let number): ":\(number)"
        case .check: ":check"
        case .next: ":next"
        case .giveUp: ":give-up yes"
        case .hint: ":hint"
        case .solution(let run): run ? ":solution run" : ":solution"
        case .fill(let number, let text): ":fill \(number) \(text)"
        case .reveal(let number): ":reveal \(number)"
        case .answer(_, let text) where isOnlyQuestion: ":answer \(text)"
        case .answer(let number, let text): ":answer \(number) \(text)"
        case .write(let id, let text): ":write \(id) \(text)"
        case .undo(1): ":undo"
        case .undo(let count): ":undo \(count)"
        case .runTry(let text): text.isEmpty ? ":try" : ":try \(text)"
        case .restart: ":restart"
        case .replay(let behaviour): "(replayed with behaviour \(behaviour))"
        case .external: "(external commands)"
        }
    }
}
