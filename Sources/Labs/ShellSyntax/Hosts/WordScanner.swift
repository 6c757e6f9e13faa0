/// Reads the words of a command line as bash does: quotes, backslashes and variables.
struct WordScanner {
    let bytes: [UInt8]
    var position = 0
    var variables: [String: String] = [:]
    /// `$0`, `$1` and so on.
    var arguments: [String] = []
    /// The first variable without a value, until the parser moves it to its command.
    var unsetVariable: String?
    /// Whether only quotes, backslashes and white space have a meaning.
    var isLiteral = false
    /// The bytes that variables and repeated loop bodies have added.
    var expandedBytes = 0

    static let maxExpandedBytes = 256 << 10
    static let tooLarge = SyntaxDiagnostic(
        message: "Loops and variables add more than \(maxExpandedBytes / 1024) KiB to this.")

    /// The byte at the position. Those outside of ASCII have no meaning, and all look the same.
    var current: Unicode.Scalar? {
        guard position < bytes.count else { return nil }
        return bytes[position] < 0x80 ? Unicode.Scalar(bytes[position]) : "\u{FFFD}"
    }

    var isAtWordEnd: Bool { current?.properties.isWhitespace ?? true || (!isLiteral && isAt(anyOf: ";&|<>()")) }

    func isAt(_ text: String) -> Bool { bytes[position...].starts(with: text.utf8) }

    func isAt(anyOf characters: String) -> Bool { position < bytes.count && characters.utf8.contains(bytes[position]) }

    mutating func take(_ text: String) -> Bool {
        guard isAt(text) else { return false }
        position += text.utf8.count
        return true
    }

    mutating func take(word: String) -> Bool {
        let start = position
        if take(word), isAtWordEnd { return true }
        position = start
        return false
    }

    mutating func take(while matches: (Unicode.Scalar) -> Bool) -> String {
        let start = position
        while let current, matches(current) { position += 1 }
        return String(decoding: bytes[start..<position], as: UTF8.self)
    }

    /// Skips spaces, continued line ends and a comment.
    mutating func skipBlanks() {
        repeat { _ = take { $0 != "\n" && $0.properties.isWhitespace } } while take("\\\n") || take("\\\r\n")
        if current == "#" { _ = take { $0 != "\n" } }
    }

    /// Reads one word, which an unquoted variable can turn into several or none.
    ///
    /// - Parameter splits: False for the value of an assignment.
    mutating func fields(splits: Bool = true) throws(SyntaxDiagnostic) -> [String] {
        if splits, !isLiteral, take(word: "\"$@\"") {
            try countExpansion(arguments.reduce(0) { $0 + $1.utf8.count + 1 })
            return Array(arguments.dropFirst())
        }
        if !splits, variables["PWD"] == nil, ["$PWD", "${PWD}", "\"$PWD", "\"${PWD}"].contains(where: { isAt($0) }) {
            throw unsupported("Storing $PWD in a variable", remedy: "Write the path instead.")
        }
        var fields: [[UInt8]] = []
        var field: [UInt8] = []
        var isQuoted = false
        var braces = BraceList.outside
        while !isAtWordEnd {
            if take("\\\n") || take("\\\r\n") { continue }
            if isAt(anyOf: "'\"") {
                field += try quoted()
                isQuoted = true
            } else if let value = try expansion(isQuoted: false) {
                for byte in value.utf8 {
                    if !byte.isWhitespace || !splits {
                        field.append(byte)
                    } else if isQuoted || !field.isEmpty {
                        fields.append(field)
                        field = []
                        isQuoted = false
                    }
                }
            } else {
                if !take("\\"), !isLiteral { try refusePattern(&braces) }
                guard current != nil else { throw incomplete("Nothing follows this backslash.", from: position - 1) }
                field.append(bytes[position])
                position += 1
            }
        }
        if isQuoted || !field.isEmpty { fields.append(field) }
        return fields.map { String(decoding: $0, as: UTF8.self) }
    }

    /// How much of `{a,b}` or `{1..3}` has been read.
    private enum BraceList {
        case outside, opened, separated
    }

    private func refusePattern(_ braces: inout BraceList) throws(SyntaxDiagnostic) {
        if braces == .outside, current == "{" { braces = .opened }
        if braces == .opened, current == "," || isAt("..") { braces = .separated }
        if braces == .separated, current == "}" {
            throw unsupported("Brace expansion", remedy: "Write out each word, or put the text in quotes.")
        }
    }

    private mutating func quoted() throws(SyntaxDiagnostic) -> [UInt8] {
        let start = position
        let quote = current == "'" ? "'" : "\""
        position += 1
        let text = quote == "'" ? Array(take { $0 != "'" }.utf8) : try expandedText(until: "\"")
        guard take(quote) else { throw incomplete("This \(quote) is not closed.", from: start) }
        return text
    }

    /// Reads the text between double quotes, or a line of a here-document.
    mutating func expandedText(until end: Unicode.Scalar) throws(SyntaxDiagnostic) -> [UInt8] {
        var text: [UInt8] = []
        while current != nil, current != end {
            if let value = try expansion(isQuoted: true) {
                text += value.utf8
            } else if !take("\\\n") {
                if take("\\"), !isAt(anyOf: "$`\\"), current != end { position -= 1 }
                text.append(bytes[position])
                position += 1
            }
        }
        return text
    }

    /// The value of the variable at the position, if there is one.
    private mutating func expansion(isQuoted: Bool) throws(SyntaxDiagnostic) -> String? {
        guard !isLiteral, isAt(anyOf: "$`") else { return nil }
        if isAt("$(") || isAt("`") {
            throw unsupported("Command substitution", remedy: "Write the value instead of $(...) or `...`.")
        }
        let start = position
        position += 1
        let isBraced = take("{")
        let name = takeVariableName(isBraced: isBraced)
        if name.isEmpty, !isBraced, !isAt(anyOf: "?!$#*-["), isQuoted || !isAt(anyOf: "'\"") { return "$" }
        var value = self.value(of: name)
        if isBraced, take(":-") {
            let fallback = take { !"}$`'\"\\\n".unicodeScalars.contains($0) }
            if value ?? "" == "" { value = fallback }
        }
        guard !name.isEmpty, !isBraced || take("}") else {
            let form = String(decoding: bytes[start...].prefix(position - start + 1), as: UTF8.self)
            throw unsupported("The expansion \(form)", remedy: "Write the value instead.")
        }
        if value == nil { unsetVariable = unsetVariable ?? name }
        try countExpansion(value?.utf8.count ?? 0)
        return value ?? ""
    }

    private mutating func takeVariableName(isBraced: Bool) -> String {
        guard let first = current, isAt(anyOf: isBraced ? "@" : "@0123456789") else { return take(while: \.isNamePart) }
        position += 1
        return String(first)
    }

    private func value(of name: String) -> String? {
        if name == "@" { return arguments.dropFirst().joined(separator: " ") }
        // The parser does not know the directories, so these two stand for their short forms.
        return Int(name).map { arguments.dropFirst($0).first } ?? variables[name] ?? ["PWD": ".", "HOME": "~"][name]
    }

    /// Reads `NAME=`.
    mutating func takeAssignedName() -> String? {
        let start = position
        let name = take(while: \.isNamePart)
        if name.first?.isNumber == false, take("=") { return name }
        position = start
        return nil
    }

    mutating func countExpansion(_ count: Int) throws(SyntaxDiagnostic) {
        expandedBytes += count
        if expandedBytes > Self.maxExpandedBytes { throw located(Self.tooLarge) }
    }

    var span: SourceSpan { SourceSpan(start: position, end: min(position + 1, bytes.count)) }

    func unsupported(_ what: String, remedy: String = "help(\"hosts\") lists the syntax.") -> SyntaxDiagnostic {
        located(SyntaxDiagnostic(unsupported: what, remedy: remedy))
    }

    func located(_ problem: SyntaxDiagnostic) -> SyntaxDiagnostic {
        SyntaxDiagnostic(span, problem.message, remedy: problem.remedy)
    }

    func incomplete(_ message: String, from start: Int) -> SyntaxDiagnostic {
        var problem = SyntaxDiagnostic(SourceSpan(start: start, end: start + 1), message)
        problem.needsMoreLines = true
        return problem
    }
}

extension Unicode.Scalar {
    /// Whether it can be part of a variable's name in bash.
    var isNamePart: Bool { isASCII && self != "$" && UInt8(value).isNamePart }
}
