/// A `quiz` block: a question with options to choose from or an answer to give.
package struct QuizBlock: Sendable, Hashable {
    package struct Option: Sendable, Hashable {
        package let text: String
        package let right: Bool
        /// Why the option is wrong or right; may be empty for a right one.
        package let why: String
        /// Whether it stays at the end when the options are shuffled, for example because it refers to the others.
        package let last: Bool
        /// The cases in which it is right.
        package internal(set) var rightIn: [LabReference] = []
    }

    package enum Response: Sendable, Hashable {
        /// The learner chooses; one or several are right.
        case options([Option])
        /// The learner enters the expression's value in the sandbox, or a number at most `within` away from it.
        case expression(Excerpt, within: Double?)
        /// The learner enters one of these spellings; there is at least one.
        case text([String])
    }

    /// What settles a prediction, and what the learner then reads.
    package struct Experiment: Sendable, Hashable {
        /// An expression that becomes true at the deciding event.
        package var when: Excerpt?
        /// The command that runs the experiment.
        package var after: String?
        /// Markdown with values, like `explanation`.
        package var result: String?
        package var explanation: String?

        package var texts: [String] { [result, explanation].compactMap(\.self) }
    }

    /// What learners read after they have typed a wrong answer.
    package struct Feedback: Sendable, Hashable {
        package var mistakes: [Mistake] = []
        /// Shown if the answer is none of the mistakes.
        package var why: String?

        package var texts: [String] { mistakes.map(\.why) + [why].compactMap(\.self) }
    }

    /// An entry of `wrong`: a likely wrong value or text.
    package struct Mistake: Sendable, Hashable {
        package let response: Response
        package let why: String
        package let line: Int
    }

    package let ask: String
    package internal(set) var response: Response
    /// The only unit that may follow a number. If nil, the question's words decide.
    package let unit: String?
    package let feedback: Feedback
    /// Whether the question is answered before an experiment, and judged after it.
    package let predict: Bool
    package let experiment: Experiment
    package internal(set) var points: Int
    package let declaredPoints: Int?
    package let line: Int
    /// Whether it is hidden until the question before it has been answered correctly.
    package let waits: Bool
    package let cases: [LabReference]
    /// Whether it is the same question as the block above it, for other cases.
    var isFurtherVersion = false

    package var asksForCause: Bool {
        if case .options(let options) = response { options.contains { !$0.rightIn.isEmpty } } else { false }
    }

    /// The numbers of the right options, from 1; empty for a question without options.
    package var rightOptions: [Int] {
        guard case .options(let options) = response else { return [] }
        return options.indices.filter { options[$0].right }.map { $0 + 1 }
    }
}
