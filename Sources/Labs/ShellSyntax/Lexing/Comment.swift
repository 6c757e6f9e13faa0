package struct Comment: Sendable, Hashable {
    /// Including `//` or `/*` and `*/`.
    package var span: SourceSpan
    /// The text without the comment markers and surrounding whitespace.
    package var text: String
    package var isLine: Bool
    /// True if only whitespace comes before it on its line.
    package var ownLine: Bool
}
