/// An HTML tag that libcmark has recognised.
struct HTMLTag {
    let source: String
    /// In lower case; empty for a declaration such as `<!DOCTYPE>`.
    let name: String
    let isClosing: Bool

    init(_ source: String) {
        self.source = source
        let start = Array(source.utf8.prefix(64))
        name = Self.name(at: start[...]) ?? ""
        isClosing = start.starts(with: "</".utf8)
    }

    /// The name of the opening or closing tag with which a text starts.
    static func name(at text: ArraySlice<UInt8>) -> String? {
        guard text.first == Byte.lessThan else { return nil }
        let rest = text.dropFirst(text.starts(with: "</".utf8) ? 2 : 1)
        let name = rest.prefix { Byte.isAlphanumeric($0) || $0 == Byte.dash }
        guard !name.isEmpty, " \t\n/>".utf8.contains(text[name.endIndex...].first ?? Byte.space) else { return nil }
        return String(decoding: name, as: UTF8.self).lowercased()
    }

    /// The value of an attribute; empty if it has none.
    subscript(attribute: String) -> String? {
        var rest = Array(source.utf8).dropLast().drop { $0 > Byte.space }
        while true {
            rest = rest.drop { $0 <= Byte.space || $0 == Byte.slash }
            guard !rest.isEmpty else { return nil }
            let key = rest.prefix { $0 > Byte.space && $0 != Byte.equals && $0 != Byte.slash }
            rest = rest[key.endIndex...].drop { $0 <= Byte.space }
            let value = rest.first == Byte.equals ? Self.takeValue(from: &rest) : []
            if String(decoding: key, as: UTF8.self).lowercased() == attribute { return Self.decoded(value) }
        }
    }

    private static func takeValue(from rest: inout ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        rest = rest.dropFirst().drop { $0 <= Byte.space }
        let quote = rest.first == Byte.quote || rest.first == Byte.apostrophe ? rest.popFirst() : nil
        let value = rest.prefix { quote == nil ? $0 > Byte.space : $0 != quote }
        rest = rest[value.endIndex...].dropFirst()
        return value
    }

    /// libcmark decodes the entities; all other punctuation is escaped for it.
    private static func decoded(_ value: ArraySlice<UInt8>) -> String {
        let line = value.map { max($0, Byte.space) }
        guard line.contains(Byte.ampersand) else { return String(decoding: line, as: UTF8.self) }
        let escaped = line.flatMap { Byte.isPunctuation($0) && !"&#;".utf8.contains($0) ? [Byte.backslash, $0] : [$0] }
        var text = ""
        CommonMark.parse([Byte.bar] + escaped) { $0.walk { text += $0.literal } }
        return String(text.unicodeScalars.dropFirst())
    }
}
