import PromQL
import Wording

/// Reads a valid template for expansion, and refuses what ShardLab cannot expand by name.
struct AlertTemplateParser {
    private typealias Term = AlertTemplate.Term
    private typealias Token = TemplateLexer.Token

    static let maxStages: Int = 10
    private static let functions: [String] = ["printf"] + Humanizer.allCases.map(\.rawValue)
    private static let escapes: [Unicode.Scalar: Unicode.Scalar] = ["n": "\n", "t": "\t", "\\": "\\", "\"": "\""]

    private var usesValue: Bool = false

    static func parse(_ tokens: [TemplateLexer.Token]) throws(PromQLError) -> AlertTemplate {
        var parser = AlertTemplateParser()
        var rest = tokens[...]
        var terms: [Term] = []
        while let token = rest.popFirst() {
            switch token.kind {
            case .text: terms.append(.text(token.text))
            case .comment: throw unsupported("A comment", at: token.offset)
            default:
                let action = rest.prefix { !$0.isSymbol("}}") }
                rest.removeFirst(action.count + 1)
                terms.append(try parser.pipeline(action, openedAt: token.offset))
            }
        }
        return AlertTemplate(terms: terms, usesValue: parser.usesValue)
    }

    static func unsupported(_ feature: String, at offset: Int, hint: String? = nil) -> PromQLError {
        PromQLError("\(feature) is template syntax that ShardLab does not support.", at: offset, hint: hint)
    }

    /// Each stage gets the one before it as its last argument.
    private mutating func pipeline(_ action: ArraySlice<Token>, openedAt start: Int) throws(PromQLError) -> Term {
        if action.contains(where: { $0.isSymbol(":=") || $0.isSymbol("=") }), action.first?.kind == .variable {
            throw Self.unsupported("An assignment", at: start)
        }
        let stages = action.split(omittingEmptySubsequences: false) { $0.isSymbol("|") }.map(Self.joiningFields)
        guard stages.count <= Self.maxStages else {
            throw PromQLError("A pipeline can have at most \(Self.maxStages) stages.", at: start)
        }
        var piped: Term?
        for words in stages {
            guard let first = words.first else { throw Self.unsupported("An empty stage", at: start) }
            piped = try stage(first, arguments: words.dropFirst(), piped: piped)
        }
        return piped ?? .text("")
    }

    /// Makes one token of `$labels` and `.job`.
    private static func joiningFields(_ tokens: ArraySlice<Token>) -> [Token] {
        var words: [Token] = []
        for token in tokens {
            if token.kind == .field, !token.followsSpace, let last = words.popLast() {
                words.append(
                    Token(kind: last.kind, text: last.text + token.text, offset: last.offset, followsSpace: true))
            } else {
                words.append(token)
            }
        }
        return words
    }

    private mutating func stage(_ first: Token, arguments: ArraySlice<Token>, piped: Term?) throws(PromQLError) -> Term
    {
        guard Self.functions.contains(first.text) else {
            let term = try operand(first)
            guard arguments.isEmpty, piped == nil else {
                throw PromQLError(
                    "\(first.text) is not a function.", at: first.offset,
                    hint: "Put each value into braces of its own, or pass it to a function, as in $value | humanize.")
            }
            return term
        }
        var operands: [Term] = []
        for word in arguments { operands.append(try operand(word)) }
        if let piped { operands.append(piped) }
        for case .allLabels in operands { throw Self.unsupported("Passing $labels to a function", at: first.offset) }
        if let humanizer = Humanizer(rawValue: first.text) {
            guard operands.count == 1 else {
                throw PromQLError("\(first.text) takes 1 argument, but got \(operands.count).", at: first.offset)
            }
            return .humanized(humanizer, operands[0])
        }
        guard case .text(let text) = operands.first else {
            throw PromQLError("printf needs a format in quotes, as in printf \"%.2f\" $value.", at: first.offset)
        }
        let format = try PrintfFormat(text, at: first.offset)
        guard format.valueCount == operands.count - 1 else {
            throw PromQLError(
                "This format takes \(counted(format.valueCount, "value")), but got \(operands.count - 1).",
                at: first.offset)
        }
        return .formatted(format, Array(operands.dropFirst()))
    }

    private mutating func operand(_ word: Token) throws(PromQLError) -> Term {
        if word.kind == .string { return .text(try Self.content(of: word)) }
        if word.text == "$value" || word.text == ".Value" {
            usesValue = true
            return .value
        }
        for labels in ["$labels", ".Labels"] {
            if word.text == labels { return .allLabels }
            let name = String(word.text.trimmingPrefix(labels + "."))
            if name != word.text, LabelSet.isName(name) { return .label(name) }
        }
        if word.kind == .symbol { throw Self.unsupported("A parenthesis", at: word.offset, hint: "Use | instead.") }
        throw Self.unsupported(
            "\"\(word.text)\"", at: word.offset, hint: "A label can have values such as $value and $labels.job.")
    }

    private static func content(of string: Token) throws(PromQLError) -> String {
        var rest = string.text.unicodeScalars.dropFirst().dropLast()
        if string.text.unicodeScalars.first == "`" { return String(rest) }
        var text = String.UnicodeScalarView()
        while let scalar = rest.popFirst() {
            guard let decoded = scalar == "\\" ? rest.popFirst().flatMap({ escapes[$0] }) : scalar else {
                throw unsupported(#"An escape other than \n, \t, \" and \\"#, at: string.offset)
            }
            text.append(decoded)
        }
        return String(text)
    }
}
