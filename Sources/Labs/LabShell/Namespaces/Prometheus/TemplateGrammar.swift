import PromQL
import Wording

/// Checks a template as `promtool check rules` does: its syntax, and the names of its functions and variables.
struct TemplateGrammar {
    typealias Token = TemplateLexer.Token

    private enum Ending {
        case file, end, `else`
    }

    static let maxDepth: Int = 20
    private static let functions: [String] =
        Humanizer.allCases.map(\.rawValue) + [
            "and", "args", "call", "eq", "externalURL", "first", "ge", "graphLink", "gt", "html", "index", "js",
            "label", "le", "len", "lt", "match", "ne", "not", "or", "parseDuration", "pathPrefix", "print", "printf",
            "println", "query", "reReplaceAll", "safeHtml", "slice", "sortByLabel", "stripDomain", "stripPort",
            "strvalue", "tableLink", "title", "toLower", "toTime", "toUpper", "urlquery", "value",
        ]
    private static let functionsOfVersion3: [String] = ["now", "toDuration", "urlQueryEscape"]
    private static let keywords: [String] = [
        "block", "break", "continue", "define", "else", "end", "if", "range", "template", "with",
    ]

    private var rest: ArraySlice<Token>
    private var variables: [String] = ["$", "$labels", "$externalLabels", "$externalURL", "$value"]
    private var isInRange: Bool = false
    /// The names of the defined templates that are not empty.
    private var definitions: Set<String> = []

    static func check(_ tokens: [Token]) throws(PromQLError) {
        var grammar = TemplateGrammar(rest: tokens[...])
        let (ending, offset) = try grammar.list(depth: 0)
        guard ending == .file else { throw PromQLError("There is no if, range or with before this.", at: offset) }
    }

    /// Reads text and actions, up to and including `{{ end }}` or the word `else`.
    private mutating func list(depth: Int) throws(PromQLError) -> (ending: Ending, offset: Int) {
        while let token = rest.popFirst() {
            guard token.isSymbol("{{") else { continue }
            guard next.kind == .name, Self.keywords.contains(next.text) else {
                try pipeline(until: "}}", depth: depth)
                continue
            }
            let keyword = rest.removeFirst()
            switch keyword.text {
            case "else": return (.else, keyword.offset)
            case "end":
                try expect("}}")
                return (.end, keyword.offset)
            case "break", "continue":
                guard isInRange else { throw PromQLError("\(keyword.text) must be in a range.", at: keyword.offset) }
                try expect("}}")
            case "define", "block": try definition(keyword, depth: depth + 1)
            case "template":
                _ = try templateName()
                if !take("}}") { try pipeline(until: "}}", depth: depth) }
            default: try control(keyword, depth: depth + 1)
            }
        }
        return (.file, 0)
    }

    private mutating func control(_ keyword: Token, depth: Int) throws(PromQLError) {
        let outerCount = variables.count
        let wasInRange = isInRange
        var ending: Ending
        repeat {
            try pipeline(until: "}}", depth: depth, isRange: keyword.text == "range")
            isInRange = wasInRange || keyword.text == "range"
            ending = try list(depth: depth).ending
            isInRange = wasInRange
        } while ending == .else && keyword.text == "if" && take("if", kind: .name)
        if ending == .else {
            try expect("}}")
            ending = try list(depth: depth).ending
        }
        guard ending == .end else { throw Self.missingEnd(of: keyword) }
        variables.removeLast(variables.count - outerCount)
    }

    private mutating func definition(_ keyword: Token, depth: Int) throws(PromQLError) {
        let name = try templateName()
        if keyword.text == "block" {
            try pipeline(until: "}}", depth: depth)
        } else {
            guard depth == 1 else { throw PromQLError("define cannot be nested.", at: keyword.offset) }
            try expect("}}")
        }
        var body = TemplateGrammar(rest: rest, variables: ["$"], definitions: definitions)
        guard try body.list(depth: depth).ending == .end else { throw Self.missingEnd(of: keyword) }
        let isEmpty = rest[..<body.rest.startIndex].dropLast(3).allSatisfy { token in
            token.kind == .comment || token.kind == .text && token.text.allSatisfy(\.isWhitespace)
        }
        rest = body.rest
        definitions = body.definitions
        guard isEmpty || definitions.insert(name).inserted else {
            throw PromQLError("The template \(name) is already defined.", at: keyword.offset)
        }
    }

    private mutating func templateName() throws(PromQLError) -> String {
        guard next.kind == .string else { throw PromQLError("Expected a name in double quotes.", at: next.offset) }
        return String(rest.removeFirst().text.dropFirst().dropLast())
    }

    private mutating func pipeline(until closing: String, depth: Int, isRange: Bool = false) throws(PromQLError) {
        guard depth <= Self.maxDepth else {
            throw PromQLError("A template can be nested at most \(Self.maxDepth) levels deep.", at: next.offset)
        }
        if isRange, takeDeclaration(before: [","]), next.kind != .variable { throw unexpected }
        _ = takeDeclaration(before: [":=", "="])
        while true {
            try operand(depth: depth)
            while !next.isSymbol(closing), !next.isSymbol("|") {
                guard next.followsSpace else {
                    throw PromQLError("Expected a space or \(closing) here.", at: next.offset)
                }
                try operand(depth: depth)
            }
            _ = take("|")
            if take(closing) { return }
            guard next.kind != .constant, next.kind != .string else {
                throw PromQLError("\(next.text) is not a function.", at: next.offset)
            }
        }
    }

    private mutating func takeDeclaration(before symbols: [String]) -> Bool {
        guard next.kind == .variable, symbols.contains(where: rest[rest.startIndex + 1].isSymbol) else { return false }
        variables.append(next.text)
        rest.removeFirst(2)
        return true
    }

    private mutating func operand(depth: Int) throws(PromQLError) {
        let token = next
        if take("(") {
            try pipeline(until: ")", depth: depth + 1)
        } else {
            switch token.kind {
            case .name where !Self.functions.contains(token.text), .variable where !variables.contains(token.text):
                throw undefined(token)
            case .symbol: throw unexpected
            default: rest.removeFirst()
            }
        }
        guard token.kind != .constant, token.kind != .string else { return }
        while next.kind == .field, !next.followsSpace { rest.removeFirst() }
    }

    private func undefined(_ token: Token) -> PromQLError {
        if Self.keywords.contains(token.text) { return unexpected }
        if Self.functionsOfVersion3.contains(token.text) {
            return PromQLError("\(token.text) needs Prometheus 3, and ShardLab does not support it.", at: token.offset)
        }
        let suggestion = nearest(token.text, in: variables.dropFirst().suffix(100) + Self.functions)
        return PromQLError(
            "The \(token.kind == .variable ? "variable" : "function") \(token.text) is not defined.", at: token.offset,
            hint: suggestion.map { "Did you mean \($0)?" } ?? "Write $value, or $labels and a name, as in $labels.job.")
    }

    private static func missingEnd(of keyword: Token) -> PromQLError {
        PromQLError("This \(keyword.text) needs {{ end }}.", at: keyword.offset)
    }

    private var unexpected: PromQLError {
        PromQLError(
            next.isSymbol("}}") ? "A value is missing here." : "\(next.text) is not allowed here.", at: next.offset)
    }

    /// Inside an action there is always a next token, because the lexer has found its closing braces.
    private var next: Token { rest[rest.startIndex] }

    private mutating func expect(_ symbol: String) throws(PromQLError) {
        guard take(symbol) else { throw PromQLError("Expected \(symbol) here.", at: next.offset) }
    }

    private mutating func take(_ text: String, kind: Token.Kind = .symbol) -> Bool {
        guard next.kind == kind, next.text == text else { return false }
        rest.removeFirst()
        return true
    }
}
