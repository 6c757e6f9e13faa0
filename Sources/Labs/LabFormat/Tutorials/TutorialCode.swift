import ShellSyntax

/// A code block of a tutorial, split into the shell's commands and the text around them.
package struct TutorialCode {
    package struct Command {
        package let line: Int
        package let hasPrompt: Bool
        /// The comments above it, which a `shell` block would not show.
        package fileprivate(set) var comments: [String]
        package fileprivate(set) var code: String
        /// The lines up to the next command. After a prompt, they are its output.
        package fileprivate(set) var below: [String] = []
    }

    /// Never the name of a lab's block.
    package let language: String
    /// The indentation of its list item, if the block can stay there.
    package let indent: String
    /// The lines before the first command, or all lines.
    package private(set) var lead: [String] = []
    package private(set) var commands: [Command] = []
    let lastLine: Int

    private static let scriptLanguages: Set<String> = ["javascript", "js", "mongo", "mongodb", "mongosh"]
    /// Tutorials also put the shell's commands into these, so the text decides.
    private static let otherLanguages: Set<String> = [
        "", "bash", "cmd", "console", "json", "plaintext", "powershell", "sh", "shell", "shell-session", "sql", "text",
        "txt", "zsh",
    ]

    init(_ node: CommonMarkNode, in source: [String], staysIndented: Bool) {
        let lines = node.literal.split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
        let isFence = { (index: Int) in
            source.indices.contains(index)
                && (source[index].containsBytes(of: "```") || source[index].containsBytes(of: "~~~"))
        }
        let isFenced = isFence(node.startLine - 1) && source[node.startLine - 1].trimmed != lines.first?.trimmed
        let first = node.startLine + (isFenced ? 1 : 0)
        let end = first + lines.count - 1
        lastLine = end + (isFenced && isFence(end) ? 1 : 0)
        let prefix = source[node.startLine - 1].prefix(node.startColumn - 1)
        indent = staysIndented && isFenced && prefix.trimmed.isEmpty ? String(prefix) : ""
        let word = String(
            node.info.lowercased().drop { !$0.isLetter }.prefix { $0.isLetter || $0.isNumber || "-+#".contains($0) })
        language =
            word == "shell"
            ? "sh" : BlockKind(rawValue: word) != nil || BlockKind.meant(by: word) != nil ? "text" : word
        let isProgram = ["require(", "MongoClient", "mongoose", "db.collection(", "module.exports", "\nimport "]
            .contains {
                ("\n" + node.literal).contains($0)
            }
        let isShell =
            Self.scriptLanguages.contains(word)
            || Self.otherLanguages.contains(word) && lines.contains { Self.usesDatabase(Self.withoutPrompt($0) ?? $0) }
        if isShell, !isProgram { split(lines, from: first) } else { lead = lines }
    }

    private mutating func split(_ lines: [String], from firstLine: Int) {
        let isTranscript = lines.contains { Self.withoutPrompt($0).map(Self.isCommand) == true }
        var rest = lines[...]
        var comments: [String] = []
        var isInComment = false
        while let line = rest.popFirst() {
            let prompted = isTranscript ? Self.withoutPrompt(line) : nil
            let text = (prompted ?? line).trimmed
            if isInComment || text.hasPrefix("/*") {
                isInComment = !text.containsBytes(of: "*/")
                comments.append(line)
            } else if text.hasPrefix("//") || text.hasPrefix("#") || text.isEmpty && !comments.isEmpty {
                comments.append(text)
            } else if isTranscript && prompted == nil
                || !(Self.isCommand(text) || isTranscript && Self.isExpression(text))
            {
                addText(comments + (prompted == "" ? [] : [line]))
                comments = []
            } else {
                var command = Command(
                    line: firstLine + rest.startIndex - 1, hasPrompt: isTranscript, comments: [], code: text)
                command.comments = comments.map {
                    $0.replacing("*/", with: "").drop(while: "/#*`~ \t".contains).trimmed
                }.filter { $0.isEmpty || $0.contains { $0.isLetter || $0.isNumber } }
                comments = []
                // A shell script's comment.
                if case .failure = Parser.parse(text) {
                    command.code = text.replacing(/\s#+\s/, with: " // ", maxReplacements: 1)
                }
                var input = OpenInput()
                var isOpen = input.append(command.code)
                while let raw = rest.first, case let next = isTranscript ? CopiedPrompt.dotsRemoved(from: raw) : raw,
                    isOpen || next.trimmed.first != "=" && OpenInput.continuesLine(next),
                    !isTranscript || Self.withoutPrompt(raw) == nil
                {
                    command.code += "\n" + next
                    isOpen = input.append(next)
                    rest.removeFirst()
                }
                commands.append(command)
            }
        }
        addText(comments)
    }

    private mutating func addText(_ lines: [String]) {
        if commands.isEmpty { lead += lines } else { commands[commands.count - 1].below += lines }
    }

    /// Also accepts a prompt without a space after it, and `$` before a command of the database.
    private static func withoutPrompt(_ line: String) -> String? {
        if let command = CopiedPrompt.removed(from: line) { return command }
        let text = line.trimmed
        return text.first == ">" || text.first == "$" && usesDatabase(text.dropFirst().trimmed)
            ? text.dropFirst().trimmed : nil
    }

    private static func usesDatabase(_ line: String) -> Bool {
        let text = line.trimmed
        let isWord =
            (text.hasPrefix("use ") || text.hasPrefix("show "))
            && text.prefix { !"/#".contains($0) }.split(separator: " ").count == 2
        return isWord || text == "db" || ["db.", "db[", "sh.", "rs.", "use("].contains(where: text.hasPrefix)
            || ["= db.", "=db.", "= rs.", "=rs."].contains(where: text.containsBytes)
    }

    /// What else may follow a prompt, such as `1 + 1` or a variable.
    private static func isExpression(_ line: String) -> Bool {
        !["{", "[", "exit", "quit", "mongo", "cls"].contains(where: line.hasPrefix)
            && (try? Parser.expression(line).get()) != nil
    }

    /// Results such as `{ ok: 1 }` and `WriteResult(...)` parse too, so a line must also start like a statement.
    private static func isCommand(_ line: String) -> Bool {
        if usesDatabase(line) || line == "it" { return true }
        let name = line.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        guard name.first?.isLowercase == true, !["exit", "quit"].contains(name) else { return false }
        let next = line.dropFirst(name.count).trimmed
        guard
            ["var", "let", "const", "function", "async", "await", "try"].contains(name) || next.first == "="
                || next.first == "(" || (next.first == "." || next.first == "[") && next.contains(where: "(=".contains)
        else { return false }
        var input = OpenInput()
        return input.append(line) || (try? Parser.parse(line).get()) != nil
    }
}
