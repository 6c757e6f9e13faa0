/// A block of prose, as a renderer needs it.
package indirect enum ProseBlock: Sendable, Hashable {
    case paragraph([ProseText])
    case heading(level: Int, [ProseText])
    case code(language: String, text: String)
    case quote([ProseBlock])
    /// `start` is the first number of an ordered list, nil for bullets.
    case list(start: Int?, isTight: Bool, items: [[ProseBlock]])
    case table(ProseTable)
    case rule
}

/// Text within a block of prose.
package indirect enum ProseText: Sendable, Hashable {
    case text(String)
    case code(String)
    case softBreak
    case lineBreak
    case emphasis([ProseText])
    case strong([ProseText])
    case link([ProseText], destination: String)
    case image([ProseText], destination: String)
}

/// A table whose header and rows have one cell for each alignment.
package struct ProseTable: Sendable, Hashable {
    package enum Alignment: Sendable, Hashable {
        case left, center, right
    }

    package let alignments: [Alignment]
    package let header: [[ProseText]]
    package let rows: [[[ProseText]]]
}
