import LabFormat
import LabViews

/// Renders inline text as one line, before wrapping.
struct ProseLine {
    let surface: Surface
    let links: LinkHints

    func text(_ texts: [ProseText], _ paint: Paint? = nil) -> String {
        texts.map { text($0, paint) }.joined()
    }

    private func text(_ text: ProseText, _ paint: Paint?) -> String {
        switch text {
        case .text(let literal): painted(literal, paint)
        case .code(let literal): surface.hasColour ? painted(literal, .cyan) : "`\(painted(literal, nil))`"
        case .softBreak: " "
        case .lineBreak: "\n"
        case .emphasis(let inner): self.text(inner, paint ?? .italic)
        case .strong(let inner): self.text(inner, .bold)
        // Many terminals cannot strike text out, and unmarked it would read as valid.
        case .strikethrough(let inner):
            surface.isPlain ? "(deleted: \(self.text(inner)))" : "~~\(self.text(inner, .dim))~~"
        case .keyboard(let inner): surface.isPlain ? self.text(inner) : "[\(self.text(inner, .bold))]"
        case .checkbox(let isChecked): checkbox(isChecked)
        case .footnote(let number): surface.isPlain ? " (footnote \(number))" : surface.paint("[^\(number)]", .dim)
        case .link(let inner, let destination): link(inner, to: destination, paint)
        case .image(let inner, let destination, _): image(inner, at: destination, paint)
        }
    }

    private func checkbox(_ isChecked: Bool) -> String {
        if surface.isPlain { return isChecked ? "Done: " : "Not done: " }
        return isChecked ? surface.paint("[x]", .green) + " " : "[ ] "
    }

    private func link(_ inner: [ProseText], to destination: String, _ paint: Paint?) -> String {
        guard let hint = links.hint(for: destination, text: inner.plainText) else { return text(inner, paint) }
        return "\(text(inner, paint ?? .underlined)) \(painted("(\(hint))", paint))"
    }

    /// The path that is shown is relative to the labs folder.
    private func image(_ description: [ProseText], at destination: String, _ paint: Paint?) -> String {
        let folder = links.file.split(separator: "/").dropLast().map { "\($0)/" }.joined()
        let path = LabImage.path(of: destination).map { folder + $0 }
        let name = description.isEmpty ? "" : text(description, paint) + " "
        return "[Image: \(name)\(painted("(\(path ?? destination))", paint))]"
    }

    private func painted(_ literal: String, _ paint: Paint?) -> String {
        let text = TerminalText.cleanLine(literal)
        return paint.map { surface.paintWords(text, $0) } ?? text
    }
}
