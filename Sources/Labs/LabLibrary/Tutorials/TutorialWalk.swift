import LabEngine
import LabFormat

/// Goes through a tutorial's pieces, and decides which code runs, stays folded or becomes an exercise.
struct TutorialWalk {
    private(set) var runner: TutorialRunner
    let makesExercises: Bool
    private(set) var rest: ArraySlice<Tutorial.Piece>
    /// The text since the last command.
    private(set) var context: String = ""
    /// Whether the last commands have become an exercise.
    private(set) var isAfterExercise: Bool = false
    private(set) var titles: Set<String> = []

    /// - Parameter progress: Receives the line of each block.
    mutating func run(progress: (Int) -> Void) {
        let levels = rest.compactMap { if case .heading(let level, _) = $0 { level } else { nil } }
        // A single top heading would make the whole tutorial one step.
        let stepLevel = levels.sorted().prefix(2).last ?? 0
        while let piece = rest.popFirst() {
            runner.draft.indent = ""
            switch piece {
            case .heading(_, ""), .foldEnd: break
            case .heading(let level, let text):
                context += "\n" + text
                if level <= stepLevel, !runner.draft.isAtStepStart {
                    runner.draft.startStep(text)
                } else {
                    runner.draft.breakLongStep()
                    runner.draft.add(
                        nil, [String(repeating: "#", count: min(max(level - stepLevel + 2, 3), 6)) + " " + text])
                }
            case .prose(let text):
                context += "\n" + text
                let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
                let question = (makesExercises ? lines.lastIndex(where: Self.isNumbered) : nil) ?? lines.count
                runner.draft.add(nil, Array(lines[..<question]))
                if question < lines.count { runner.draft.breakLongStep() }
                runner.draft.add(nil, Array(lines[question...]))
            case .fold(let summary): fold(summary)
            case .code(let code):
                progress(code.firstLine)
                convert(code)
            }
        }
    }

    private static func isNumbered(_ line: String) -> Bool {
        line.prefix(40).lowercased().starts(
            with: /\W*(?:\d+\\?[.):]|(?:q|ques|ex|ej|task|problem|aufgabe)\w*\W{0,3}\d)/)
    }

    private mutating func convert(_ code: TutorialCode) {
        let isAlternative = isAfterExercise && context.lowercased().starts(with: /\W*(?:$|or\b|altern|another)/)
        if isAlternative, !code.commands.isEmpty, code.commands.allSatisfy(\.comments.isEmpty) {
            runner.report.folded += code.commands.count
            return addFolded("Another solution", [.code(code)])
        }
        runner.draft.indent = makesExercises ? "" : code.indent
        runner.draft.add(code.language, code.lead)
        if code.hasForeignCommands, !runner.translator.cluster.provides(code.text) {
            runner.add(
                .init(
                    line: code.firstLine, problem: "the sandbox does not run this program or script.",
                    remedy: "If the lesson needs it, replace it with commands of mongosh."))
        }
        var commands = code.commands[...]
        while let command = commands.popFirst() {
            if command.comments.contains(where: Self.isNumbered) { runner.draft.breakLongStep() }
            runner.draft.add(nil, command.comments)
            context += "\n" + command.comments.joined(separator: "\n")
            let answer = [command] + commands.prefix { makesExercises && !$0.comments.contains(where: Self.isNumbered) }
            let isAsked = makesExercises && context.split(separator: "\n").contains { Self.isNumbered(String($0)) }
            if isAsked, Self.isAnswerable(command.code, from: context), addExercise(answer) {
                commands = commands.dropFirst(answer.count - 1)
                continue
            }
            isAfterExercise = false
            runner.convert(command, language: code.language, shown: result(of: command, isLast: commands.isEmpty))
            if isAsked, command.isQuery { runner.report.ungradedLines.append(command.line) }
        }
        if !code.commands.isEmpty { context = "" }
    }

    /// A numbered step that inserts sample data is no question, because its text lacks the values.
    private static func isAnswerable(_ code: String, from question: String) -> Bool {
        guard code.contains(".insert") else { return true }
        let values = code.prefix(1_000).matches(of: /:\s*["']?(\w+)/).map(\.1)
        return values.count(where: question.contains) * 2 > values.count
    }

    private mutating func addExercise(_ commands: [TutorialCode.Command]) -> Bool {
        let answer = commands.map(\.code).joined(separator: "\n")
        var data = runner.exerciseData ?? runner.session
        guard let last = commands.last, commands.allSatisfy(\.isQuery),
            let attributes = data.exerciseAttributes(answer: answer, question: context)
        else { return false }
        runner.report.exercises += 1
        runner.report.runnable += commands.count
        let title = exerciseTitle().quoted
        runner.draft.add(block: (["exercise"] + attributes + ["points=1", title]).joined(separator: " "), "")
        runner.draft.add(block: "exercise answer", answer)
        let shown = result(of: last, isLast: true)
        if attributes.contains("keep") {
            _ = data.handle(.command(answer))
            runner.exerciseData = data
        } else if !shown.text.isEmpty {
            runner.compare(shown, with: data.handle(.command(answer)).printedText, line: last.line)
        }
        _ = runner.reportMissingCollections(in: answer, line: last.line, of: data)
        runner.draft.add("", last.below)
        context = ""
        isAfterExercise = true
        return true
    }

    /// The start of the question, which is unique in the lab.
    private mutating func exerciseTitle() -> String {
        let lines = context.split(separator: "\n").map(String.init)
        let question = lines.last(where: Self.isNumbered) ?? lines.last ?? ""
        let words = question.split { $0.isWhitespace || "*`\"\\{}<>".contains($0) }.drop {
            !$0.contains(where: \.isLetter)
        }
        let title =
            words.prefix(12).joined(separator: " ").replacing(/[ :]+$/, with: "")
            + (words.count > 12 ? " \u{2026}" : "")
        return !title.isEmpty && titles.insert(title).inserted ? title : "\(title) (\(runner.report.exercises))".trimmed
    }

    /// A fold with headings or command lines is a section of the tutorial, which is opened. Others stay folded.
    private mutating func fold(_ summary: String) {
        let pieces = rest.prefix { if case .foldEnd = $0 { false } else { true } }
        let commands = pieces.flatMap {
            if case .code(let code) = $0 { code.commands } else { [TutorialCode.Command]() }
        }
        let hasHeading = pieces.contains { if case .heading = $0 { true } else { false } }
        let isSolution = summary.lowercased().contains(/solu|answer|hint|spoiler/)
        let isClosed = pieces.count < rest.count
        if !isClosed || !isSolution && (hasHeading || commands.contains(where: \.isCommandLine)) {
            return runner.draft.add(nil, summary.isEmpty ? [] : ["**\(summary)**"])
        }
        rest = rest.dropFirst(pieces.count)
        if summary.lowercased().contains(/\b(?:hint|tip)/) {
            runner.report.folded += commands.count
            return addFolded(summary, pieces)
        }
        // Later commands need the connection and the database.
        let queries = Array(commands.drop { !$0.isQuery })
        for command in commands.dropLast(queries.count) {
            runner.convert(command, language: "", shown: ShownResult([]))
        }
        if makesExercises, addExercise(queries) { return }
        if makesExercises { runner.report.ungradedLines += queries.prefix(1).map(\.line) }
        addFolded(summary, pieces)
        let session = runner.session
        for command in queries {
            let isWrite =
                runner.session.exerciseAttributes(answer: command.code, question: "")?.contains("keep") == true
            let effects = runner.session.handle(.command(command.code))
            if let (reason, remedy) = runner.problem(with: command.code, effects, shown: ShownResult(command.below)) {
                runner.skip(line: command.line, reason, remedy)
                continue
            }
            runner.report.folded += 1
            guard !runner.reportMissingCollections(in: command.code, line: command.line), isWrite else { continue }
            runner.add(
                .init(
                    line: command.line, problem: "this write stays folded, so it runs only if the learner types it.",
                    remedy: "If later results need it, move it out of the fold, or convert with --exercises."))
        }
        runner.session = session
    }

    private mutating func addFolded(_ summary: String, _ pieces: ArraySlice<Tutorial.Piece>) {
        runner.draft.add(nil, ["<details>", "<summary>\(summary.isEmpty ? "Details" : summary)</summary>"])
        for piece in pieces {
            switch piece {
            case .prose(let text), .heading(_, let text), .fold(let text): runner.draft.add(nil, [text.trimmed])
            case .code(let code): runner.draft.add(code.language, [code.text.trimmed])
            case .foldEnd: break
            }
        }
        runner.draft.add(nil, ["</details>"])
    }

    /// The lines below a command, or else the next block, if at most a sentence or two introduce it as a result.
    private func result(of command: TutorialCode.Command, isLast: Bool) -> ShownResult {
        if let result = ([command.code] + command.below.prefix(1)).compactMap(TutorialCode.commentedResult).first {
            return ShownResult([result])
        }
        let below = ShownResult(command.below, context: context + command.code + command.below.joined())
        if !below.text.isEmpty || !isLast {
            return command.hasPrompt || below.text.contains(/^[{\[\d]|Error/)
                ? below : ShownResult([], context: below.context)
        }
        var between = ""
        search: for piece in rest where between.utf8.count < 200 {
            switch piece {
            case .prose(let text), .fold(let text): between += text.lowercased()
            case .heading(_, let text) where text.lowercased().contains(/output|result/): between += text.lowercased()
            case .code(let code) where code.commands.isEmpty && !code.isApplication && !code.isScript:
                let isIntroduced = between.contains(/output|sult|return|print|show|see|error|respon|\bget\b|^\s*$/)
                guard isIntroduced || code.text.contains(/^\s*[{\[]/), !["yaml", "yml", "sql"].contains(code.language)
                else { break search }
                return ShownResult(code.lead, context: below.context + between)
            default: break search
            }
        }
        return ShownResult([], context: below.context + between.prefix(200))
    }
}

extension TutorialCode.Command {
    fileprivate var isQuery: Bool {
        !isCommandLine && !["use", "show ", "rs.", "sh.", "load("].contains(where: code.hasPrefix)
    }
}
