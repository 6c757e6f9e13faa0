/// A block of prose, as a renderer needs it.
package indirect enum ProseBlock: Sendable, Hashable {
    case paragraph([ProseText])
    case heading(level: Int, [ProseText])
    case code(language: String, text: String)
    case quote([ProseBlock])
    case alert(ProseAlert, [ProseBlock])
    /// `start` is the first number of an ordered list, nil for bullets.
    case list(start: Int?, isTight: Bool, items: [[ProseBlock]])
    case table(ProseTable)
    case details(summary: [ProseText], isOpen: Bool, [ProseBlock])
    /// The footnotes that the text refers to; always its last block.
    case footnotes([ProseFootnote])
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
    case strikethrough([ProseText])
    case keyboard([ProseText])
    /// The box of a task list, at the start of an item's first paragraph.
    case checkbox(isChecked: Bool)
    case footnote(number: Int)
    /// `LinkTarget` interprets the destination.
    case link([ProseText], destination: String)
    /// `width` is in pixels, from `<img width>`.
    case image([ProseText], destination: String, width: Int? = nil)
}

/// The kind of a note box: `> [!NOTE]`.
package enum ProseAlert: String, Sendable, Hashable, CaseIterable {
    case note = "Note"
    case tip = "Tip"
    case important = "Important"
    case warning = "Warning"
    case caution = "Caution"
}

package struct ProseFootnote: Sendable, Hashable {
    package let number: Int
    package let blocks: [ProseBlock]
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
