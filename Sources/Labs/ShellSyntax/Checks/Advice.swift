/// A message for a learner whose assertion is false: the comment after it, or an advice line below it.
///
///     percent >= 40
///       //> if (load.running) The orders are still arriving.
///       //> else The balancer stopped early.
///       //>   Try another chunk size.
package struct Advice: Sendable {
    package struct Condition: Sendable {
        package let expression: Expression
        /// The offset in the check from which the spans of the expression count.
        package let offset: Int
    }

    /// The constant that tells advice whether the learner has found the cause of their case.
    package static let causeKnown = "causeKnown"

    /// Nil if the advice always applies.
    package var condition: Condition?
    /// The line of the check on which it starts, from 1.
    package let line: Int
    /// The parts of its text in the check, one per line.
    var spans: [SourceSpan] = []

    package func text(in source: SourceText) -> String { spans.map(source.slice).joined(separator: " ") }
}
