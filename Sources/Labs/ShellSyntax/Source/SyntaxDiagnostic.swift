/// An error in a source text and how to correct it.
package struct SyntaxDiagnostic: Error, Sendable, Hashable {
    package var span: SourceSpan
    package var message: String
    /// Empty when the message already says what to do.
    package var remedy: String
    /// The source is valid except for an option that its method does not declare.
    package internal(set) var isUnknownOption = false
    /// A command line ends inside a quote, a here-document or a loop, or after `\`, `&&` or `|`.
    package internal(set) var needsMoreLines = false

    package init(_ span: SourceSpan, _ message: String, remedy: String = "") {
        self.span = span
        self.message = message
        self.remedy = remedy
    }

    /// Message and remedy on one line.
    package var text: String { remedy.isEmpty ? message : message + " " + remedy }
}
