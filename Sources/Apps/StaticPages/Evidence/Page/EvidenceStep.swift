package import LabViews

extension EvidenceReport {
    /// A step with its tasks, results and inputs.
    package struct Step: Sendable, Hashable {
        package let number: Int
        package let title: String
        package let of: Int
        package var points = 0
        package var hasPassed = false
        /// Help that was taken: hints, revealed blanks and solutions.
        package var help: [String] = []
        /// Nil for a step that was not reached.
        package var scene: Scene?
        package var parts: [Part] = []
        package var quizzes: [Quiz] = []
        package var inputs: [Input] = []
        /// The number of inputs past the limit.
        package var furtherInputs = 0

        package init(number: Int, title: String, of: Int) {
            self.number = number
            self.title = title
            self.of = of
        }
    }

    /// A step's scene as a drawing and as text.
    package struct Scene: Sendable, Hashable {
        package let title: String
        package let caption: String
        package let drawing: Markup
        package let lines: [String]

        package init(title: String, caption: String, drawing: Markup, lines: [String]) {
            self.title = title
            self.caption = caption
            self.drawing = drawing
            self.lines = lines
        }
    }

    /// The result of one check or question.
    package struct Part: Sendable, Hashable {
        package let kind: String
        package let title: Markup
        package let holds: Bool
        package let points: Int
        package let of: Int
        /// Its quantity and the reasons for a failure, one per line.
        package let reasons: [Markup]

        package init(kind: String, title: Markup, holds: Bool, points: Int, of: Int, reasons: [Markup]) {
            self.kind = kind
            self.title = title
            self.holds = holds
            self.points = points
            self.of = of
            self.reasons = reasons
        }
    }

    /// A question and the learner's answers.
    package struct Quiz: Sendable, Hashable {
        package var ask: Markup
        package let isPrediction: Bool
        /// The answers in order. `isRight` is nil while a prediction is open.
        package var answers: [Answer] = []

        package init(ask: Markup, isPrediction: Bool) {
            self.ask = ask
            self.isPrediction = isPrediction
        }
    }

    package struct Answer: Sendable, Hashable {
        package let text: Markup
        package var isRight: Bool?

        package init(text: Markup, isRight: Bool?) {
            self.text = text
            self.isRight = isRight
        }
    }

    /// An input, in the order in which it was typed.
    package struct Input: Sendable, Hashable {
        package let number: Int
        /// Its virtual time in seconds.
        package let time: Double
        package let text: String
        /// Its effect in one line; empty if the output shows it.
        package let outcome: String
        package let output: String
        package let hasFailed: Bool

        package init(number: Int, time: Double, text: String, outcome: String, output: String, hasFailed: Bool) {
            self.number = number
            self.time = time
            self.text = text
            self.outcome = outcome
            self.output = output
            self.hasFailed = hasFailed
        }
    }
}
