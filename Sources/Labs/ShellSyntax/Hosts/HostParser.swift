/// Parses the lists, redirections and loops of a `HostScript`.
struct HostParser {
    var scanner: WordScanner
    var commands: [HostCommand] = []
    /// The here-documents whose bodies follow the current line.
    var pending: [HereDocument] = []
    var depth = 0

    struct HereDocument {
        let command: Int
        let start: Int
        let delimiter: String
        let expands: Bool
        let stripsTabs: Bool
    }

    private static let unsupportedKeywords: [String] = [
        "if", "while", "until", "case", "function", "{", "[", "[[", "!",
    ]

    /// Reads a line, with the lines that continue it and its here-documents.
    mutating func line() throws(SyntaxDiagnostic) {
        while try !takeLineEnd() { try list() }
    }

    private mutating func takeLineEnd() throws(SyntaxDiagnostic) -> Bool {
        scanner.skipBlanks()
        guard scanner.take("\n") || scanner.current == nil else { return false }
        for document in pending { commands[document.command].input = .hereDocument(try body(of: document)) }
        pending = []
        return true
    }

    private mutating func skipLineEnds(before expected: String, from start: Int) throws(SyntaxDiagnostic) {
        while try takeLineEnd() {
            if scanner.current == nil { throw scanner.incomplete("\(expected) is missing.", from: start) }
        }
    }

    private mutating func list() throws(SyntaxDiagnostic) {
        if scanner.take(word: "for") { return try loop() }
        var link = HostCommand.Link.sequence
        while true {
            try command(link)
            if scanner.isAt("||") { throw scanner.unsupported("The operator ||") }
            link = scanner.take("&&") ? .and : scanner.take("|") ? .pipe : .sequence
            if link == .sequence { break }
            try skipLineEnds(before: "The next command", from: scanner.position - 1)
        }
        commands[commands.count - 1].isBackground = !scanner.take(";") && scanner.take("&")
    }

    private mutating func command(_ link: HostCommand.Link) throws(SyntaxDiagnostic) {
        guard commands.count < HostScript.maxCommands else { throw scanner.located(HostScript.tooLong) }
        var ahead = scanner
        if let keyword = Self.unsupportedKeywords.first(where: { ahead.take(word: $0) }) {
            throw scanner.unsupported("The keyword \(keyword)")
        }
        if ahead.take(word: "for") { throw scanner.unsupported("A loop after && or |") }
        let name = ahead.take(while: \.isNamePart)
        if !name.isEmpty, ahead.current == "=" { throw scanner.unsupported("Setting the variable \(name)") }
        var command = HostCommand(link: link, span: scanner.span)
        while true {
            if try !redirect(&command) {
                if scanner.isAtWordEnd { break }
                command.words += try scanner.fields()
            }
            command.span.end = scanner.position
            scanner.skipBlanks()
        }
        if scanner.isAt(anyOf: "()") {
            throw scanner.unsupported("An unquoted parenthesis", remedy: "Put JavaScript in quotes.")
        }
        guard !command.words.isEmpty else { throw unexpectedToken }
        commands.append(command)
    }

    private var unexpectedToken: SyntaxDiagnostic {
        let token = scanner.current.flatMap { $0 == "\n" ? nil : String($0) } ?? "newline"
        return SyntaxDiagnostic(scanner.span, "bash: syntax error near unexpected token `\(token)'")
    }

    /// Errors are always shown, so `2>&1` has no effect.
    private mutating func redirect(_ command: inout HostCommand) throws(SyntaxDiagnostic) -> Bool {
        if scanner.take(word: "2>&1") { return true }
        if let form = ["<<<", "1>", "2>", "&>", ">&"].first(where: { scanner.isAt($0) }) {
            throw scanner.unsupported("The redirection \(form)")
        }
        let start = scanner.position
        guard let form = ["<<-", "<<", "<", ">>", ">"].first(where: { scanner.take($0) }) else { return false }
        scanner.skipBlanks()
        let wordStart = scanner.position
        guard let word = try scanner.fields().first else { throw unexpectedToken }
        switch form {
        case "<": command.input = .file(word)
        case ">", ">>":
            command.output = word
            command.appends = form == ">>"
        default:
            pending.append(
                HereDocument(
                    command: commands.count, start: start, delimiter: word,
                    expands: word.utf8.count == scanner.position - wordStart, stripsTabs: form == "<<-"))
        }
        return true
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
    private mutating func loop() throws(SyntaxDiagnostic) {
        let start = scanner.position - "for".utf8.count
        guard depth < HostScript.maxDepth else { throw scanner.located(HostScript.tooDeep) }
        let otherForm = scanner.unsupported("This form of for", remedy: "Write: for x in a b c; do ...; done")
        var head: [String] = []
        scanner.skipBlanks()
        while !scanner.isAtWordEnd {
            head += try scanner.fields()
            scanner.skipBlanks()
        }
        guard head.count > 2, head[1] == "in", pending.isEmpty else { throw otherForm }
        _ = scanner.take(";")
        try skipLineEnds(before: "The do of this loop", from: start)
        guard scanner.take(word: "do") else { throw otherForm }
        let body = scanner.position
        depth += 1
        for value in head.dropFirst(2) {
            try scanner.countExpansion(scanner.position - body)
            scanner.position = body
            scanner.variables[head[0]] = value
            while true {
                try skipLineEnds(before: "The done of this loop", from: start)
                if scanner.take(word: "done") { break }
                try list()
            }
            guard pending.isEmpty else { throw otherForm }
        }
        depth -= 1
        scanner.skipBlanks()
        guard scanner.take(";") || scanner.current == nil || scanner.current == "\n" else { throw otherForm }
    }
}
