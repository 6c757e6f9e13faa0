/// An input of a session, recorded as a line of the journal.
package enum Input: Sendable, Hashable {
    /// A line of the shell.
    case command(String)
    /// Runs the step's k-th shown command, from 1, with its blanks as filled.
    case runShown(Int)
    case check
    /// Enters the next step, once this one has passed or was given up.
    case next
    /// Ends the step without passing it. The next one starts from the reference state.
    case giveUp
    case hint
    /// Shows the reference solution; with `run`, also runs it.
    case solution(run: Bool)
    /// Fills the step's k-th open blank, from 1, with a text.
    case fill(Int, String)
    /// Shows the answer of the step's k-th open blank, from 1.
    case reveal(Int)
    /// Answers the step's k-th quiz, from 1: option numbers as "2" or "1,3", or a value.
    case answer(Int, String)
    /// Saves a written answer of this step or an earlier one.
    indirect case write(QuestionID, String)
    /// Undoes the last k inputs that changed the sandbox.
    case undo(Int)
    /// Runs the step's controls from the state before the first try, with settings such as `servers=6 cache=true`.
    case runTry(String)
    /// Runs code as the step's k-th exercise, from 1.
    case exercise(Int, String)
    /// Returns to the state in which the step began.
    case restart
    /// Everything before this line was recorded under another behaviour of the engine and replayed under this one.
    ///
    /// Learners do not type it: it is added when an attempt is resumed.
    case replay(behaviour: Int)
    /// A batch of events from the driver port.
    case external([ExternalEvent])

    package var isExternal: Bool { if case .external = self { true } else { false } }
    package var isWrite: Bool { if case .write = self { true } else { false } }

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
        case .exercise(let number, let code): ":code \(number) " + (code.utf8.contains(0x0A) ? "{\n\(code)\n}" : code)
        case .restart: ":restart"
        case .replay(let behaviour): "(replayed with behaviour \(behaviour))"
        case .external: "(external commands)"
        }
    }
}
