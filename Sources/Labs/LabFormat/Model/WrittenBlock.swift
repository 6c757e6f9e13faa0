/// A `quiz` block with a `model`: learners write a few sentences, and the staff of a class grade them.
package struct WrittenBlock: Sendable, Hashable {
    /// Markdown in which variables are not replaced yet, like `model`.
    package let ask: String
    package let model: String
    /// They count only in the grade of a class, and are not a part of the step's points.
    package let points: Int
    package let line: Int
}

extension Step {
    package var writtenBlocks: [WrittenBlock] {
        nodes.compactMap { node in if case .written(let block) = node { block } else { nil } }
    }
}
