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
    private var current = 0
    private var progress: [CardProgress] = []
    private var verdicts: [Verdict]
    /// The state that `verdicts` belong to.
    private var state: SessionState

    init(_ session: Session) {
        cards = CardCutter(session.step, of: session.plan).cards
        (verdicts, state) = (session.currentVerdicts, session.state)
        updateProgress(session)
        current = firstOpen(session)
    }

    /// The step's heading and the current card. With `isRepeated`, also the cards before it.
    func page(_ session: Session, on surface: Surface, isRepeated: Bool = false) -> [String] {
        let page = page(of: session, surface)
        let first: Int = isRepeated ? 0 : firstNeeded
        let earlier: [String] = cards[first..<current].flatMap { page.lines(of: $0, isCurrent: false) }
        return page.heading + earlier + card(session, surface)
    }

    /// What to show after an input: the next card if there is a new one, or how to go on.
    mutating func lines(after effects: [Effect], in session: Session, on surface: Surface) -> [String] {
        let wasHeld: Bool = isHeld(current)
        verdicts = session.currentVerdicts(after: effects, from: state, known: verdicts)
        state = session.state
        updateProgress(session)
        let next: Int = firstOpen(session)
        guard next == current else {
            current = next
            return session.hasEnded(step: session.stepNumber) ? [] : card(session, surface)
        }
        return isHeld(current) && !wasHeld ? keys(session, surface) : []
    }

    /// What a line means on the current card: Enter runs its command, and a number answers its question.
    func meaning(of line: TypedLine, in session: Session) -> TypedLine {
        if case .input(.runTry(let text)) = line, let settings = session.settings {
            return .input(settings.input(typed: text))
        }
        guard current < cards.count else { return line }
        if line == .empty { return inputForEnter(in: session).map(TypedLine.input) ?? line }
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

    /// The scene after a wait or a try, if the current card or the text that leads to it says to watch.
    func scene(after input: Input, from before: Session, in session: Session, on surface: Surface) -> [String] {
        switch input {
        case .command, .runShown, .runTry: break
        default: return []
        }
        guard current < cards.count, cards[...current].last(where: \.hasProse)?.saysToWatch == true,
            session.journal.lines.last?.record.refused != true,
            session.state.hasWaited(since: before.startState(of: input)),
            let lines = try? ScenePage(session: session, surface: surface).lines("").get()
        else { return [] }
        return [""] + lines
    }

    /// The current card's next command or first try; nil if Enter leaves the card.
    private func inputForEnter(in session: Session) -> Input? {
        guard !progress[current].hasFailed, session.predictionToMake == nil else { return nil }
        if case .controls = cards[current].action, !progress[current].isStarted { return session.settings?.input }
        return cards[current].commands.first { !session.hasRun(line: $0.number) }.map { .runShown($0.number) }
    }

    /// Leaves the current card, for Enter on an empty line.
    mutating func turn(in session: Session, on surface: Surface) -> [String] {
        guard current < cards.count else { return [] }
        if isRequiredPrediction(current) { return surface.sentence("This prediction cannot be skipped.") }
        left.insert(current)
        return lines(after: [], in: session, on: surface)
    }

    private mutating func updateProgress(_ session: Session) {
        let earlier: [CardProgress] = progress
        progress = cards.map { CardProgress(of: $0, in: session.step, session: session, verdicts: verdicts) }
        // Undo returns to a card.
        for (index, before) in earlier.enumerated() where before.isDone && !progress[index].isDone {
            left.remove(index)
        }
    }

    private func firstOpen(_ session: Session) -> Int {
        if session.hasEnded(step: session.stepNumber) { return cards.count }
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
        guard current < cards.count else { return page.ending + keys(session, surface) }
        return page.rule(number: current + 1, of: cards.count) + page.lines(of: cards[current], isCurrent: true)
            + keys(session, surface)
    }

    private func keys(_ session: Session, _ surface: Surface) -> [String] {
        let line = KeyLine(session: session, surface: surface)
        guard current < cards.count else { return [""] + line.lines(line.ending) + [""] }
        var words: [String] = []
        let commands: [ShownCommand] = cards[current].commands
        if let next = commands.first(where: { session.reply(toLine: $0.number)?.hasFailed ?? true }) {
            words.append(":\(next.number) to run \(commands.count == 1 ? "it" : "line \(next.number)")")
        }
        if progress[current].hasFailed { words.append(":undo") }
        if case .question(let quiz) = cards[current].action, case .options = quiz.response {
            words.append("Type a number to answer")
        }
        if inputForEnter(in: session) != nil {
            words = [words.first.map { "Enter or " + $0 } ?? "Enter to run this try"]
        } else if progress[current].kind == .read || isHeld(current) {
            words.append("Enter to continue")
        } else if !isRequiredPrediction(current), current + 1 < cards.count || progress[current].kind != .task {
            words.append("Enter to skip")
        }
        return [""] + line.lines(words + (progress[current].kind == .task ? line.ending : [])) + [""]
    }
}
