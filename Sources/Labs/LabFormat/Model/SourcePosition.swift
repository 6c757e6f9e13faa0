/// A place in a file, as diagnostics print it.
package struct SourcePosition: Sendable, Hashable {
    /// From 1.
    package let line: Int
    /// In characters, from 1.
    package let column: Int

    package init(line: Int, column: Int) {
        self.line = line
        self.column = column
    }
}

/// A name in a lab that refers to something else, such as a step's id or a check's title, with its position.
package struct LabReference: Sendable, Hashable {
    package let name: String
    package let position: SourcePosition
}

/// A part of a file's text with its position.
package struct Excerpt: Sendable, Hashable {
    package let text: String
    /// UTF-8 offset in the normalised file: without a byte order mark, lines ended by `\n`.
    package let offset: Int
    /// The line of the text's first character, from 1.
    package let line: Int
}
