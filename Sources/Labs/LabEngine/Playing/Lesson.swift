package import LabFormat

/// Plays a step as a learner would: its parts in order, and as much of the solution as each task needs.
package struct Lesson: Sendable {
    package struct Entry: Sendable {
        package let input: Input
        /// Whether it belongs to the input before it, so that a demo does not stop in between.
        package let isJoined: Bool
        /// Whether it is work that the step leaves to the learner.
        package let isSolution: Bool
    }

    package private(set) var session: Session
    package private(set) var entries: [Entry] = []
    /// Empty if the step's own commands solve it.
    private let solution: [RouteCommand]
    private var remaining: ArraySlice<RouteCommand>
    /// The shown commands that have run, and that the solution need not repeat.
    private var shown: [CommandSpelling] = []
    /// The inputs with which the controls and the editor that have been reached solve the step.
    private var tools: [Input] = []
    /// The number of the last optional prediction that a condition settles.
    private var prediction: Int?

    private var step: StepPlan { session.step }

    /// - Parameter session: It must have just entered its step.
    package init(_ session: Session) {
        self.session = session
        solution =
            session.step.solutions.first.map { $0.isOwn ? [] : RoutePlayer(entry: session).commands(of: $0) } ?? []
        remaining = solution[...]
        self.session.fillsExplanations = false
    }

    /// Does what a part asks for, and returns the effects of its commands if it is a `shell` block.
    @discardableResult
    package mutating func play(_ node: PlannedNode) -> [[Effect]] {
        if case .exercise(let exercise) = node, session.plan.mode == .demo { runStarter(of: exercise) }
        switch node {
        case .shell(let shell):
            shown += shell.solution.map(CommandSpelling.init)
            guard session.plan.mode == .demo else { return shell.solution.map { take(.command($0)) } }
            return shell.commands.map { take(.runShown($0.number)) }
        // An optional prediction is answered by its experiment.
        case .quiz(let quiz) where !quiz.isOptional: take([.answer(quiz)], isSolution: false)
        case .quiz(let quiz) where quiz.experiment.when != nil: prediction = quiz.number
        case .controls(let block):
            take(TrySettings(defaultsOf: block).input)
            if session.plan.mode == .demo {
                for words in block.suggested { take(.runTry(words.joined(separator: " "))) }
                tryPrediction(with: block)
            }
            tools.append(TrySettings(solutionOf: block).input)
        case .form(let form): use(form)
        case .exercise(let exercise) where !exercise.isQuery:
            tools += step.solutions.prefix(1).map { .exercise(exercise.number, exercise.code(of: $0) ?? $0.text) }
        default: take(node.moves, isSolution: true)
        }
        return []
    }

    /// Adds a command to the last entry, if it only reads and does not fail.
    package mutating func read(with command: String) {
        let before = self
        let hasFailed = take(.command(command), isJoined: true).contains { $0.failureText != nil }
        if hasFailed || session.state.hasSomethingToUndo(since: before.session.state) { self = before }
    }

    /// Solves the checks with these ids. If the solution cannot follow what has run, the step restarts first.
    package mutating func solve(_ tasks: [String]) {
        let own = step.checks.indices.filter { tasks.contains("check-\($0 + 1)") && !step.checks[$0].isConstraint }
        let last = step.checks.lastIndex { !$0.holdsFromStart }
        guard !own.isEmpty else {
            if last == nil, tasks.contains("goal-1") { _ = followSolution(until: [], isLast: true) }
            return
        }
        let isLast = own.last == last
        let checks = step.checks.enumerated().filter { isLast || own.contains($0) || $1.kind == .keep }.map(\.element)
        guard !holds(checks) else { return }
        let before = self
        for input in tools {
            take(input, isSolution: true)
            if holds(checks) { return }
            self = before
        }
        if solution.isEmpty || followSolution(until: checks, isLast: isLast) { return }
        self = before
        restart()
        _ = followSolution(until: checks, isLast: isLast)
    }

    /// Plays the whole solution from the step's beginning if it is still needed. Returns whether a check would pass.
    package mutating func finish() -> Bool {
        if step.isReading || session.isDoneUnchecked { return true }
        restart()
        take(session.demonstration, isSolution: true)
        return session.isDoneUnchecked
    }

    /// Returns whether the checks hold, and no command has failed unexpectedly.
    private mutating func followSolution(until checks: [CheckPlan], isLast: Bool) -> Bool {
        skipShownCommands()
        var isSolved = false
        var hasFailed = false
        while let command = remaining.first {
            // After the last task, the rest may still meet a goal. A later card plays its own commands.
            let isShownLater = step.commands.contains {
                !session.hasRun(line: $0.number) && CommandSpelling(command.text).matches($0)
            }
            if isSolved, !isLast || isShownLater { break }
            remaining.removeFirst()
            let effects = take(.command(command.text), isJoined: isSolved, isSolution: true)
            hasFailed = hasFailed || !effects.compactMap(\.failureText).allSatisfy(command.mayFail)
            isSolved = holds(checks)
        }
        return isSolved && !hasFailed
    }

    /// Skips starter code that is incomplete, or already the answer.
    private mutating func runStarter(of exercise: ExercisePlan) {
        let starter = session.starter(of: exercise)
        guard CommandSpelling(starter) != CommandSpelling("") else { return }
        let before = self
        let result = take(.exercise(exercise.number, starter)).last?.exerciseResult
        if result?.hasError != false || result?.isCorrect == true { self = before }
    }

    /// Looks for the settings that an open prediction asks about, among those next to the solution.
    private mutating func tryPrediction(with block: ControlsBlock) {
        guard let prediction, !session.isAnswered(quiz: prediction) else { return }
        let grid = ControlGrid(block)
        let others = block.controls.indices.flatMap { grid.variations(of: grid.solution, along: $0) }
        let before = self
        for point in [grid.solution] + others.filter({ $0 != grid.solution }) {
            take(grid.settings(at: point).input, isSolution: point == grid.solution)
            if session.isAnswered(quiz: prediction) { return }
            self = before
        }
    }

    /// Plays the solution up to the command that the form composes, or else sends the form by itself.
    private mutating func use(_ form: FormPlan) {
        let before = self
        skipShownCommands()
        while form.lastUse(in: session) == nil, let command = remaining.popFirst() {
            take(.command(command.text), isSolution: true)
        }
        guard form.lastUse(in: session) == nil else { return }
        self = before
        let command = form.command(TrySettings(solutionOf: form.block))
        shown += ((try? CommandSplit.commands(command)) ?? []).map(CommandSpelling.init)
        take(.command(command))
    }

    private mutating func skipShownCommands() {
        while let index = remaining.first.flatMap({ shown.firstIndex(of: CommandSpelling($0.text)) }) {
            shown.remove(at: index)
            remaining.removeFirst()
        }
    }

    private mutating func restart() {
        if session.canRestart { take(.restart, isSolution: true) }
        remaining = solution[...]
        shown = []
    }

    private func holds(_ checks: [CheckPlan]) -> Bool {
        session.scenarioWarning == nil && checks.allSatisfy { session.verdict($0, explains: false).holds }
    }

    private mutating func take(_ moves: [Move], isSolution: Bool) {
        let count = entries.count
        for move in moves {
            if case .answer(let quiz) = move, session.answers[quiz.number - 1] != .open { continue }
            guard let input = session.input(for: move) else { continue }
            take(input, isJoined: entries.count > count, isSolution: isSolution)
        }
    }

    @discardableResult
    private mutating func take(_ input: Input, isJoined: Bool = false, isSolution: Bool = false) -> [Effect] {
        entries.append(Entry(input: input, isJoined: isJoined, isSolution: isSolution))
        return session.handle(input)
    }
}

extension TrySettings {
    package init(solutionOf block: ControlsBlock) {
        self.init(defaultsOf: block)
        chosen = block.controls.map(\.solution)
    }
}
