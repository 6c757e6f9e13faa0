import LabViews
import ShellSyntax

extension Markup {
    /// Colouring a long text would make the page several times as large.
    private static let maxHighlights = 400

    /// An input. Colon commands are not JavaScript, and get no colours.
    static func typed(_ text: String) -> Markup { text.first == ":" ? .text(text) : .highlighted(text) }

    /// A command or a printed value in colours.
    static func highlighted(_ text: String) -> Markup {
        let bytes = Array(text.utf8)
        var markup: Markup = ""
        var position = 0
        func piece(to end: Int) -> String {
            defer { position = end }
            return String(decoding: bytes[position..<end], as: UTF8.self)
        }
        for highlight in Highlight.all(in: text).prefix(maxHighlights) {
            let before = piece(to: highlight.span.start)
            markup += "\(before)<span class=\"\(highlight.kind.className)\">\(piece(to: highlight.span.end))</span>"
        }
        return "\(markup)\(piece(to: bytes.count))"
    }
}

extension Highlight.Kind {
    fileprivate var className: String {
        switch self {
        case .keyword: "hl-keyword"
        case .function: "hl-function"
        case .string: "hl-string"
        case .constant: "hl-constant"
        case .comment: "hl-comment"
        }
    }
}
