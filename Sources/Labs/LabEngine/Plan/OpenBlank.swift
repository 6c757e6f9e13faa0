package import LabFormat

/// A blank that is open in the session's mode, with the number that the learner types.
package struct OpenBlank: Sendable, Hashable {
    package enum Place: Sendable, Hashable {
        case command
        /// The fill block with this index in its step.
        case fill(Int)
    }

    /// Counts from 1 across all blocks of the step, in file order.
    package let number: Int
    package let place: Place
    package let kind: Blank.Kind
    /// The answer or the expression's source, with variables replaced.
    package let answer: String
    package let hint: String
}
