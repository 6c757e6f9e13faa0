import ShellSyntax

/// A short output that is one document or a list of documents, split into their top-level fields.
struct PrintedDocuments {
    struct Field {
        let name: String
        /// As it is printed, on one line.
        let value: String
    }

    let isList: Bool
    let documents: [[Field]]

    private static let maxBytes = 8_000

    /// Nil for any other output.
    init?(_ output: String) {
        guard output.utf8.count <= Self.maxBytes else { return nil }
        let text: String = output.split(separator: "\n").map { $0.drop { $0 == " " } }.joined(separator: " ")
        let items: [Substring]? = Self.parts(of: text[...], between: "[", "]")
        let read: [[Field]?] = (items ?? [text[...]]).map(Self.fields)
        guard !read.isEmpty, read.allSatisfy({ $0 != nil }) else { return nil }
        (isList, documents) = (items != nil, read.compactMap(\.self))
    }

    /// The text of a string literal. Other values stay as they are printed, and so do strings with control characters.
    static func unquoted(_ printed: String) -> String {
        let text: String
        switch try? Parser.expression(printed).get().kind {
        case .string(let string)?: text = string
        case .template(let strings, let values)? where values.isEmpty: text = strings.joined()
        default: return printed
        }
        return text.unicodeScalars.contains { $0.properties.generalCategory == .control } ? printed : text
    }

    private static func fields(of document: Substring) -> [Field]? {
        guard let entries = parts(of: document, between: "{", "}"), !entries.isEmpty else { return nil }
        let fields: [Field] = entries.compactMap { entry in
            guard let name = split(entry, at: ":")?.first, name.endIndex < entry.endIndex else { return nil }
            return Field(name: unquoted(String(name)), value: String(entry[name.endIndex...].dropFirst(2)))
        }
        return fields.count == entries.count ? fields : nil
    }

    private static func parts(of text: Substring, between open: Character, _ close: Character) -> [Substring]? {
        guard text.count > 4, text.hasPrefix("\(open) "), text.hasSuffix(" \(close)") else { return nil }
        return split(text.dropFirst().dropLast(2), at: ",")?.map { $0.dropFirst() }
    }

    /// Splits outside of strings and brackets; nil if these do not match.
    private static func split(_ text: Substring, at separator: Character) -> [Substring]? {
        var (parts, start, depth, isEscaped): ([Substring], String.Index, Int, Bool) = ([], text.startIndex, 0, false)
        var quote: Character?
        for (index, character) in zip(text.indices, text) {
            if quote != nil {
                if character == quote, !isEscaped { quote = nil }
                isEscaped = character == "\\" && !isEscaped
            } else if "'\"`".contains(character) {
                quote = character
            } else if "{[(".contains(character) {
                depth += 1
            } else if "}])".contains(character) {
                depth -= 1
                if depth < 0 { return nil }
            } else if character == separator, depth == 0 {
                parts.append(text[start..<index])
                start = text.index(after: index)
            }
        }
        return depth == 0 && quote == nil ? parts + [text[start...]] : nil
    }
}
