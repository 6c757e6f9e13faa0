/// Identifies a question in all modes of a lab, such as "2.1". Quizzes and written answers are numbered separately.
package struct QuestionID: Sendable, Hashable, Comparable, Codable, LosslessStringConvertible {
    /// The step's position in the lab's file, from 1.
    package let step: Int
    package let number: Int

    package init(step: Int, number: Int) { (self.step, self.number) = (step, number) }

    package init?(_ text: String) {
        let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false).compactMap { Int($0) }
        guard parts.count == 2 else { return nil }
        self.init(step: parts[0], number: parts[1])
    }

    package var description: String { "\(step).\(number)" }

    package static func < (lhs: Self, rhs: Self) -> Bool { (lhs.step, lhs.number) < (rhs.step, rhs.number) }
}
