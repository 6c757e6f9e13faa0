/// A `quantity` block: the figure that a task shows, with its unit and limit. It never affects the verdict.
package struct QuantityBlock: Sendable, Hashable {
    /// An expression that may use the constants of its check.
    package let value: Excerpt
    /// Empty for a plain number.
    package let unit: String
    /// The words that follow the figure; variables are not replaced yet.
    package let label: String
    /// An expression, like `value`.
    package let limit: Excerpt
    /// True for `atLeast`, false for `atMost`.
    package let isMinimum: Bool
    /// The scene's measure on which the limit is drawn.
    package let measure: String?
    package let line: Int
}
