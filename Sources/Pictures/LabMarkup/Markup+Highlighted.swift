import LabFormat
package import LabViews
import ShellSyntax

extension Markup {
    /// A highlighted input. Colon commands are not JavaScript, so they are not highlighted.
    package static func typed(_ text: String) -> Markup { text.first == ":" ? .text(text) : .highlighted(text) }

    /// A command or a printed value with syntax highlighting.
    package static func highlighted(_ text: String) -> Markup { coloured(CodePiece.all(in: text, language: "mongosh")) }

    static func coloured(_ pieces: [CodePiece]) -> Markup {
        "\(pieces.map { piece in piece.kind.map { span(piece.text, $0) } ?? .text(piece.text) })"
    }

    private static func span(_ text: String, _ kind: Highlight.Kind) -> Markup {
        "<span class=\"\(kind.className)\">\(text)</span>"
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
