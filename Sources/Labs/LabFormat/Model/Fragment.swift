/// A gap that the learner fills: `{{answer | hint}}`.
package struct Blank: Sendable, Hashable {
    /// The easiest mode in which the blank is open.
    package enum Level: String, Sendable, Hashable, CaseIterable {
        case plain
        case challenge
        case expert
    }

    /// How an answer is judged.
    package enum Kind: Sendable, Hashable {
        /// The answer is the text itself.
        case text
        /// The answer is the value of this expression in the sandbox: `{{= expression | hint}}`.
        case expression
    }

    package let level: Level
    package let kind: Kind
    /// The text or the expression's source; variables are not replaced yet.
    package let answer: String
    /// Empty if there is none.
    package let hint: String
    package let position: SourcePosition
}

/// The lines of a `shell` or `fill` block, with their blanks.
package struct Fragment: Sendable, Hashable {
    package enum Piece: Sendable, Hashable {
        case literal(String)
        case blank(Blank)
    }

    package let pieces: [Piece]
    /// UTF-8 offset in the file of each piece's text (of a blank: of its answer), one for each of `pieces`.
    package let offsets: [Int]
    /// The line of the first character, from 1.
    package let line: Int

    /// In file order.
    package var blanks: [Blank] {
        pieces.compactMap { piece in
            if case .blank(let blank) = piece { blank } else { nil }
        }
    }

    /// The text with every blank filled by its answer; variables are not replaced yet.
    package var filled: String {
        pieces.reduce(into: "") { text, piece in
            switch piece {
            case .literal(let literal): text += literal
            case .blank(let blank): text += blank.answer
            }
        }
    }

    /// The filled text with its position in the file.
    package var excerpt: Excerpt { Excerpt(text: filled, offset: offsets.first ?? 0, line: line) }
}
