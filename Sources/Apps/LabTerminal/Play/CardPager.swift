import LabEngine
import LabFormat
import LabScenes
import LabViews

/// Shows the current step one card at a time, at an interactive terminal. It follows the rules of `card-order.js`.
struct CardPager {
    private let cards: [Card]
    /// The cards that the learner has left with Enter.
    private var left: Set<Int> = []
    /// The card that was shown last; `cards.count` after the last one.
    private(set) var current = 0
    private var progress: [CardProgress] = []
    private var verdicts: [Verdict]
    /// The state that `verdicts` belong to.
    private var state: SessionState
    private var scene = SceneWatch()
    /// What did not fit into the window below a reply, and waits for Enter.
    private var isSceneDue = false
    private var isCardDue = false
    /// Whether a try has run, even one that ended with an error.
    private var hasTried = false

    init(_ session: Session) {
        cards = CardCutter(session.step, of: session.plan).cards
        (verdicts, state) = (session.currentVerdicts, session.state)
        updateProgress(session)
        current = firstOpen(session)
    }

    /// The step's heading, its scene if there is room, and the current card. With `isRepeated`, also the cards before it.
    ///
    /// - Parameter room: How many rows can be printed before unread output leaves the window.
    mutating func page(_ session: Session, on surface: Surface, room: Int, isRepeated: Bool = false) -> [String] {
        let page = page(of: session, surface)
        let first: Int = isRepeated ? 0 : firstNeeded
        let head = page.heading + cards[first..<current].flatMap { page.lines(of: $0, isCurrent: false) }
        isSceneDue = false
        isCardDue = true
        return head + dueLines(session, surface, room: room - head.count, followsReply: false)
    }

    /// What to show after an input: the scene if it has changed, the next card if there is a new one, or how to go on.
    mutating func lines(after effects: [Effect], in session: Session, on surface: Surface, room: Int) -> [String] {
        let oldKeys = keys(session, surface)
        if case .runTry? = session.journal.lines.last?.input { hasTried = true }
        verdicts = session.currentVerdicts(after: effects, from: state, known: verdicts)
        state = session.state
        // After any other shown command, a scene that does not fit is not worth a page of its own.
        let isNeeded = isWatched || current == cards.count || cards[current].commands.isEmpty
        isSceneDue =
            scene.update(session, on: surface, isWatched: isWatched)
            && (isNeeded || scene.lines.count + oldKeys.count <= room)
        advance(session)
        let lines = dueLines(session, surface, room: room, followsReply: true)
        guard lines.isEmpty, !session.hasEnded(step: session.stepNumber) else { return lines }
        return keys(session, surface) == oldKeys ? [] : keys(session, surface)
    }

    /// Whether a demo has more to show before it plays the inputs of a card.
    func isBefore(card: Int) -> Bool { isSceneDue || isCardDue || current < min(card, cards.count) }

    mutating func open(card: Int) { left = Set(cards.indices.prefix(card)) }

    /// The number of the current card's exercise.
    var exercise: Int? {
        if current < cards.count, case .exercise(let exercise) = cards[current].action { exercise.number } else { nil }
    }

    /// What a line means on the current card: Enter runs its command, and a number answers its question.
    func meaning(of line: TypedLine, in session: Session) -> TypedLine {
        if case .input(.runTry(let text)) = line, let settings = session.settings {
            return .input(settings.input(typed: text))
        }
        if line == .empty, !isSceneDue, !isCardDue { return inputForEnter(in: session).map(TypedLine.input) ?? line }
        guard current < cards.count, !isCardDue else { return line }
        guard case .input(.command(let command)) = line, case let text = command.trimmed else { return line }
        let isNumeric = text.first?.isNumber == true && text.allSatisfy { $0.isNumber || "., ".contains($0) }
        switch cards[current].action {
        case .question(let quiz) where isNumeric: return .input(.answer(quiz.number, text))
        case .controls:
            guard let settings = session.settings,
                isNumeric || settings.controls.contains(where: { text.hasPrefix($0.name + "=") })
            else { return line }
            return .input(settings.input(typed: text))
        default: return line
        }
    }

    /// The current card's next command or first try, or what ends the step; nil if Enter leaves the card.
    private func inputForEnter(in session: Session) -> Input? {
        if session.plan.mode == .demo { return nil }
        guard current < cards.count else {
            guard session.hasEnded(step: session.stepNumber) else { return session.step.isReading ? .next : .check }
            // There is no way back to a goal that is still open.
            return session.isFinished || verdicts.contains { $0.part == .goal && !$0.holds } ? nil : .next
        }
        guard !progress[current].hasFailed, session.predictionToMake == nil else { return nil }
        if case .controls = cards[current].action, !progress[current].isStarted, !hasTried {
            // If the try would restart an experiment that has just run, its defaults only repeat the result.
            return session.state.hasWaited(since: session.startState(of: .runTry(""))) ? nil : session.settings?.input
        }
        return cards[current].commands.first { !session.hasRun(line: $0.number) }.map { .runShown($0.number) }
    }

    /// Shows what is due, or else leaves the current card, for Enter on an empty line.
    mutating func turn(in session: Session, on surface: Surface, room: Int) -> [String] {
        if !isSceneDue, !isCardDue, current < cards.count {
            if isRequiredPrediction(current), session.plan.mode != .demo {
                return surface.sentence("This prediction cannot be skipped.")
            }
            left.insert(current)
            advance(session)
            if !isCardDue { return surface.sentence("This card is not done yet.") + keys(session, surface) }
        }
        let lines = dueLines(session, surface, room: room, followsReply: false)
        return lines.isEmpty ? keys(session, surface) : lines
    }

    private mutating func advance(_ session: Session) {
        updateProgress(session)
        let next = firstOpen(session)
        isCardDue = (isCardDue || next != current) && !session.hasEnded(step: session.stepNumber)
        current = next
    }

    /// The scene and the card that are due, as far as they fit. Unless they follow a reply, at least one is shown.
    private mutating func dueLines(_ session: Session, _ surface: Surface, room: Int, followsReply: Bool) -> [String] {
        let line = KeyLine(session: session, surface: surface)
        let card = isCardDue ? card(session, surface) : []
        let keys = keys(session, surface)
        let room = room - keys.count
        if isCardDue, !isSceneDue {
            _ = scene.update(session, on: surface, isWatched: isWatched)
            isSceneDue = !scene.isSeen && scene.lines.count + card.count <= room
        }
        var lines: [String] = []
        if isSceneDue {
            lines = scene.lines
            if !isCardDue, current < cards.count { lines += page(of: session, surface).tasks(of: cards[current]) }
            if followsReply, lines.count > room { return [""] + line.lines(["Enter to see the scene"]) + [""] }
            isSceneDue = false
            scene.isSeen = true
        }
        if isCardDue, followsReply || !lines.isEmpty, lines.count + card.count > room {
            return lines + [""] + line.lines(["Enter to continue"]) + [""]
        }
        defer { isCardDue = false }
        return lines.isEmpty && !isCardDue ? [] : lines + card + keys
    }

    /// Whether the current card, or the text that leads to it, says to watch.
    private var isWatched: Bool { cards.prefix(current + 1).last(where: \.hasProse)?.saysToWatch == true }

    private mutating func updateProgress(_ session: Session) {
        let earlier: [CardProgress] = progress
        progress = cards.map { CardProgress(of: $0, in: session.step, session: session, verdicts: verdicts) }
        guard session.plan.mode != .demo else { return }
        // Undo returns to a card.
        for (index, before) in earlier.enumerated() where before.isDone && !progress[index].isDone {
            left.remove(index)
        }
    }

    private func firstOpen(_ session: Session) -> Int {
        if session.hasEnded(step: session.stepNumber) { return cards.count }
        if session.plan.mode == .demo { return cards.indices.first { !left.contains($0) } ?? cards.count }
        let isOpen = { (index: Int) in !left.contains(index) && (!progress[index].isDone || isHeld(index)) }
        let isOwed = { (index: Int) in !progress[index].isDone && [.task, .question].contains(progress[index].kind) }
        let reachable = 0..<(cards.indices.first { isOwed($0) && isOpen($0) }.map { $0 + 1 } ?? cards.count)
        // A learner who types ahead is past the cards before that action.
        let reached: Int =
            reachable.last { progress[$0].isStarted || progress[$0].kind == .task && progress[$0].isDone } ?? 0
        // After Undo, or once a card is done, the texts that were read stay read.
        let isRead = { (index: Int) in progress[index].kind == .read && index < current }
        return reachable.dropFirst(reached).first { isOpen($0) && !isRead($0) } ?? cards.indices.first(where: isOwed)
            ?? cards.count
    }

    /// Whether a card that is done waits for Enter: after an error, and so that more settings or plans can be tried.
    private func isHeld(_ index: Int) -> Bool {
        guard index < cards.count, progress[index].isDone else { return false }
        if case .controls = cards[index].action { return progress[index].isStarted }
        return progress[index].hasFailed || progress[index].awaitsGoal
    }

    private func canSkip(in session: Session) -> Bool {
        var skipped = self
        skipped.left.insert(current)
        return skipped.firstOpen(session) != current
    }

    private func isRequiredPrediction(_ index: Int) -> Bool {
        if case .question(let quiz) = cards[index].action { quiz.locksShell } else { false }
    }

    /// In a resumed step, a card without a text of its own needs the one before it.
    private var firstNeeded: Int {
        current > 0 && current < cards.count && !cards[current].hasProse ? current - 1 : current
    }

    private func page(of session: Session, _ surface: Surface) -> CardPage {
        CardPage(session, verdicts: verdicts, surface: surface)
    }

    private func card(_ session: Session, _ surface: Surface) -> [String] {
        let page = page(of: session, surface)
        guard current < cards.count else { return page.ending }
        return page.rule(number: current + 1, of: cards.count) + page.lines(of: cards[current], isCurrent: true)
    }

    private func keys(_ session: Session, _ surface: Surface) -> [String] {
        let line = KeyLine(session: session, surface: surface)
        if session.plan.mode == .demo {
            let isTask = current < cards.count && progress[current].kind == .task && !session.typicalMistakes.isEmpty
            return [""] + line.lines(["Enter to continue"] + (isTask ? [":wrong for a typical mistake"] : [])) + [""]
        }
        guard current < cards.count else {
            var words = line.ending
            if inputForEnter(in: session) != nil { words[0] = "Enter or " + words[0] }
            return [""] + line.lines(words) + [""]
        }
        var words: [String] = []
        let commands: [ShownCommand] = cards[current].commands
        if let next = commands.first(where: { session.reply(toLine: $0.number)?.hasFailed ?? true }) {
            words.append(":\(next.number) to run \(commands.count == 1 ? "it" : "line \(next.number)")")
        }
        if case .controls = cards[current].action, inputForEnter(in: session) == nil {
            words.append(":try with other settings")
        }
        if exercise != nil { words += [":edit", ":code CODE"] }
        if progress[current].hasFailed { words.append(":undo") }
        if case .question(let quiz) = cards[current].action, case .options = quiz.response {
            words.append("Type a number to answer")
        }
        if inputForEnter(in: session) != nil {
            words = [words.first.map { "Enter or " + $0 } ?? "Enter to run this try"]
        } else if progress[current].kind == .read || isHeld(current) {
            words.append("Enter to continue")
        } else if !isRequiredPrediction(current), canSkip(in: session) {
            words.append("Enter to skip")
        }
        return [""] + line.lines(words + (progress[current].kind == .task ? line.ending : [])) + [""]
    }
}
