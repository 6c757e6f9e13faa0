import LabEngine
import LabFormat
import LabShell
import ShellSyntax

/// Runs a tutorial's commands in a sandbox, and writes its code blocks as those of a lab.
struct TutorialRunner {
    var session: Session
    private(set) var runnable: Int = 0
    private(set) var skipped: Int = 0
    /// What does not run, and which results differ.
    private(set) var notes: [(line: Int, text: String)] = []

    private static let placeholder: String = "It has a placeholder."
    /// A duplicate key and a failed validation, which a real server would report too.
    private static let dataErrors: Set<Int32> = [11000, 121]
    /// CommandNotFound, CommandNotSupported and NotImplemented.
    private static let missingFeatures: Set<Int32> = [59, 115, 238]

    /// - Parameter result: A later block that may show the result of the last command.
    mutating func markdown(of code: TutorialCode, result: String?) -> String {
        // A part without a language is prose.
        var parts: [(language: String?, text: String)] = []
        func add(_ language: String?, _ lines: [String]) {
            guard let first = lines.firstIndex(where: { !$0.trimmed.isEmpty }),
                let last = lines.lastIndex(where: { !$0.trimmed.isEmpty })
            else { return }
            parts.append((language, lines[first...last].joined(separator: "\n")))
        }
        add(code.language, code.lead)
        for command in code.commands {
            add(nil, command.comments)
            let below = command.below.joined(separator: "\n").trimmed
            let shown = below.isEmpty && command.line == code.commands.last?.line ? result ?? "" : below
            var next = session
            let effects = next.handle(.command(command.code))
            if let reason = reasonToSkip(command.code, effects, shown: shown) {
                skipped += 1
                notes.append((command.line, "does not run: \(reason)"))
                add("javascript", [command.code] + command.below)
                if reason != Self.placeholder {
                    add(nil, ["*This command does not run in the sandbox:* `` \(reason) ``"])
                }
                continue
            }
            session = next
            runnable += 1
            let isTranscript = command.hasPrompt && !below.isEmpty
            let isResult = isTranscript || shown.first == "{" || shown.first == "["
            let isOutput = isResult && compare(shown, with: effects, line: command.line) && isTranscript
            let source = command.code.replacing("{{", with: "\\{{")
            if isOutput || Self.error(in: effects) != nil {
                // `OutputUpdate` fills the empty block.
                parts += [("shell", source)] + (effects.printedText.isEmpty ? [] : [("output", "")])
            } else if parts.last?.language == "shell" {
                parts[parts.count - 1].text += "\n" + source
            } else {
                parts.append(("shell", source))
            }
            // A result that differs stays as ordinary code, because the prose may discuss it.
            add(code.language, isOutput ? command.below.filter(Self.isRemark) : command.below)
        }
        let texts = parts.map { part in
            let fence = part.text.contains("```") ? "~~~~~" : "```"
            return part.language.map { "\(fence)\($0)\n\(part.text.isEmpty ? "" : part.text + "\n")\(fence)" }
                ?? part.text
        }
        return texts.joined(separator: "\n\n").split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.isEmpty ? "" : code.indent + $0 }.joined(separator: "\n")
    }

    private static func isRemark(_ line: String) -> Bool {
        ["//", "#", "$ "].contains(where: line.hasPrefix) || CopiedPrompt.removed(from: line) != nil
    }

    private static func error(in effects: [Effect]) -> ShellError? {
        for case .error(let error, _) in effects { return error }
        return nil
    }

    /// Nil if the command runs, or fails as the tutorial means it to.
    private func reasonToSkip(_ code: String, _ effects: [Effect], shown: String) -> String? {
        let isTemplate = Self.error(in: effects)?.name == "SyntaxError" && code.contains(/<\w[\w -]*>|\.\.\./)
        if isTemplate || code.contains("COLLECTION_NAME") || code.contains("DATABASE_NAME") { return Self.placeholder }
        for case .refused(let refusal) in effects { return refusal.message }
        if let error = Self.error(in: effects) {
            let isShown = shown.lowercased().contains(/error|errmsg|exception/)
            let isMeant = error.code.map {
                Self.dataErrors.contains($0) || isShown && !Self.missingFeatures.contains($0)
            }
            if isMeant != true { return String(error.text.prefix { !$0.isNewline }.prefix(200)) }
        }
        // Lint also finds unknown names in code that has not run, such as the body of a function.
        guard case .success(let program) = Parser.parse(code) else { return "It is not valid JavaScript." }
        return Shell.vocabulary.problems(in: program, declared: Set(session.state.shell.variableNames)).first {
            !$0.isUnknownOption
        }?.text
    }

    /// Returns whether the results are equal, and adds a note if they are not.
    private mutating func compare(_ shown: String, with effects: [Effect], line: Int) -> Bool {
        let result = shown.split(separator: "\n").filter { !Self.isRemark(String($0)) }.joined(separator: "\n")
        let expected = ExpectedOutput(text: result.replacing(/ObjectId\([^)]*\)/, with: "ObjectId(...)"))
        guard !result.isEmpty, !expected.matches(effects.printedText) else { return true }
        let diff = expected.diff(effects.printedText).split(separator: "\n").prefix(4).map { "\n  " + $0.prefix(110) }
        notes.append((line, "the result differs (- tutorial, + sandbox):" + diff.joined()))
        return false
    }
}
