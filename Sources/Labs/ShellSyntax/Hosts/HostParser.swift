/// Parses the lists, redirections and loops of a `HostScript`.
struct HostParser {
    var scanner: WordScanner
    var commands: [HostCommand] = []
    /// The here-documents whose bodies follow the current line.
    var pending: [HereDocument] = []
    var depth = 0
    /// The exported variables.
    private var environment: [String: String]
    /// Whether the position is inside `while` or `until`.
    private var isInConditionalLoop: Bool = false

    struct HereDocument {
        let command: Int
        let start: Int
        let delimiter: String
        let expands: Bool
        let stripsTabs: Bool
    }

    private static let unsupportedKeywords: [String] = [
        "if", "case", "function", "{", "[", "[[", "test", "break", "continue", "source", ".", "local", "declare",
    ]

    init(scanner: WordScanner) {
        self.scanner = scanner
        environment = scanner.variables
    }

    var script: HostScript {
        HostScript(commands: commands, expandedBytes: scanner.expandedBytes)
    }

    /// Reads a line, with the lines that continue it and its here-documents.
    mutating func line() throws(SyntaxDiagnostic) {
        while try !takeLineEnd() { try list() }
    }

    private mutating func takeLineEnd() throws(SyntaxDiagnostic) -> Bool {
        scanner.skipBlanks()
        guard scanner.take("\n") || scanner.current == nil else { return false }
        for document in pending {
            commands[document.command].input = .hereDocument(try body(of: document))
            if let name = scanner.unsetVariable.take() { commands[document.command].unsetVariable = name }
        }
        pending = []
        return true
    }

    private mutating func skipLineEnds(before expected: String, from start: Int) throws(SyntaxDiagnostic) {
        while try takeLineEnd() {
            if scanner.current == nil { throw scanner.incomplete("\(expected) is missing.", from: start) }
        }
    }

    private mutating func lists(until keyword: String, from start: Int) throws(SyntaxDiagnostic) {
        while true {
            try skipLineEnds(before: "The \(keyword) of this loop", from: start)
            if scanner.take(word: keyword) { return }
            try list()
        }
    }

    private mutating func list() throws(SyntaxDiagnostic) {
        if scanner.take(word: "for") { return try forLoop() }
        var link = HostCommand.Link.sequence
        // Variables get their values while parsing, so it must be certain that an assignment runs, and only once.
        var canAssign = !isInConditionalLoop
        while true {
            let index = commands.count
            let assigns = try command(link)
            link = scanner.take("&&") ? .and : scanner.take("||") ? .or : scanner.take("|") ? .pipe : .sequence
            let isBackground = link == .sequence && !scanner.take(";") && scanner.take("&")
            if assigns, !canAssign || link == .pipe || isBackground {
                throw unsupported("Setting a variable in a pipe, a while loop or after a condition", at: index)
            }
            if commands[index].loop != nil, link == .pipe || isBackground || commands[index].link == .pipe {
                throw unsupported("A loop in a pipe or in the background", at: index)
            }
            commands[index].isBackground = isBackground
            if link == .sequence { return }
            canAssign = canAssign && assigns && link == .and && !commands[index].isNegated
            try skipLineEnds(before: "The next command", from: scanner.position - 1)
        }
    }

    private func unsupported(_ what: String, at command: Int) -> SyntaxDiagnostic {
        var problem = scanner.unsupported(what)
        problem.span = commands[command].span
        return problem
    }

    /// Returns whether the command sets variables for those that follow.
    private mutating func command(_ link: HostCommand.Link) throws(SyntaxDiagnostic) -> Bool {
        guard commands.count < HostScript.maxCommands else { throw scanner.located(HostScript.tooLong) }
        var command = HostCommand(link: link, environment: environment, span: scanner.span)
        command.isNegated = link != .pipe && scanner.take(word: "!")
        scanner.skipBlanks()
        var ahead = scanner
        if let keyword = Self.unsupportedKeywords.first(where: { ahead.take(word: $0) }) {
            throw scanner.unsupported("The keyword \(keyword)")
        }
        if ahead.take(word: "for") { throw scanner.unsupported("A for loop after &&, || or |") }
        if let keyword = ["while", "until"].first(where: { scanner.take(word: $0) }) {
            command.words = [keyword]
            try conditionalLoop(command)
            return false
        }
        let isExport = scanner.take(word: "export")
        let assignments = try self.assignments(isExport: isExport)
        command.span.end = max(command.span.end, scanner.position)
        let hasWords = try words(of: &command)
        guard hasWords || isExport || !assignments.isEmpty else { throw unexpectedToken }
        if hasWords, isExport { throw scanner.unsupported("This form of export", remedy: "Write: export NAME=VALUE") }
        command.environment = environment
        if hasWords {
            command.environment?.merge(assignments) { _, own in own }
            // A command of only empty variables succeeds.
            if command.words.isEmpty { command.words = [HostProgram.true.rawValue] }
        } else {
            command.words = [HostProgram.export.rawValue] + assignments.map { "\($0)=\($1)" }
        }
        command.unsetVariable = scanner.unsetVariable.take()
        commands.append(command)
        return !hasWords
    }

    /// Reads words and redirections, and returns whether there was a word.
    private mutating func words(of command: inout HostCommand) throws(SyntaxDiagnostic) -> Bool {
        var hasWords = false
        while true {
            if try !redirect(&command) {
                if scanner.isAtWordEnd { break }
                command.words += try scanner.fields()
                hasWords = true
            }
            command.span.end = scanner.position
            scanner.skipBlanks()
        }
        if scanner.isAt("()"), command.words.count == 1 { throw scanner.unsupported("A function") }
        if scanner.isAt("("), command.words.isEmpty { throw scanner.unsupported("An array or a subshell") }
        if scanner.isAt(anyOf: "()") {
            throw scanner.unsupported("An unquoted parenthesis", remedy: "Put JavaScript in quotes.")
        }
        return hasWords
    }

    /// Reads `A=1 B=2`, and sets these variables unless a command follows.
    private mutating func assignments(isExport: Bool) throws(SyntaxDiagnostic) -> [(String, String)] {
        let before = scanner.variables
        var found: [(String, String)] = []
        while true {
            scanner.skipBlanks()
            if let name = scanner.takeAssignedName() {
                let value = try scanner.fields(splits: false).joined()
                found.append((name, value))
                // Unlike the arguments of export, a plain assignment sees those before it.
                if !isExport { scanner.variables[name] = value }
            } else if isExport, case let name = scanner.take(while: \.isNamePart), !name.isEmpty {
                found.append((name, scanner.variables[name] ?? ""))
            } else {
                break
            }
        }
        guard isExport || !found.isEmpty else { return [] }
        guard before.count + found.count <= HostScript.maxVariables else {
            throw scanner.located(SyntaxDiagnostic(message: "This has more than \(HostScript.maxVariables) variables."))
        }
        scanner.variables = before
        if scanner.isAtWordEnd {
            for (name, value) in found { assign(value, to: name, exports: isExport) }
        }
        return found
    }

    private mutating func assign(_ value: String, to name: String, exports: Bool = false) {
        scanner.variables[name] = value
        if exports || environment[name] != nil { environment[name] = value }
    }

    /// Adds the command that stands for a `while` or `until` loop, and then its condition and its body.
    private mutating func conditionalLoop(_ head: HostCommand) throws(SyntaxDiagnostic) {
        guard depth < HostScript.maxDepth else { throw scanner.located(HostScript.tooDeep) }
        let index = commands.count
        let wasInLoop = isInConditionalLoop
        commands.append(head)
        depth += 1
        isInConditionalLoop = true
        try lists(until: "do", from: head.span.start)
        let conditionCount = commands.count - index - 1
        try lists(until: "done", from: head.span.start)
        let bodyCount = commands.count - index - 1 - conditionCount
        guard conditionCount > 0, bodyCount > 0 else { throw unexpectedToken }
        commands[index].loop = HostCommand.Loop(
            isUntil: head.words == ["until"], conditionCount: conditionCount, bodyCount: bodyCount)
        isInConditionalLoop = wasInLoop
        depth -= 1
        scanner.skipBlanks()
        guard scanner.current == nil || scanner.isAt(anyOf: ";&|\n") else {
            throw scanner.unsupported("Text or a redirection after done")
        }
    }

    private var unexpectedToken: SyntaxDiagnostic {
        let token = scanner.current.flatMap { $0 == "\n" ? nil : String($0) } ?? "newline"
        return SyntaxDiagnostic(scanner.span, "bash: syntax error near unexpected token `\(token)'")
    }

    /// Errors can be discarded, but do not go to a file or a pipe.
    private mutating func redirect(_ command: inout HostCommand) throws(SyntaxDiagnostic) -> Bool {
        if scanner.take(word: "2>&1") {
            command.discardsErrors = command.output == "/dev/null"
            return true
        }
        let discardsErrors = takeDiscardedErrors()
        if discardsErrors || scanner.take(word: ">&2") || scanner.take(word: "1>&2") {
            if discardsErrors { command.discardsErrors = true }
            return true
        }
        let includesErrors = scanner.isAt("&>")
        if includesErrors || scanner.isAt("1>") {
            scanner.position += 1
        }
        if let form = ["<<<", "2>", ">&"].first(where: { scanner.isAt($0) }) {
            throw scanner.unsupported("The redirection \(form)")
        }
        let start = scanner.position
        guard let form = ["<<-", "<<", "<", ">>", ">"].first(where: { scanner.take($0) }) else { return false }
        scanner.skipBlanks()
        let wordStart = scanner.position
        guard let word = try scanner.fields().first ?? scanner.unsetVariable.map({ _ in "" }) else {
            throw unexpectedToken
        }
        switch form {
        case "<": command.input = .file(word)
        case ">", ">>":
            command.output = word
            command.appends = form == ">>"
            if includesErrors { command.discardsErrors = word == "/dev/null" }
        default:
            pending.append(
                HereDocument(
                    command: commands.count, start: start, delimiter: word,
                    expands: word.utf8.count == scanner.position - wordStart, stripsTabs: form == "<<-"))
        }
        return true
    }

    private mutating func takeDiscardedErrors() -> Bool {
        scanner.take(word: "2>/dev/null") || scanner.take(word: "2> /dev/null")
    }

    private mutating func body(of document: HereDocument) throws(SyntaxDiagnostic) -> String {
        var body: [UInt8] = []
        // An error waits for the delimiter, so that a terminal does not take the remaining lines for commands.
        var problem: SyntaxDiagnostic?
        while scanner.current != nil {
            if document.stripsTabs { _ = scanner.take { $0 == "\t" } }
            let start = scanner.position
            let line = scanner.take { $0 != "\n" }
            defer { _ = scanner.take("\n") }
            if line == document.delimiter || line == document.delimiter + "\r" {
                if let problem { throw problem }
                return String(decoding: body, as: UTF8.self)
            }
            if document.expands, problem == nil {
                scanner.position = start
                do { body += try scanner.expandedText(until: "\n") } catch { problem = error }
            } else {
                body += line.utf8
            }
            body.append(0x0A)
        }
        throw scanner.incomplete("This here-document needs a last line \(document.delimiter).", from: document.start)
    }

    /// Parses the body of `for x in a b c` once for each value.
    private mutating func forLoop() throws(SyntaxDiagnostic) {
        let start = scanner.position - "for".utf8.count
        guard depth < HostScript.maxDepth else { throw scanner.located(HostScript.tooDeep) }
        let otherForm = scanner.unsupported("This form of for", remedy: "Write: for x in a b c; do ...; done")
        var head: [String] = []
        scanner.skipBlanks()
        while !scanner.isAtWordEnd {
            head += try scanner.fields()
            scanner.skipBlanks()
        }
        guard head.count > 1, head[1] == "in", pending.isEmpty else { throw otherForm }
        if let name = scanner.unsetVariable.take() {
            commands.append(HostCommand(words: [HostProgram.true.rawValue], unsetVariable: name, span: otherForm.span))
        }
        let first = commands.count
        _ = scanner.take(";")
        try skipLineEnds(before: "The do of this loop", from: start)
        guard scanner.take(word: "do") else { throw otherForm }
        let body = scanner.position
        depth += 1
        // Without values, the body is parsed only to find its end.
        for value in head.count > 2 ? head.dropFirst(2) : ["-"] {
            try scanner.countExpansion(scanner.position - body)
            scanner.position = body
            assign(value, to: head[0])
            try lists(until: "done", from: start)
            guard pending.isEmpty else { throw otherForm }
        }
        if head.count == 2 {
            commands.removeSubrange(first...)
        }
        depth -= 1
        scanner.skipBlanks()
        guard scanner.take(";") || scanner.current == nil || scanner.current == "\n" else { throw otherForm }
    }
}
