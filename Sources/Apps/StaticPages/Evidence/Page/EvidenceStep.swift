import LabViews

extension EvidenceReport {
    /// A step with its tasks, results and inputs.
    struct Step {
        let number: Int
        let title: String
        let of: Int
        var points = 0
        var hasPassed = false
        /// Help that was taken: hints, revealed blanks and solutions.
        var help: [String] = []
        /// Nil for a step that was not reached.
        var scene: Scene?
        var parts: [Part] = []
        var quizzes: [Quiz] = []
        var inputs: [Input] = []
        /// The number of inputs past the limit.
        var furtherInputs = 0
    }

    /// A step's scene as a drawing and as text.
    struct Scene {
        let title: String
        let caption: String
        let drawing: Markup
        let lines: [String]
    }

    /// The result of one check or question.
    struct Part {
        let kind: String
        let title: Markup
        let holds: Bool
        let points: Int
        let of: Int
        /// Its quantity and the reasons for a failure, one per line.
        let reasons: [Markup]
    }

    /// A question and the learner's answers.
    struct Quiz {
        var ask: Markup
        let isPrediction: Bool
        /// The answers in order. `isRight` is nil while a prediction is open.
        var answers: [Answer] = []
    }

    struct Answer {
        let text: Markup
        var isRight: Bool?
    }

    /// An input, in the order in which it was typed.
    struct Input {
        let number: Int
        /// Its virtual time in seconds.
        let time: Double
        let text: String
        /// Its effect in one line; empty if the output shows it.
        let outcome: String
        let output: String
        let hasFailed: Bool
    }
}
