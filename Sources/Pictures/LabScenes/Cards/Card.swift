package import LabEngine
package import LabFormat

/// A part of a step that ends at an action.
package struct Card: Sendable {
    package enum Piece: Sendable {
        case prose([ProseBlock])
        case node(PlannedNode)
    }

    package enum Action: Sendable {
        /// The learner presses Continue.
        case read
        case lines([ShownCommand])
        case question(QuizPlan)
        case written(QuestionID)
        case controls
        case form(FormPlan)
        case exercise(ExercisePlan)
        /// The learner solves the card's tasks with any commands.
        case task
    }

    package internal(set) var pieces: [Piece]
    package let action: Action
    /// The ids of the verdicts that must hold before the card is done.
    package internal(set) var tasks: [String] = []
    /// The ids of the optional goals that go with these tasks.
    var goals: [String] = []

    package var commands: [ShownCommand] { if case .lines(let commands) = action { commands } else { [] } }

    package var hasProse: Bool { pieces.hasProse }

    /// Whether the card has only a question, and that is not a prediction.
    var isOrdinaryQuestion: Bool {
        switch action {
        case .question(let quiz): !quiz.predict && pieces.count == 1
        case .written: pieces.count == 1
        default: false
        }
    }

    /// Whether the learner works in the sandbox on this card.
    package var isHandsOn: Bool {
        switch action {
        case .lines, .controls, .form, .exercise, .task: true
        case .read, .question, .written: false
        }
    }
}

extension [Card.Piece] {
    var hasProse: Bool { contains { if case .prose = $0 { true } else { false } } }
}
