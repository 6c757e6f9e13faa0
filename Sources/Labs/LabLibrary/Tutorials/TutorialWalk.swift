import LabEngine
import LabFormat

/// Goes through a tutorial's pieces, and decides which code runs, stays folded or becomes an exercise.
struct TutorialWalk {
    private(set) var runner: TutorialRunner
    let makesExercises: Bool
    private(set) var rest: ArraySlice<Tutorial.Piece>
    /// The text since the last command.
    private(set) var context: String = ""
    /// The exercise that the last commands have become. It is written once no other answer can follow.
    private var open: (exercise: SheetExercise, title: String)?
    /// The result that the sheet shows for that exercise.
    private var hiddenResult: String = ""
    private var titles: Set<String> = []

    init(runner: TutorialRunner, makesExercises: Bool, pieces: [Tutorial.Piece]) {
        self.runner = runner
        self.makesExercises = makesExercises
        rest = pieces[...]
    }

    /// - Parameter progress: Receives the line of each block.
    mutating func run(progress: (Int) -> Void) {
        let levels = rest.compactMap { if case .heading(let level, _) = $0 { level } else { nil } }
        // A single top heading would make the whole tutorial one step.
        let stepLevel = levels.sorted().prefix(2).last ?? 0
        while let piece = rest.popFirst() {
            runner.draft.indent = ""
            switch piece {
            case .heading(_, ""), .foldEnd: break
            case .heading(let level, let text): addHeading(text, level: level, depth: level - stepLevel)
            case .prose(let text): addProse(text)
            case .fold(let summary): fold(summary)
            case .code(let code):
                progress(code.firstLine)
                convert(code)
            }
        }
        closeExercise()
        noteUnanswered()
    }

    /// - Parameter depth: 0 or less for the heading of a step.
    private mutating func addHeading(_ text: String, level: Int, depth: Int) {
        closeExercise()
        let line = String(repeating: "#", count: level) + " " + text
        if SheetQuestion.isNumbered(line), !SheetQuestion(text: context).hasPart(line) { noteUnanswered() }
        context += "\n" + line
        let text = makesExercises && SheetQuestion.isNumbered(line) ? SheetQuestion.withoutPoints(text) : text
        if depth <= 0, !runner.draft.isAtStepStart { return runner.draft.startStep(text) }
        runner.draft.breakLongStep()
        runner.draft.add(nil, [String(repeating: "#", count: min(max(depth + 2, 3), 6)) + " " + text])
    }

    private mutating func addProse(_ text: String) {
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        let question = (makesExercises ? lines.lastIndex(where: SheetQuestion.isNumbered) : nil) ?? lines.count
        if open != nil, question == lines.count, SheetQuestion.announcesAlternative(text) { return }
        closeExercise()
        context += "\n" + lines[..<question].joined(separator: "\n")
        runner.draft.add(nil, Array(lines[..<question]))
        guard question < lines.count else { return }
        startQuestion(lines[question])
        context += "\n" + lines[question...].joined(separator: "\n")
        runner.draft.add(nil, Array(lines[question...]))
    }

    private mutating func convert(_ code: TutorialCode) {
        if code.commands.isEmpty, !hiddenResult.isEmpty, ShownResult(code.lead).text == hiddenResult { return }
        let isAlternative =
            open != nil && !(code.commands.first?.comments ?? []).contains(where: SheetQuestion.isNumbered)
        if isAlternative, !code.commands.isEmpty, code.commands.allSatisfy(\.isQuery) {
            return addAlternatives(Self.answers(in: code.commands))
        }
        closeExercise()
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
            closeExercise()
            if let line = command.comments.first(where: SheetQuestion.isNumbered) { startQuestion(line) }
            runner.draft.add(nil, command.comments)
            context += "\n" + command.comments.joined(separator: "\n")
            let answer =
                [command]
                + commands.prefix {
                    makesExercises && $0.isQuery && !$0.comments.contains(where: SheetQuestion.isNumbered)
                }
            let question = SheetQuestion(text: context)
            if makesExercises, question.isNumbered, command.isQuery, !answer.allSatisfy(\.onlyDeclares) {
                if question.canBeAnswered(by: command.code) {
                    if addExercise(Self.answers(in: answer)) {
                        commands = commands.dropFirst(answer.count - 1)
                        continue
                    }
                } else {
                    noteUngraded("It seems to insert sample data, because its text lacks the values.")
                }
                context = ""
            }
            runner.convert(command, language: code.language, shown: result(of: command, isLast: commands.isEmpty))
        }
        // A question may supply values, or choose the database, in a block of its own.
        if code.commands.contains(where: { !makesExercises || $0.isQuery && !$0.onlyDeclares }) { context = "" }
    }

    /// Splits commands at comments such as "or".
    private static func answers(in commands: [TutorialCode.Command]) -> [[TutorialCode.Command]] {
        var answers: [[TutorialCode.Command]] = []
        for command in commands {
            if answers.isEmpty || command.comments.contains(where: SheetQuestion.announcesAlternative) {
                answers.append([])
            }
            answers[answers.count - 1].append(command)
        }
        return answers
    }

    private mutating func addExercise(_ answers: [[TutorialCode.Command]]) -> Bool {
        closeExercise()
        var data = runner.exerciseData ?? runner.session
        guard let first = answers.first, let last = first.last else { return false }
        let question = SheetQuestion(text: context)
        let exercise: SheetExercise
        do { exercise = try SheetExercise.make(first.map(\.code), for: question, on: data).get() } catch {
            noteUngraded("\(error.reason) Learners can see it.")
            return false
        }
        let title = question.title
        let isNew = !title.isEmpty && titles.insert(title).inserted
        open = (exercise, isNew ? title : "\(title) (\(runner.report.questions.count + 1))".trimmed)
        runner.report.runnable += first.count
        addAlternatives(Array(answers.dropFirst()))
        let shown = result(of: last, isLast: true)
        hiddenResult = shown.text
        if exercise.facts.writes {
            _ = data.handle(.command(exercise.facts.code))
            runner.exerciseData = data
        } else if !shown.text.isEmpty {
            let printed = data.handle(.command(exercise.facts.code)).printedText
            runner.compare(shown, with: printed, of: exercise.facts.code, line: last.line)
        }
        _ = runner.reportMissingCollections(in: exercise.facts.code, line: last.line, of: data)
        context = ""
        return true
    }

    private mutating func addAlternatives(_ answers: [[TutorialCode.Command]]) {
        for answer in answers {
            open?.exercise.addAlternative(answer.map(\.code), line: answer[0].line)
            runner.report.runnable += answer.count
        }
    }

    private mutating func closeExercise() {
        open?.exercise.addVariant()
        guard let (exercise, title) = open.take() else { return }
        runner.draft.add(
            block: (["exercise"] + exercise.attributes + [title.quoted]).joined(separator: " "), "")
        for answer in exercise.answers { runner.draft.add(block: "exercise answer", answer) }
        if let variant = exercise.variant {
            runner.draft.add(block: "exercise variant \"after the documents get new ids\"", variant)
        }
        runner.report.questions.append(
            .init(title: title, outcome: exercise.description, warnings: exercise.warnings, isGraded: true))
    }

    /// Notes the previous question if nothing has answered it, unless this one is a part of it.
    private mutating func startQuestion(_ line: String) {
        if !SheetQuestion(text: context).hasPart(line) { noteUnanswered() }
        runner.draft.breakLongStep()
    }

    private mutating func noteUnanswered() {
        guard makesExercises, SheetQuestion(text: context).isNumbered else { return }
        noteUngraded("No query or write follows it.")
        context = ""
    }

    private mutating func noteUngraded(_ reason: String) {
        runner.report.questions.append(
            .init(title: SheetQuestion(text: context).title, outcome: "Not graded. \(reason)"))
    }

    /// A fold with headings or command lines is a section of the tutorial, which is opened. Others stay folded.
    private mutating func fold(_ summary: String) {
        let pieces = rest.prefix { if case .foldEnd = $0 { false } else { true } }
        let commands = pieces.flatMap(\.commands)
        let hasHeading = pieces.contains { if case .heading = $0 { true } else { false } }
        let isSolution = summary.lowercased().contains(/solu|answer|hint|spoiler/)
        let isClosed = pieces.count < rest.count
        let isHint = summary.lowercased().contains(/\b(?:hint|tip)/)
        if isClosed, open != nil, !isHint, !commands.isEmpty, commands.allSatisfy(\.isQuery) {
            rest = rest.dropFirst(pieces.count)
            return addAlternatives(Self.answers(inFold: pieces))
        }
        closeExercise()
        if !isClosed || !isSolution && (hasHeading || commands.contains(where: \.isCommandLine)) {
            return runner.draft.add(nil, summary.isEmpty ? [] : ["**\(summary)**"])
        }
        rest = rest.dropFirst(pieces.count)
        if isHint {
            runner.report.folded += commands.count
            return addFolded(summary, pieces)
        }
        // Later commands need the connection and the database.
        let queries = Array(commands.drop { !$0.isQuery })
        for command in commands.dropLast(queries.count) {
            runner.convert(command, language: "", shown: ShownResult([]))
        }
        if makesExercises, queries.allSatisfy(\.isQuery), addExercise(Self.answers(inFold: pieces)) { return }
        if makesExercises, !queries.isEmpty { context = "" }
        addFolded(summary, pieces)
        let session = runner.session
        for command in queries {
            let isWrite = (try? runner.session.examine(answer: [command.code], comparingID: true).get())?.writes == true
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

    /// Prose such as "or" separates answers too.
    private static func answers(inFold pieces: ArraySlice<Tutorial.Piece>) -> [[TutorialCode.Command]] {
        let groups = pieces.split {
            if case .prose(let text) = $0 { SheetQuestion.announcesAlternative(text) } else { false }
        }
        return groups.flatMap { answers(in: $0.flatMap(\.commands).filter(\.isQuery)) }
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

extension Tutorial.Piece {
    fileprivate var commands: [TutorialCode.Command] { if case .code(let code) = self { code.commands } else { [] } }
}

extension TutorialCode.Command {
    /// As in `const old = [1, 2]`.
    fileprivate var onlyDeclares: Bool { code.starts(with: /(?:const|let|var)\s/) && !code.contains(/\bdb\b/) }

    fileprivate var isQuery: Bool {
        !isCommandLine && !["use", "show ", "rs.", "sh.", "load("].contains(where: code.hasPrefix)
    }
}
