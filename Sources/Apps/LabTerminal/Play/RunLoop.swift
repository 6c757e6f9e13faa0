import LabDrivers
import LabEngine
import LabFormat
import LabLibrary
import LabScenes
import LabShell
import LabViews
import SimKernel
import Storage
import SystemIO
import Wording

/// The loop of a session at a terminal or in a script: reads a line, handles it, shows its effects.
struct RunLoop: InputLoop {
    /// Opens another case of a puzzle, with the lines to show before it.
    typealias CaseOpener = (_ current: Session) throws -> (session: PersistedSession, notice: [String])

    let persisted: SharedSession
    let library: LabSearchPath
    let display: any Display
    let reader: InputReader
    /// Returns the current surface, since the window may be resized.
    let surface: () -> Surface
    /// A script's lines are shown with their output, and its failures decide the result.
    let isScript: Bool
    /// Whether a progress line may be drawn on the terminal.
    let showsProgress: Bool

    let candidates: CompletionSource

    /// Shown before the first page.
    let notice: [String]

    var driverPort: DriverPort?
    var showsCards = false
    var window = WindowRows()

    /// Nil unless this is a counted attempt at a puzzle.
    var openAnotherCase: CaseOpener?

    private var limits: InputLimits
    private var held: Set<String>
    private var cards: CardPager?
    private var demo: Demo?
    /// What a failed editor has saved, by the number of its exercise in this step.
    private var drafts: [Int: String] = [:]
    var outcome = ScriptOutcome()

    init(
        _ persisted: PersistedSession, library: LabSearchPath, display: any Display, reader: InputReader,
        surface: @escaping () -> Surface,
        isScript: Bool,
        showsProgress: Bool, candidates: CompletionSource, notice: [String] = []
    ) {
        self.persisted = SharedSession(persisted)
        limits = persisted.limits
        self.library = library
        self.display = display
        self.reader = reader
        self.surface = surface
        self.isScript = isScript
        self.showsProgress = showsProgress
        self.candidates = candidates
        self.notice = notice
        held = CompletedParts.titles(in: persisted.session)
    }

    var prompt: String { Prompt.text(persisted.session) }
    var exits: ExitRequests { persisted.session.state.shell.exits }

    func echo(_ line: String) throws { try display.echo(line, prompt: prompt) }

    /// Runs until the learner leaves or the script ends.
    mutating func run() throws -> PlayResult {
        try display.welcome(persisted.session)
        if !notice.isEmpty { try display.showLines(notice, word: "notice") }
        try showStep()
        try openDriverPort()
        defer { driverPort?.close() }
        while true {
            let prompt = Prompt.text(persisted.session)
            candidates.session = persisted.session
            let input: CompleteInput = try next(from: reader, prompt: prompt)
            try Self.showExternalCommands(of: persisted, on: display)
            switch input {
            case .interrupted: continue
            case .end: return try finish(atEnd: true)
            case .text(let line, let isAsTyped):
                StopRequest.process.reset()
                let prompt = isScript ? Prompt.text(persisted.session, for: line) : prompt
                if showsCards { window.begin(with: prompt + line, on: surface()) }
                if isScript, !line.allSatisfy(\.isWhitespace) { try display.echo(line, prompt: prompt) }
                guard try handle(line, promptWidth: isAsTyped ? TextWidth.of(prompt) : nil) else {
                    return try finish(atEnd: false)
                }
            }
        }
    }

    private mutating func showStep() throws {
        guard showsCards else { return try display.page(persisted.session, held: held) }
        cards = CardPager(persisted.session)
        try showCards { $0.page($1, on: $2, room: $3) }
    }

    /// Prints what the pager returns for the session, the surface and the free rows.
    private mutating func showCards(_ body: (inout CardPager, Session, Surface, Int) -> [String]) throws {
        guard var pager = cards else { return }
        let lines = body(&pager, persisted.session, surface(), window.free)
        cards = pager
        try display.showLines(lines, word: "card")
    }

    private func openDriverPort() throws {
        guard let driverPort else { return }
        let (persisted, display) = (persisted, display)
        driverPort.start { persisted.handle($0) }
        reader.allow(
            AsyncOutput(
                isDue: { persisted.isReportDue },
                show: {
                    try Self.showExternalCommands(of: persisted, on: display)
                    return Prompt.text(persisted.session)
                }))
        try showDriverPort()
    }

    private func showDriverPort() throws {
        guard let driverPort else { return }
        try display.showLines(["Your programs can connect to \(driverPort.connectionString)"], word: "driverPort")
    }

    private static func showExternalCommands(of persisted: SharedSession, on display: any Display) throws {
        guard let effects = persisted.takeReport() else { return }
        try display.echo(Input.external([]).line(), prompt: "")
        try display.show(effects, in: persisted.session, promptWidth: nil)
    }

    func next(from reader: InputReader, prompt: String) throws -> CompleteInput {
        let variables = persisted.session.state.shell.variableNames
        return try reader.next(
            prompt: prompt, isVariable: variables.contains, editsFile: persisted.session.step.editedFile != nil)
    }

    private func finish(atEnd: Bool) throws -> PlayResult {
        if atEnd && !isScript { try display.showLines([""], word: "end") }
        try display.showEnd(persisted.session)
        return isScript ? outcome.result : .success
    }

    mutating func handle(_ line: String, promptWidth: Int?, depth: Int = 0) throws -> Bool {
        let session = persisted.session
        var typed = TypedLine(
            line, quizzes: session.step.quizzes.count, openQuiz: session.openQuiz, openExercise: openExercise,
            hasOpenProgram: session.state.shell.hasOpenProgram)
        if depth == 0, let cards { typed = cards.meaning(of: typed, in: session) }
        switch typed {
        case .empty where session.plan.mode == .demo: return try continueDemo()
        case .view("wrong", let choice) where session.plan.mode == .demo: try playMistake(choice)
        case .empty: try showCards { $0.turn(in: $1, on: $2, room: $3) }
        case _ where !session.hasLab && typed.needsLab:
            try refuse("This command is only available in a lab. Type :help for a list.")
        case .problem(let message): try refuse(message)
        case .view("quit", _): return false
        case .view("clear", _): if showsProgress { try Console.write("\u{1B}[H\u{1B}[2J") }
        case .view("give-up", _): try refuse(limits.givingUpQuestion(in: session))
        case .view("text", "") where showsCards: try showCards { $0.page($1, on: $2, room: $3, isRepeated: true) }
        case .view("text", ""): try display.page(session, held: held)
        case .view("edit", let number): try edit(exercise: number.isEmpty ? openExercise : Int(number))
        case .view("another", _): try continueWithAnotherCase()
        case .view("wrong", let title): try play(wrongAnswer: title)
        case .view(let word, let argument): try showView(word, argument)
        case .input(.command(let text)): return try handle(command: text, promptWidth: promptWidth, depth: depth)
        case .input(.exercise(let number, let code)): try perform(.exercise(number, code), promptWidth: nil)
        case .input(.next) where !isScript && depth == 0 && !(display is JSONDisplay):
            if try offerRemainingCommands() { try perform(.next, promptWidth: nil) }
        case .input(let input):
            for input in session.inputs(for: input) { try perform(input, promptWidth: promptWidth) }
        }
        return true
    }

    /// Asks whether to run what a reading step would skip. Returns false if the learner should stay in the step.
    private mutating func offerRemainingCommands() throws -> Bool {
        let remaining = persisted.session.remainingCommands
        guard !remaining.isEmpty else { return true }
        let count = counted(remaining.count, "command has", plural: "commands have")
        try display.showLines(surface().sentence("\(count) not run, and the next step may fail."), word: "notice")
        guard case .text(let answer, _) = try next(from: reader, prompt: "Run the remaining commands first? [Y/n] ")
        else { return false }
        let word = answer.trimmed.lowercased()
        guard ["", "y", "yes"].contains(word) else { return ["n", "no"].contains(word) }
        for number in remaining {
            try perform(.runShown(number), promptWidth: nil)
            guard persisted.session.reply(toLine: number)?.hasFailed == false else { return false }
        }
        return true
    }

    private mutating func continueWithAnotherCase() throws {
        guard let openAnotherCase else { return try refuse(InputLimits.noOtherCase) }
        let opened: (session: PersistedSession, notice: [String])
        do { opened = try openAnotherCase(persisted.session) } catch {
            return try refuse((error as? any UserError)?.message ?? "\(error)")
        }
        persisted.replace(with: opened.session)
        limits = opened.session.limits
        held = CompletedParts.titles(in: opened.session.session)
        drafts = [:]
        driverPort?.refresh()
        try display.showLines(opened.notice, word: "notice")
        try showStep()
    }

    private var openExercise: Int { cards?.exercise ?? persisted.session.openExercise }

    private mutating func edit(exercise number: Int?) throws {
        let session = persisted.session
        guard let exercise = session.step.exercises.first(where: { $0.number == number }) else {
            return try refuse(
                session.step.exercises.isEmpty
                    ? "This step has no exercises." : "Usage: :edit [N], where N is the number of an exercise.")
        }
        guard !isScript else { return try refuse(":edit needs a terminal. In a script, use :code CODE.") }
        let last = session.code(of: exercise, inStep: session.stepNumber)
        let code: String
        let failure: String?
        do { (code, failure) = try ExternalEditor.edit(drafts[exercise.number] ?? last, file: exercise.file) } catch {
            return try refuse(error.message)
        }
        // Ctrl-C in the editor also reaches this process.
        StopRequest.process.reset()
        if let failure {
            drafts[exercise.number] = code
            return try refuse(
                failure + (code == last ? "" : " Type :edit \(exercise.number) to continue with what it saved."))
        }
        try perform(.exercise(exercise.number, code), promptWidth: nil)
        guard code == last else { return }
        let notice = "The code is unchanged. If your editor is still open, make it wait, as in VISUAL=\"code --wait\"."
        try display.showLines(surface().sentence(notice), word: "notice")
    }

    /// Plays a wrong answer of the step as if it were typed, and checks it.
    private mutating func play(wrongAnswer title: String) throws {
        switch WrongAnswer.moves(title, in: persisted.session) {
        case .failure(let problem): try refuse(problem.message)
        case .success(let moves):
            for move in moves {
                if let input = persisted.session.input(for: move) { try echoed(input) }
            }
            try echoed(.check)
        }
    }

    private mutating func currentDemo() -> Demo? {
        if demo?.isScript(of: persisted.session) != true { demo = Demo(persisted.session) }
        if StopRequest.process.isRequested { demo = nil }
        return demo
    }

    /// Shows the next card, or plays what the current one asks for. Returns false at the end of the lab.
    private mutating func continueDemo() throws -> Bool {
        guard let action = currentDemo()?.next(in: persisted.session) else { return !persisted.session.isFinished }
        if cards?.isBefore(card: action.card) == true {
            try showCards { $0.turn(in: $1, on: $2, room: $3) }
        } else {
            try play(action)
        }
        return true
    }

    private mutating func playMistake(_ choice: String) throws {
        let all = Array(zip(1..., persisted.session.typicalMistakes))
        guard let mistake = all.first(where: { ["\($0)", $1.title, "\"\($1.title)\""].contains(choice) })?.1 else {
            let lines = all.map {
                TerminalText.cleanLine(":wrong \($0)  \(persisted.session.plan.values.plain($1.title))")
            }
            return try display.showLines(all.isEmpty ? ["This step has no wrong answers."] : lines, word: "wrong")
        }
        guard let action = currentDemo()?.play(mistake) else { return }
        cards?.open(card: action.card)
        try play(action)
    }

    private mutating func play(_ action: Demo.Action) throws {
        if let notice = action.notice { try display.showLines([TerminalText.cleanLine(notice)], word: "notice") }
        if let start = action.start {
            persisted.rewind(to: start)
            for input in action.kept { _ = try persisted.handle(input, showsProgress: showsProgress) }
            try showCards { $0.lines(after: [.undone(inputs: [])], in: $1, on: $2, room: $3) }
        }
        for input in action.inputs {
            if case .runShown = input { try perform(input, promptWidth: nil) } else { try echoed(input) }
        }
    }

    private mutating func echoed(_ input: Input) throws {
        try echo(input.line(isOnlyQuestion: persisted.session.step.quizzes.count == 1))
        try perform(input, promptWidth: TextWidth.of(prompt))
    }

    mutating func perform(command: String, promptWidth: Int?) throws {
        try perform(.command(command), promptWidth: promptWidth)
    }

    private mutating func perform(_ input: Input, promptWidth: Int?) throws {
        let before = persisted.session
        let step = before.stepNumber
        let waiting = before.waitingQuizzes(inStep: step)
        let effects = try persisted.handle(input, showsProgress: showsProgress)
        driverPort?.refresh()
        outcome.note(effects, step: step)
        try display.show(effects, in: persisted.session, promptWidth: promptWidth)
        if case .exercise(let number, _) = input { drafts[number] = nil }
        if !isScript, !before.hasUngradedQuery, persisted.session.hasUngradedQuery {
            let notice = "The shell does not grade exercises. Run your answer with :code or :edit."
            try display.showLines(surface().sentence(notice), word: "notice")
        }
        if limits.allowsModelAnswers,
            let model = WrittenText.model(after: input, effects, in: persisted.session, on: surface())
        {
            try display.showLines(model, word: "model")
        }
        if !isScript, effects.contains(.gaveUp(step: step)),
            let debrief = persisted.session.debrief(ofStep: step, allowsSolutions: limits.allowsSolutions)
        {
            let text = DebriefText(prose: ProseView(persisted.session, surface: surface()))
            try display.showLines(text.lines(debrief), word: "solution")
        }
        if case .runShown = input {
            let command = effects.lazy.compactMap { if case .echo(let text) = $0 { text } else { nil } }.first
            reader.addToHistory(command ?? input.line())
        }
        for case .verdicts(let verdicts) in effects {
            held = CompletedParts.titles(of: verdicts)
            if !isScript, input == .check, limits.allowsCheckRuns, persisted.session.shownRun(in: verdicts) != nil {
                try display.showLines(["Type :scene check to see what the check saw."], word: "notice")
            }
        }
        if persisted.session.stepNumber != step {
            held = []
            drafts = [:]
            try display.showLines([""], word: "blank")
            try showStep()
            try showDriverPort()
        } else {
            let session = persisted.session
            let surface = self.surface()
            let card = cards?.current
            try showCards { $0.lines(after: effects, in: $1, on: $2, room: $3) }
            let opened = Set(waiting).subtracting(session.waitingQuizzes(inStep: step))
            for quiz in session.step.quizzes where opened.contains(quiz.number) && cards?.current == card {
                let page = StepPage(session, surface: surface, held: held, verdicts: [])
                try display.showLines(page.section(.quiz(quiz)), word: "question")
            }
        }
    }

    private mutating func showView(_ word: String, _ argument: String) throws {
        var view = SessionView(session: persisted.session, library: library, surface: surface())
        view.limits = limits
        view.allowsSolutions = limits.allowsSolutions && !isScript
        switch view.lines(word, argument) {
        case .success(let lines): try display.showLines(lines, word: word)
        case .failure(let problem): try refuse(problem.message)
        }
    }
}

/// `:wrong "title"`: an author plays a wrong answer of the lab.
enum WrongAnswer {
    /// The moves of the wrong answer. Graded work refuses this, because a wrong answer reveals much of the right one.
    static func moves(_ argument: String, in session: Session) -> Result<[Move], PlainError> {
        guard session.identity.isPractice else {
            return .failure(
                PlainError(
                    ":wrong is only available in practice. Start with: "
                        + RunCall(lab: session.plan.lab.id, step: session.stepNumber).text))
        }
        let title = argument.trimmingPrefix("\"").split(separator: "\"").first.map(String.init) ?? ""
        if let moves = session.moves(ofWrongAnswer: title) { return .success(moves) }
        guard !session.wrongAnswers.isEmpty else { return .failure(PlainError("This step has no wrong answers.")) }
        let known = session.wrongAnswers.map { "\"\($0)\"" }.joined(separator: ", ")
        return .failure(
            PlainError((title.isEmpty ? "" : "There is no wrong answer \"\(title)\". ") + "This step has: \(known).")
        )
    }
}

extension PersistedSession {
    /// Handles an input, with a progress line if that takes long.
    mutating func handle(_ input: Input, showsProgress: Bool) throws -> [Effect] {
        try ProgressLine.during("working", isShown: showsProgress) { try handle(input) }
    }
}
