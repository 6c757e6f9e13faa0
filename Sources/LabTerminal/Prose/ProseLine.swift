package import LabFormat
package import LabViews

/// Text within a paragraph as one line, still to be wrapped.
package struct ProseLine {
    package let surface: Surface
    let substitute: (String) -> String

    package init(surface: Surface, substitute: @escaping (String) -> String) {
        self.surface = surface
        self.substitute = substitute
    }

    package func text(_ texts: [ProseText], _ paint: Paint? = nil) -> String {
        texts.map { text($0, paint) }.joined()
    }

    private func text(_ text: ProseText, _ paint: Paint?) -> String {
        switch text {
        case .text(let literal): return painted(clean(literal), paint)
        case .code(let literal):
            let code = clean(literal)
            return surface.hasColour ? painted(code, .cyan) : "`\(code)`"
        case .softBreak: return " "
        case .lineBreak: return "\n"
        case .emphasis(let inner): return self.text(inner, paint ?? .italic)
        case .strong(let inner): return self.text(inner, .bold)
        case .strikethrough(let inner): return "~\(self.text(inner, paint))~"
        case .keyboard(let inner): return self.text(inner, .bold)
        case .checkbox(let isChecked): return isChecked ? "[x] " : "[ ] "
        case .footnote(let number): return "[\(number)]"
        case .link(let inner, let destination): return link(inner, to: destination, paint)
        case .image(let inner, _, _): return "[image: \(self.text(inner, paint))]"
        }
    }

    /// The address follows the link's text if it is a web address that differs from the text.
    private func link(_ inner: [ProseText], to destination: String, _ paint: Paint?) -> String {
        let words = text(inner, paint ?? .underlined)
        let plainWords = ProseLine(surface: .plain, substitute: substitute).text(inner)
        guard destination.hasPrefix("http"), plainWords != destination else { return words }
        return "\(words) (\(TerminalText.cleanLine(destination)))"
    }

    private func clean(_ literal: String) -> String { TerminalText.cleanLine(substitute(literal)) }

    private func painted(_ text: String, _ paint: Paint?) -> String {
        paint.map { surface.paintWords(text, $0) } ?? text
    }
}
