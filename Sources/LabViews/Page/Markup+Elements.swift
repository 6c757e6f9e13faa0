extension Markup {
    private init(source: String) { self.init(utf8: Array(source.utf8)) }

    /// An element with its attributes in the given order. `name` and attribute names must be constants.
    package static func element(
        _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String> = [:], _ children: [Markup] = []
    ) -> Markup {
        element(name, attributes: attributes.map { ($0, $1) }, children)
    }

    /// For attributes that not every such element has.
    package static func element(
        _ name: StaticString, attributes: [(StaticString, String)], _ children: [Markup] = []
    ) -> Markup {
        let inside = children.map(\.source).joined()
        return Markup(source: "<\(name)\(written(attributes))>\(inside)</\(name)>")
    }

    private static func written(_ attributes: [(StaticString, String)]) -> String {
        attributes.map { " \($0)=\"\(MarkupText.escaped($1))\"" }.joined()
    }

    /// An element with text.
    package static func element(
        _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String> = [:], _ text: String
    ) -> Markup {
        element(name, attributes, [.text(text)])
    }

    /// A void element.
    package static func void(
        _ name: StaticString, _ attributes: KeyValuePairs<StaticString, String> = [:]
    ) -> Markup {
        void(name, attributes: attributes.map { ($0, $1) })
    }

    package static func void(_ name: StaticString, attributes: [(StaticString, String)]) -> Markup {
        Markup(source: "<\(name)\(written(attributes))>")
    }

    /// A lab's text, in which backticks enclose code.
    package static func prose(_ text: String) -> [Markup] {
        let parts = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        // An odd number of backticks encloses nothing.
        guard parts.count % 2 == 1 else { return code(text) }
        return parts.enumerated().flatMap { $0 % 2 == 1 ? [.element("code", [:], code($1))] : code($1) }
    }

    /// Commands and output. Words that are too long for a narrow page break behind punctuation, not within a name.
    package static func code(_ text: String) -> [Markup] {
        var parts: [Markup] = []
        var plain = ""
        for word in text.split(omittingEmptySubsequences: false, whereSeparator: { $0 == " " || $0 == "\n" }) {
            if word.count <= longestWord {
                plain += word
            } else {
                parts += [.text(plain), .element("span", ["class": "long"], pieces(of: word))]
                plain = ""
            }
            if word.endIndex < text.endIndex { plain.append(text[word.endIndex]) }
        }
        return parts + [.text(plain)]
    }

    /// Characters that fit into a line on a phone.
    private static let longestWord = 24

    private static func pieces(of word: Substring) -> [Markup] {
        var pieces: [Markup] = []
        var piece = ""
        for character in word {
            piece.append(character)
            guard ".,;:=/([{".contains(character) else { continue }
            pieces += [.text(piece), .void("wbr")]
            piece = ""
        }
        return pieces + [.text(piece)]
    }

    /// SVG from this module, whose texts are already escaped.
    static func drawn(_ elements: [String]) -> Markup { Markup(source: "\n" + elements.joined(separator: "\n") + "\n") }

    /// Constant style sheets.
    static func style(_ sheets: StaticString...) -> Markup {
        Markup(source: "<style>\n\(sheets.map { "\($0)" }.joined(separator: "\n"))</style>")
    }

    package static func joined(_ parts: [Markup]) -> Markup {
        Markup(source: parts.map(\.source).joined(separator: "\n"))
    }
}

extension MarkupText {
    static func escaped(_ text: String) -> String { Markup.text(text).source }
}
