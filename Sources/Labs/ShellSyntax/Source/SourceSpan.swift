/// A range of a source text in UTF-8 offsets; `end` is excluded.
package struct SourceSpan: Sendable, Hashable {
    package var start: Int
    package var end: Int

    package init(start: Int, end: Int) {
        self.start = start
        self.end = end
    }

    /// The span in a text that contains this one's text at `offset`.
    package func shifted(by offset: Int) -> SourceSpan {
        SourceSpan(start: start + offset, end: end + offset)
    }
}
