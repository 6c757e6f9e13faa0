import LabEngine
import LabFormat
import LabMarkup
import LabViews

/// A question of a step or an enhancement, with boxes to tick or a line to write on.
struct Question {
    private struct Option {
        let text: String
        /// Nil in a handout without answers.
        let verdict: (isRight: Bool, why: String)?
    }

    private let label: String
    private let markdown: String
    private let points: Int
    private var options: [Option] = []
    private var isSingleChoice = false
    private var answer: String?
    /// The other accepted answers: a numeric tolerance or alternative spellings.
    private var tolerance: String?
    /// Empty in a handout without answers.
    private let feedback: [AnswerFeedback]

    init(_ quiz: QuizPlan, of step: PlayedStep) {
        let name = step.plan.quizzes.count > 1 ? "Question \(quiz.number)" : "Question"
        label = quiz.predict ? "\(name) \u{B7} Predict first" : name
        let isHidden = quiz.waits && step.solution == nil
        markdown = isHidden ? "\(quiz.waitingNote) The lab then shows this question." : quiz.text.markdown
        points = quiz.points
        feedback = step.solution?.work.feedback[quiz.number] ?? []
        answer = step.solution?.work.answers[quiz.number]
        if isHidden { return }
        isSingleChoice = quiz.isSingleChoice
        switch quiz.response {
        case .options(let all):
            options = all.map { Option(text: $0.text, verdict: step.solution == nil ? nil : ($0.right, $0.why)) }
        case .expression(_, let within): tolerance = Self.tolerance(within)
        case .text(let spellings): tolerance = Self.alternatives(spellings)
        }
    }

    /// - Parameter index: The index of the question's node in the enhancement.
    init(_ quiz: QuizBlock, index: Int, of reading: Reading, values: Substitution, showsAnswers: Bool) {
        (label, markdown, points) = ("Exercise", quiz.ask, 0)
        feedback = reading.feedback[index] ?? []
        isSingleChoice = quiz.rightOptions.count == 1
        answer = reading.answers[.question(quiz)]
        options = (reading.options[index] ?? []).map {
            Option(text: $0.text, verdict: showsAnswers ? ($0.right, $0.why) : nil)
        }
        switch quiz.response {
        case .options: break
        case .expression(_, let within): tolerance = Self.tolerance(within)
        case .text(let spellings): tolerance = Self.alternatives(spellings.map(values.text))
        }
    }

    private static func tolerance(_ within: Double?) -> String? {
        guard let within, within > 0 else { return nil }
        return "\u{B1}\u{A0}" + (Int(exactly: within).map { "\($0)" } ?? "\(within)")
    }

    private static func alternatives(_ spellings: [String]) -> String? {
        spellings.count > 1 ? "or " + spellings.dropFirst().joined(separator: ", ") : nil
    }

    func markup(_ prose: ProseMarkup) -> Markup {
        let (lead, body) = prose.question(markdown)
        let instruction = options.isEmpty ? nil : isSingleChoice ? "Choose one" : "Select all that apply"
        let reply: Markup = "\(line)\(feedback.map { explanation($0, prose) })"
        return """
            <div class="question">
              <p class="label">
                <span>\(label)</span>\(instruction.map { "<small>\($0)</small>" })\(Markup.effort(points: points))
              </p>
              <p class="ask">\(lead)</p>
              \(body)
              \(options.isEmpty ? reply : "<ul role=\"list\">\(options.map { row($0, prose) })</ul>")
            </div>
            """
    }

    private var line: Markup {
        guard let answer else { return #"<p class="reply">Answer: <span class="gap"></span></p>"# }
        let accepted: Markup? = tolerance.map { " <small>\($0)</small>" }
        return "<p class=\"reply\">Answer: <span><mark>\(Self.rounded(answer))</mark>\(accepted)</span></p>"
    }

    private func explanation(_ entry: AnswerFeedback, _ prose: ProseMarkup) -> Markup {
        let other = feedback.count > 1 ? "Other wrong answers" : "Wrong answers"
        let label = entry.answer.map { "Not \(Self.rounded($0))" } ?? other
        return "<div class=\"why\"><b>\(label):</b> \(prose.blocks(entry.why))</div>"
    }

    /// A computed number has up to 17 digits, of which five significant ones are shown.
    private static func rounded(_ answer: String) -> String {
        guard answer.count > 8, answer.contains("."), let value = Double(answer), value.isFinite, value != 0 else {
            return answer
        }
        var scale = 1.0
        while value.magnitude * scale < 10_000, scale < 1e15 { scale *= 10 }
        let short = (value * scale).rounded() / scale
        return Int(exactly: short).map { "\($0)" } ?? "\(short)"
    }

    private func row(_ option: Option, _ prose: ProseMarkup) -> Markup {
        let box = isSingleChoice ? "box round" : "box"
        let text = prose.inline(option.text)
        guard let (isRight, why) = option.verdict else {
            return "<li><span class=\"\(box)\"></span><div>\(text)</div></li>"
        }
        return """
            <li\(class: isRight ? "right" : "")>
              <span class="\(box)" role="img" aria-label="\(isRight ? "Correct" : "Incorrect")"></span>
              <div>\(text)\(if: !why.isEmpty, "<div class=\"why\">\(prose.blocks(why))</div>")</div>
            </li>
            """
    }
}
