/// An `exercise` block with the blocks that belong to it: code that the learner writes in the editor.
package struct ExerciseBlock: Sendable, Hashable {
    /// An answer, a wrong answer or a variant.
    package struct Part: Sendable, Hashable {
        package let title: String
        package let fragment: Fragment
        package let line: Int
    }

    package let title: String
    package let starter: Fragment
    package internal(set) var points: Int
    package let declaredPoints: Int?
    /// The command that tests a function. The step's checks then give the points. Nil for a query.
    package let test: Excerpt?
    /// The fields whose values must be in the answer's sequence.
    package let order: [String]
    /// The arrays whose elements may be in any order.
    package let unordered: [String]
    /// Whether the query runs on the learner's sandbox instead of the lab's data.
    package let usesSandbox: Bool
    package let line: Int
    package internal(set) var answers: [Part] = []
    package internal(set) var wrongs: [Part] = []
    package internal(set) var variants: [Part] = []

    var parts: [Part] { answers + wrongs + variants }
}

extension Step {
    package var exercises: [ExerciseBlock] {
        nodes.compactMap { node in if case .exercise(let block) = node { block } else { nil } }
    }
}
