import Signatures

extension Shell {
    /// The options that may come next in the document at the line's end: `replicas` in `databases.create({ re`; nil if
    /// the line is elsewhere.
    func options(openIn before: String) -> [String]? {
        guard let paren = before.lastIndex(of: "("), let chain = Self.chain(before[..<paren]), chain.count == 2,
            let method = Tables.byName[chain[0]]?.method(chain[1]),
            let path = OpenDocument.path(in: before[before.index(after: paren)...])
        else { return nil }
        var options = method.parameters.flatMap { $0.options ?? [] }
        for name in path {
            guard let option = options.first(where: { $0.name == name }) else { return nil }
            options = option.inner
        }
        return options.isEmpty ? nil : options.filter { !$0.isHidden }.map(\.name)
    }
}

/// Scans an incomplete argument list to find the open document, and whether a field name comes next.
private enum OpenDocument {
    /// The names of the fields that lead to the innermost open document: `["behavior"]` for `"web", { behavior: { `.
    static func path(in text: Substring) -> [String]? {
        var brackets: [Character] = []
        var path: [String] = []
        var name = ""
        var expectsName = false
        var quote: Character?
        for character in text {
            if let open = quote {
                if character == open { quote = nil }
                continue
            }
            switch character {
            case "\"", "'": quote = character
            case "{":
                brackets.append(character)
                path.append(name)
                (name, expectsName) = ("", true)
            case "}":
                _ = brackets.popLast()
                // Further documents of the same array belong to the same field.
                (name, expectsName) = (path.popLast() ?? "", false)
            case "[": brackets.append(character)
            case "]": _ = brackets.popLast()
            case ",": if brackets.last == "{" { (name, expectsName) = ("", true) }
            case ":": expectsName = false
            case " ": continue
            default: if expectsName { name.append(character) }
            }
        }
        return quote == nil && expectsName && name.isEmpty ? Array(path.dropFirst()) : nil
    }
}
