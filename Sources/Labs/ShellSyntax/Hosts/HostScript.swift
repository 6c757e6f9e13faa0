/// Command lines for a simulated host, in a small subset of bash.
///
/// Variables are expanded and `for` loops unrolled while parsing, so a script is a flat list of commands with literal
/// words.
package struct HostScript: Sendable, Hashable {
    package let commands: [HostCommand]
    /// What its loops and variables have added to its text.
    var expandedBytes = 0
    /// The input that a typed line is part of, and where the line starts.
    var input: [UInt8] = []
    var start: Int = 0

    /// The limit on the commands of a script, with its loops unrolled.
    package static let maxCommands = 1_000
    /// The limit on nested loops, and on commands that run other commands, such as `ssh` and scripts.
    package static let maxDepth = 10
    /// Each command has its own copy of the exported ones.
    static let maxVariables: Int = 256

    /// Checks only the syntax; `validate` checks programs and options.
    package static func parse(
        _ text: String, variables: [String: String] = [:], arguments: [String] = []
    ) throws(SyntaxDiagnostic) -> HostScript {
        var parser = HostParser(
            scanner: WordScanner(bytes: Array(text.utf8), variables: variables, arguments: arguments))
        while parser.scanner.current != nil { try parser.line() }
        return parser.script
    }

    /// A typed line with the values that earlier lines have exported. Unlike a script, it needs all its variables.
    package func expanding(_ variables: [String: String]) throws(SyntaxDiagnostic) -> HostScript {
        var script = self
        if !variables.isEmpty {
            var parser = HostParser(scanner: WordScanner(bytes: input, position: start, variables: variables))
            try parser.line()
            script = parser.script
            try script.validate()
        }
        for command in script.commands {
            guard var problem = command.unsetVariable.map(Self.unset) else { continue }
            problem.span = command.span
            throw problem
        }
        return script
    }

    /// Splits a text at white space and removes quotes and backslashes, as Compose does with `command`.
    package static func words(of text: String) throws(SyntaxDiagnostic) -> [String] {
        var scanner = WordScanner(bytes: Array(text.utf8), isLiteral: true)
        var words: [String] = []
        while true {
            while scanner.current?.properties.isWhitespace == true || scanner.isAt("\\\n") { scanner.position += 1 }
            guard scanner.current != nil else { return words }
            words += try scanner.fields()
        }
    }

    /// The inverse of `words(of:)`.
    package static func joined(_ words: [String]) -> String {
        words.map { word in
            let isPlain = word.unicodeScalars.allSatisfy { $0.isNamePart || "-./:,=@".unicodeScalars.contains($0) }
            if isPlain, !word.isEmpty { return word }
            return "'" + word.unicodeScalars.map { $0 == "'" ? "'\"'\"'" : String($0) }.joined() + "'"
        }.joined(separator: " ")
    }

    /// Throws for the first unsupported program or option, also inside `ssh`, `docker exec` and `bash -c`.
    ///
    /// - Returns: The bytes that all loops and variables have added.
    @discardableResult
    package func validate() throws(SyntaxDiagnostic) -> Int {
        var total = (commands: 0, bytes: 0)
        try validate(depth: 0, total: &total)
        return total.bytes
    }

    private func validate(depth: Int, total: inout (commands: Int, bytes: Int)) throws(SyntaxDiagnostic) {
        total.bytes += expandedBytes
        for command in commands {
            do throws(SyntaxDiagnostic) {
                total.commands += 1
                guard total.commands <= Self.maxCommands else { throw Self.tooLong }
                guard total.bytes <= WordScanner.maxExpandedBytes else { throw WordScanner.tooLarge }
                guard depth <= Self.maxDepth else { throw Self.tooDeep }
                // A variable may have a value by the time that the command runs.
                guard command.loop == nil, command.unsetVariable == nil else { continue }
                let call = try ProgramCall(command.words)
                if command.link == .pipe, !call.program.readsInput {
                    throw SyntaxDiagnostic(
                        unsupported: "A pipe into \(call.program.rawValue)",
                        remedy: "Pipe into mongosh, mongorestore, grep or tail.")
                }
                do throws(SyntaxDiagnostic) {
                    try call.innerScript()?.validate(depth: depth + 1, total: &total)
                } catch {
                    guard let text = call.commandText, text.utf8.contains(0x0A) else { throw error }
                    throw error.located(in: text, named: "bash -c")
                }
            } catch {
                throw SyntaxDiagnostic(command.span, error.message, remedy: error.remedy)
            }
        }
    }

    static func unset(_ name: String) -> SyntaxDiagnostic {
        SyntaxDiagnostic(
            message: "The variable $\(name) is not set.",
            remedy: "Set it with export. To keep the $, write \\$\(name), or use single quotes or <<'EOF'.")
    }

    static let tooLong = SyntaxDiagnostic(
        message: "This has more than \(maxCommands) commands.", remedy: "Split it into smaller scripts.")
    package static let tooDeep = SyntaxDiagnostic(
        message: "Commands are nested more than \(maxDepth) levels deep.", remedy: "Does a script call itself?")
}

extension HostScript {
    /// A script of one command.
    package init(words: [String]) { commands = [HostCommand(words: words)] }
}

package struct HostCommand: Sendable, Hashable {
    /// How a command follows the previous one.
    package enum Link: Sendable, Hashable {
        /// After `;`, `&` or a line end.
        case sequence
        case and
        case or
        case pipe
    }

    package enum Input: Sendable, Hashable {
        case file(String)
        case hereDocument(String)
    }

    /// The commands of its condition, and then those of its body, follow the command that has the loop.
    package struct Loop: Sendable, Hashable {
        package let isUntil: Bool
        package let conditionCount: Int
        package let bodyCount: Int
    }

    package var words: [String] = []
    package var link: Link = .sequence
    /// Whether `!` inverts the status of the pipeline that it starts.
    package var isNegated: Bool = false
    package var loop: Loop?
    /// The exported variables; nil if they are those of the caller.
    package var environment: [String: String]?
    /// A variable that it uses, and that was expanded to nothing.
    package var unsetVariable: String?
    package var input: Input?
    /// The file after `>` or `>>`.
    package var output: String?
    package var appends = false
    /// Whether its standard error goes to `/dev/null`.
    package var discardsErrors: Bool = false
    package var isBackground = false
    /// Without the body of a here-document.
    package var span = SourceSpan(start: 0, end: 0)
}

extension SyntaxDiagnostic {
    /// Used where only the caller knows the span.
    init(message: String, remedy: String = "") { self.init(SourceSpan(start: 0, end: 0), message, remedy: remedy) }

    /// Names the file and the line in the message.
    package func located(in text: String, named name: String) -> SyntaxDiagnostic {
        SyntaxDiagnostic(span, "\(name): line \(SourceText(text).line(of: span.start)): \(message)", remedy: remedy)
    }

    init(unsupported what: String, remedy: String) {
        self.init(message: "\(what) is not supported on simulated hosts.", remedy: remedy)
    }
}
