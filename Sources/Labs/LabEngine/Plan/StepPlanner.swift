import LabFormat
import LabShell
import ShellSyntax
import Signatures

/// Plans a step: visits its nodes in file order and numbers blanks, commands and questions.
struct StepPlanner {
    let lab: String
    let step: Step
    /// The lab's default scene.
    let scene: String?
    let number: Int
    let mode: Mode
    let words: Substitution
    let optionSeed: UInt64?
    private let dashboard: Dashboard?
    private let files: [FileBlock]
    private let connection: String?
    private let builtInConstraints: [BuiltInConstraint]
    /// A check that uses one of these names does not show its values.
    private let secrets: Set<String>
    /// The step in each of the lab's cases. What a learner sees is derived from all of them, so it does not reveal one.
    private let variants: [Step]

    private var commands = 0
    private var blanks = 0
    private var quizzes = 0
    private var fills = 0
    private var forms: [ControlsBlock] = []
    /// The step's written questions that have not been planned yet.
    private var written: [WrittenQuestion]

    private static let texts: SourceCache<String> = SourceCache()
    private static let scripts: SourceCache<Result<CheckScript, SyntaxDiagnostic>> = SourceCache()
    private static let commandLists: SourceCache<[String]> = SourceCache()

    init(lab: Lab, step: Step, number: Int, mode: Mode, words: Substitution, optionSeed: UInt64?) {
        self.lab = lab.id
        scene = lab.scene?.name
        dashboard = lab.dashboard(of: step)
        files = lab.files(of: step)
        connection = step.connection ?? lab.connection
        builtInConstraints = lab.builtInConstraints(of: step)
        secrets = lab.secretNames.union(lab.namesOfCases)
        let whole: Step = lab.steps.first { $0.line == step.line } ?? step
        variants = lab.hidesCases ? lab.cases.map { whole.narrowed(to: $0.id) } : [step]
        self.step = step
        self.number = number
        self.mode = mode
        self.words = words
        self.optionSeed = optionSeed
        written =
            step.writtenBlocks.isEmpty ? [] : lab.writtenQuestions.filter { step.writtenBlocks.contains($0.block) }
    }

    mutating func plan() throws(SessionError) -> StepPlan {
        var nodes: [PlannedNode] = []
        nodes.reserveCapacity(step.nodes.count)
        for node in step.nodes {
            if case .view(let block) = node, dashboard?.blocks.contains(block) == true { continue }
            if !mode.isGuided, node.isGuide { continue }
            nodes.append(try planned(node))
        }
        let solutions = try solutions()
        let references: [String] = variants.flatMap(\.referenceSolutions).map { words.shell($0.source) }
        let shownWords = shownWords(of: solutions.first)
        return StepPlan(
            id: step.id, title: step.title, heading: step.heading, number: number, minutes: step.minutes,
            points: step.points,
            enhancement: step.enhancement?.name, line: step.line, scene: step.scene?.name ?? scene,
            parts: step.parts.map { words.text($0.name) }, showsGoal: step.showsGoal, playsIncident: step.playsIncident,
            wait: step.wait, revealed: step.revealed.map { words.text($0.name) }, code: code,
            hiddenMethods: HiddenMethods.find(in: references, shownIn: nodes, listed: shownWords),
            allowed: entries(step.allowed), fixed: entries(step.fixed),
            builtInConstraints: builtInConstraints,
            setup: SetupAction.plan(step.setup, step.data, words: words),
            given: step.given.map { SetupBlock($0, words: words) },
            words: shownWords, nodes: nodes, hints: step.hints.map(\.markdown),
            passed: step.passed?.markdown, alert: step.alert, caption: step.caption, dashboard: dashboard, files: files,
            solutions: solutions, wrongs: try wrongs())
    }

    private mutating func form(_ block: ControlsBlock) -> FormPlan {
        defer { forms.append(block) }
        return FormPlan(block: block, values: words, earlier: forms)
    }

    private func entries(_ texts: [LabReference]) -> [ScenarioEntry] {
        texts.compactMap { ScenarioEntry(words.shell($0.name)) }
    }

    private var code: String {
        var sources: [String] = (variants.flatMap(\.setup) + step.given + step.shells).map(\.fragment.filled)
        sources += variants.flatMap(\.solutions).map(\.source.text)
        sources += step.checks.map(\.source.text)
        sources += step.goals.map(\.value.text)
        return Self.texts.value(for: sources.map(words.shell).joined(separator: "\n")) { $0 }
    }

    /// The methods that `help: words` lists. Empty in challenge and expert mode, where the learner must find them.
    private func shownWords(of solution: Route?) -> [MethodHelp] {
        guard step.help == .words, mode.isGuided else { return [] }
        let answers = step.exercises.compactMap(\.answers.first).map { words.shell($0.fragment.filled) }
        return MethodHelp.words(in: ([solution?.text ?? ""] + answers).joined(separator: "\n"))
    }

    private mutating func planned(_ node: LabNode) throws(SessionError) -> PlannedNode {
        switch node {
        case .prose(let prose): .prose(words.pinned(prose, secrets: secrets))
        case .code(let block): .code(words.filled(block, secrets: secrets))
        case .controls(let block): block.isForm ? .form(form(block)) : .controls(block)
        case .exercise(let block):
            .exercise(ExercisePlan(block, number: step.exercises.count { $0.line <= block.line }, words: words))
        case .pin(let title, let text): .pin(title: words.text(title), words.pinned(text, secrets: secrets))
        case .view(let block): .picture(block)
        case .shell(let block): .shell(try shell(block))
        case .given(let block): .given(words.shell(block.fragment.filled), summary: block.summary.map(words.text))
        case .fill(let block): .fill(fill(block))
        case .quiz(let block): .quiz(quiz(block))
        case .written: .written(written.removeFirst())
        case .check(let block): .check(try check(block))
        case .goal(let block):
            .goal(
                GoalPlan(
                    title: words.text(block.title), points: block.points, value: words.shell(block.value.text),
                    better: block.better, par: block.par, unit: block.unit))
        }
    }

    /// In expert mode the commands are not shown, and so have no blanks and no numbers.
    private mutating func shell(_ block: ShellBlock) throws(SessionError) -> ShellPlan {
        let complete = words.shell(block.fragment.filled)
        let solution = try parsed(block.line) { () throws(SyntaxDiagnostic) in
            try Self.commandLists.value(for: complete, derive: CommandSplit.commands)
        }
        let output = block.output.map { ExpectedOutput(text: words.text($0.text), line: block.line) }
        guard mode != .expert else {
            return ShellPlan(commands: [], blanks: [], solution: solution, expectedOutput: output)
        }
        var open: [OpenBlank] = []
        let pieces = block.fragment.pieces.map { piece -> ShownCommand.Piece in
            switch piece {
            case .literal(let text): return .text(words.shell(text))
            case .blank(let blank):
                guard mode.openBlanks.contains(blank.level) else { return .text(words.shell(blank.answer)) }
                open.append(self.open(blank, at: .command))
                return .blank(blanks)
            }
        }
        let answers = Dictionary(uniqueKeysWithValues: open.map { ($0.number, $0.answer) })
        let first = commands + 1
        let shown = try parsed(block.line) { () throws(SyntaxDiagnostic) in
            try ShownCommand.commands(of: pieces, answers: answers, firstNumber: first)
        }
        commands += shown.count
        return ShellPlan(commands: shown, blanks: open, solution: solution, expectedOutput: output)
    }

    private func check(_ block: CheckBlock) throws(SessionError) -> CheckPlan {
        // It shares the first line, so that the lines of the check keep their numbers.
        let start = connection.map { "void (db = connect(\"\($0)\")); " } ?? ""
        let source = words.shell(start + block.source.text)
        var check = CheckPlan(
            kind: block.kind, title: words.text(block.title), points: block.points,
            script: try parsed(block.line) { () throws(SyntaxDiagnostic) in
                try Self.scripts.value(for: source, derive: CheckScript.parse).get()
            },
            line: block.line)
        check.isSecret = secrets.contains(where: block.source.text.hasName) || variants.count > 1 && source.readsCause
        check.shows = block.shows
        check.isConstraint = block.isConstraint
        if let quantity = block.quantity {
            check.quantity = try parsed(quantity.line) { () throws(SyntaxDiagnostic) in
                try QuantityPlan(quantity, of: check.script, words: words)
            }
        }
        return check
    }

    private mutating func quiz(_ block: QuizBlock) -> QuizPlan {
        quizzes += 1
        let response: QuizPlan.Response =
            switch block.response {
            case .options(let options):
                .options(
                    ordered(options).map { option in
                        QuizOption(text: words.text(option.text), right: option.right, why: option.why)
                    })
            case .expression(let source, let within): .expression(words.shell(source.text), within: within)
            case .text(let spellings): .text(spellings.map(words.text))
            }
        let text = QuestionText(block.ask)
        let experiment = QuizPlan.Experiment(
            when: block.experiment.when.map { words.shell($0.text) }, after: block.experiment.after.map(words.shell),
            result: block.experiment.result, explanation: block.experiment.explanation)
        return QuizPlan(
            number: quizzes, ask: words.text(text.title), text: text, points: block.points, predict: block.predict,
            response: response, unit: block.unit.map(words.text), feedback: block.feedback, experiment: experiment,
            waits: block.waits)
    }

    private func ordered(_ options: [QuizBlock.Option]) -> [QuizBlock.Option] {
        guard let optionSeed else { return options }
        return OptionDraw.order(options, seed: optionSeed, step: number, quiz: quizzes, isRotated: mode == .demo)
    }

    /// In demo mode all of a file's blanks are open and filled during play, so that their values can come from the
    /// sandbox.
    private mutating func fill(_ block: FillBlock) -> FillPlan {
        var open: [OpenBlank] = []
        let pieces = block.fragment.pieces.map { piece -> FillPlan.Piece in
            switch piece {
            case .literal(let text): return .text(words.file(text))
            case .blank(let blank):
                guard mode == .demo || mode.openBlanks.contains(blank.level) else {
                    return blank.kind == .expression
                        ? .value(words.shell(blank.answer)) : .text(words.file(blank.answer))
                }
                open.append(self.open(blank, at: .fill(fills)))
                return .blank(blanks)
            }
        }
        fills += 1
        return FillPlan(file: words.text(block.file), points: block.points, pieces: pieces, blanks: open)
    }

    /// Gives a blank the step's next number.
    private mutating func open(_ blank: Blank, at place: OpenBlank.Place) -> OpenBlank {
        blanks += 1
        let isCode = place == .command || blank.kind == .expression
        return OpenBlank(
            number: blanks, place: place, kind: blank.kind,
            answer: isCode ? words.shell(blank.answer) : words.file(blank.answer), hint: words.text(blank.hint))
    }
}

extension LabNode {
    fileprivate var isGuide: Bool {
        switch self {
        case .prose(let prose): prose.isGuide
        case .shell(let block): block.isGuide
        default: false
        }
    }
}

extension Lab {
    /// The variables and functions that the setups of single cases declare or assign at the start of a line.
    var namesOfCases: [String] {
        let blocks: [ShellBlock] = hidesCases ? (setup + steps.flatMap(\.setup)).filter { !$0.cases.isEmpty } : []
        return blocks.flatMap { $0.fragment.filled.split(separator: "\n") }.compactMap { line -> String? in
            let words: [Substring] = line.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
            guard words.count > 1 else { return nil }
            if words[1] == "=" { return String(words[0]) }
            guard ["const", "let", "var", "function"].contains(words[0]) else { return nil }
            return String(words[1].prefix { $0.isLetter || $0.isNumber || $0 == "_" })
        }
    }
}

extension String {
    /// Whether this code reads what a lab with cases hides from the learner's shell.
    var readsCause: Bool {
        hasName("faults")
            || Shell.causeFields.contains { namespace, fields in
                hasName(String(namespace)) && fields.contains { firstRange(of: ".\($0)") != nil }
            }
    }
}

/// Finds the methods that a step leaves for the learner to discover.
enum HiddenMethods {
    /// - Parameter listed: The methods that `help: words` shows in this mode.
    static func find(in solutions: [String], shownIn nodes: [PlannedNode], listed: [MethodHelp]) -> [String] {
        let used = solutions.flatMap { MethodHelp.words(in: $0) }.filter { $0.mayWrite && !listed.contains($0) }
        guard !used.isEmpty else { return [] }
        let shown = nodes.flatMap(texts).map { Array($0.utf8) }
        return Set(used.map(\.callee)).sorted().filter { method in
            let name = Array(method.utf8.drop { $0 == UInt8(ascii: ".") })
            return !shown.contains { mentions($0, name) }
        }
    }

    private static func texts(of node: PlannedNode) -> [String] {
        switch node {
        case .prose(let prose), .pin(_, let prose): [prose.markdown]
        case .exercise(let plan): [plan.starter]
        case .code(let block): [block.text]
        case .shell(let plan): plan.commands.map { $0.text(entered: [:]) }
        case .controls(let block): block.code
        case .form(let form): form.block.code
        default: []
        }
    }

    /// Matches whole names: `sh.addShardToZone` does not count as `sh.addShard`.
    private static func mentions(_ text: [UInt8], _ name: [UInt8]) -> Bool {
        text.indices.contains { start in
            guard text[start] == name.first, text[start...].starts(with: name) else { return false }
            let end = start + name.count
            return end == text.count || !Character(Unicode.Scalar(text[end])).isLetter
        }
    }
}

extension StepPlanner {
    func solutions() throws(SessionError) -> [Route] {
        var routes: [Route] = []
        let references = step.referenceSolutions
        for (index, solution) in references.enumerated() {
            let isOwn = index == 0 && references.count > step.solutions.count
            routes.append(try route(solution.name ?? "", isOwn, solution.source, fails: [], line: step.line))
        }
        return routes
    }

    func wrongs() throws(SessionError) -> [Route] {
        var routes: [Route] = []
        for wrong in step.wrongs {
            let fails = wrong.fails.map { words.text($0.name) }
            var answer = try route(wrong.name, false, wrong.source.text, fails: fails, line: wrong.line)
            answer.namesFailures = wrong.namesFailures
            answer.says = wrong.says.map(words.text)
            routes.append(answer)
        }
        return routes
    }

    private func route(
        _ name: String, _ isOwn: Bool, _ source: String, fails: [String], line: Int
    ) throws(SessionError) -> Route {
        if step.editsFile { return Route(fileText: source, values: words, name: name, fails: fails, line: line) }
        let text = Self.texts.value(for: words.shell(source)) { $0 }
        let commands = try parsed(line) { () throws(SyntaxDiagnostic) in
            try Self.commandLists.value(for: text, derive: CommandSplit.commands)
        }
        return Route(name: name, isOwn: isOwn, commands: commands, text: text, fails: fails, line: line)
    }

    /// Runs a parser; adds the lab and the block's line to its error.
    func parsed<T>(_ line: Int, _ body: () throws(SyntaxDiagnostic) -> T) throws(SessionError) -> T {
        do {
            return try body()
        } catch {
            throw .unreadable(lab: lab, line: line, message: error.text)
        }
    }
}
