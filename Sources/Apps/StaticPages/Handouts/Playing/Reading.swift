import LabEngine
import LabFormat

/// An enhancement with the options and answers of its exercises.
struct Reading {
    let enhancement: Enhancement
    /// The number of the step that refers to it.
    let step: Int
    /// Keyed by the index of the question's node.
    private(set) var options: [Int: [QuizBlock.Option]] = [:]
    /// Empty in a handout without answers.
    private(set) var answers: [Exercise: String] = [:]
    private(set) var feedback: [Int: [AnswerFeedback]] = [:]

    init(_ enhancement: Enhancement, in session: Session, showsAnswers: Bool) {
        self.enhancement = enhancement
        step = session.stepNumber
        var exercises: [Exercise] = []
        for (index, node) in enhancement.nodes.enumerated() {
            if case .fill(let block) = node { exercises += block.fragment.blanks.map(Exercise.blank) }
            guard case .quiz(let quiz) = node else { continue }
            options[index] = session.options(of: quiz, index: index)
            if showsAnswers { feedback[index] = session.evaluated(quiz.feedback) }
            exercises.append(.question(quiz))
        }
        for exercise in exercises where showsAnswers { answers[exercise] = session.answer(to: exercise) }
    }
}
