package import LabEngine
import LabFormat

/// The script of a step's demonstration. Its position is read from the journal, so a presenter can type in between.
package struct Demo: Sendable {
    /// What one key does.
    package struct Action: Sendable {
        /// The earlier state that replaces the session first, and the inputs that it keeps.
        package fileprivate(set) var start: Session?
        package fileprivate(set) var kept: [Input] = []
        package fileprivate(set) var inputs: [Input] = []
        /// The index of the card that the inputs belong to.
        package fileprivate(set) var card: Int = 0
        /// Tells the audience why the sandbox has gone back.
        package fileprivate(set) var notice: String?
    }

    private struct Position {
        /// The step's inputs up to the first that left the script.
        var kept: [Input] = []
        /// The index of the next entry.
        var next: Int = 0
        var hasLeft: Bool = false
    }

    private let start: Session
    private let entries: [Lesson.Entry]
    /// The card of each entry.
    private var cards: [Int] = []
    private let passes: Bool

    /// Rehearses the session's step. Nil in the other modes, where the solution would earn points.
    package init?(_ session: Session) {
        guard session.plan.mode == .demo else { return nil }
        self.init(from: session.rewound)
        // A lab's tests only show that a step can be solved after the solutions of the earlier ones.
        guard !passes, session.stepNumber > 1, let solved = try? session.reopened(atStep: session.stepNumber),
            case let other = Demo(from: solved), other.passes
        else { return }
        self = other
    }

    private init(from start: Session) {
        var lesson = Lesson(start)
        for (index, card) in CardCutter(start.step, of: start.plan).cards.enumerated() {
            for case .node(let node) in card.pieces {
                if case .form = node, !card.tasks.isEmpty { continue }
                lesson.play(node)
            }
            for command in card.commands.isEmpty ? [] : card.commandsInText { lesson.read(with: command) }
            lesson.solve(card.tasks)
            cards += repeatElement(index, count: lesson.entries.count - cards.count)
        }
        var finished = lesson
        passes = finished.finish()
        if passes { lesson = finished }
        cards += repeatElement(.max, count: lesson.entries.count - cards.count)
        entries = lesson.entries
        self.start = start
    }

    package func isScript(of session: Session) -> Bool {
        session.stepNumber == start.stepNumber && session.journal.lines.starts(with: start.journal.lines)
    }

    /// Plays the next part of the lesson, checks the step or enters the next one. Nil at the end of the lab.
    package func next(in session: Session) -> Action? {
        if session.hasEnded(step: session.stepNumber) {
            return session.stepNumber < session.plan.steps.count ? Action(inputs: [.next]) : nil
        }
        guard isScript(of: session) else {
            return Action(start: start, notice: "This step starts from the solutions of the earlier steps.")
        }
        let position = position(in: session)
        if position.hasLeft { return Action(start: start, kept: position.kept, notice: "Back to the lesson.") }
        let due = due(from: position.next, in: session)
        guard let first = due.first else { return Action(inputs: [.check], card: .max) }
        let inputs = ([first] + due.dropFirst().prefix { entries[$0].isJoined }).map { entries[$0].input }
        let notice = inputs[0] == .restart ? "The solution starts from the beginning of the step." : nil
        return Action(inputs: inputs, card: cards[first], notice: notice)
    }

    /// Undoes the last action. From the beginning of a step, it leads to the end of the one before.
    package func back(in session: Session) throws(SessionError) -> Action {
        guard isScript(of: session), session.journal.lines.count > start.journal.lines.count else {
            guard session.stepNumber > 1 else { return Action() }
            let earlier = Demo(from: try session.reopened(atStep: session.stepNumber - 1))
            return Action(start: earlier.start, kept: earlier.entries.map(\.input) + [.check])
        }
        var position = position(in: session)
        while !position.hasLeft, let last = position.kept.popLast(), position.next > 0 {
            position.next -= 1
            guard entries[position.next].input == last, entries[position.next].isJoined else { break }
        }
        return Action(start: start, kept: position.kept)
    }

    /// Plays the lesson up to the mistake's task, and then the mistake.
    package func play(_ mistake: TypicalMistake) -> Action {
        let lesson = entries.prefix { entry in
            guard let exercise = mistake.exercise else { return !entry.isSolution }
            if case .exercise(exercise, _) = entry.input { return false } else { return true }
        }.map(\.input)
        var session = start
        for input in lesson where !session.canRestart { _ = session.handle(input) }
        let restart: [Input] = mistake.exercise == nil && session.canRestart ? [.restart] : []
        return Action(
            start: start, kept: lesson, inputs: restart + mistake.inputs,
            card: cards.dropFirst(lesson.count).first ?? .max,
            notice: start.notice(of: mistake))
    }

    package static func open(step: Int, in session: Session) throws(SessionError) -> Action {
        Action(start: try session.reopened(atStep: step))
    }

    /// The entries from an index on, without the questions that the presenter has answered.
    private func due(from index: Int, in session: Session) -> [Int] {
        entries.indices.dropFirst(index).filter {
            if case .answer(let quiz, _) = entries[$0].input { session.answers[quiz - 1] == .open } else { true }
        }
    }

    private func position(in session: Session) -> Position {
        var position = Position()
        // Where the solution began. A wrong answer often starts like it, and is undone as a whole.
        var task: Position?
        for line in session.journal.lines.dropFirst(start.journal.lines.count) {
            switch line.input {
            case .check where task != nil && !session.hasEnded(step: session.stepNumber): position.hasLeft = true
            case .answer where entries.dropFirst(position.next).first?.input == line.input: position.next += 1
            case .answer, .check, .hint, .write, .solution(run: false): break
            case _ where line.record.refused == true && !entries.contains { $0.input == line.input }: break
            default:
                if let index = due(from: position.next, in: session).first, entries[index].input == line.input {
                    let isUnfinished = entries[index].isSolution && cards.dropFirst(index + 1).first == cards[index]
                    task = isUnfinished ? task ?? position : nil
                    position.next = index + 1
                } else {
                    position.hasLeft = true
                }
            }
            if position.hasLeft { return Position(kept: (task ?? position).kept, hasLeft: true) }
            position.kept.append(line.input)
        }
        return position
    }
}

extension Card {
    /// The calls that the text asks for, as in "then type `sh.status()`".
    fileprivate var commandsInText: [String] {
        var commands: [String] = []
        for case .prose(let blocks) in pieces {
            for case .paragraph(let texts) in blocks {
                for case (.text(let lead), .code(let code)) in zip(texts, texts.dropFirst()) where code.hasSuffix(")") {
                    if ["type", "run"].contains(lead.lowercased().split(separator: " ").last) { commands.append(code) }
                }
            }
        }
        return commands
    }
}
