package struct Comment: Sendable, Hashable {
    /// Including `//` or `/*` and `*/`.
    package var span: SourceSpan
    /// Without these marks and the whitespace around.
    package var text: String
    package var isLine: Bool
    /// True if only whitespace comes before it on its line.
    package var ownLine: Bool
}
