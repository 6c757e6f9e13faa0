import LabFormat
package import LabViews
import ShellSyntax

extension Markup {
    /// A highlighted input. Colon commands are not JavaScript, so they are not highlighted.
    package static func typed(_ text: String) -> Markup { text.first == ":" ? .text(text) : .highlighted(text) }

    /// A command or a printed value with syntax highlighting.
    package static func highlighted(_ text: String) -> Markup { coloured(CodePiece.all(in: text, language: "mongosh")) }

    static func coloured(_ pieces: [CodePiece]) -> Markup {
        let parts = pieces.map { piece -> Markup in
            if let kind = piece.kind { return span(piece.text, kind) }
            // A chain of calls that is longer than the line would otherwise break within a name.
            return "\(wholeNames(piece.text))\(if: piece.text.hasSuffix(".") || piece.text.hasSuffix("("), "<wbr>")"
        }
        return "\(parts)"
    }

    private static func span(_ text: String, _ kind: Highlight.Kind) -> Markup {
        "<span class=\"\(kind.className)\">\(wholeNames(text))</span>"
    }

    /// Code without highlighting.
    package static func command(_ text: String) -> Markup { code(text, plain: wholeNames) }

    /// Browsers break a line after a hyphen, even within a name such as shard-03.
    static func wholeNames(_ text: String) -> Markup {
        let hyphen = UInt8(ascii: "-")
        guard text.utf8.contains(hyphen) else { return .text(text) }
        var (markup, start): (Markup, String.Index) = ("", text.startIndex)
        for word in text.utf8.split(whereSeparator: { !PartNames.isNamePart($0) })
        where word.count <= maxWordLength && word.dropFirst().contains(hyphen) && word.last != hyphen {
            let before = String(Substring(text.utf8[start..<word.startIndex]))
            markup += "\(before)<span class=\"whole\">\(String(Substring(word)))</span>"
            start = word.endIndex
        }
        return "\(markup)\(String(Substring(text.utf8[start...])))"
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
