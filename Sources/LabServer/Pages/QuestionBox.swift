import LabEngine
import LabFormat
import LabHosting
import LabViews

/// A question with its options or a field, and what came of the last answer.
struct QuestionBox {
    let page: LabPage
    let quiz: QuizPlan
    /// Questions of earlier steps are only read.
    let isCurrent: Bool

    private var session: Session { page.live.session }
    private var state: QuizRecord.State {
        let answers = isCurrent ? session.answers : []
        return answers.indices.contains(quiz.number - 1) ? answers[quiz.number - 1] : .open
    }

    func markup() -> Markup {
        let ask = (quiz.predict ? "First say what you expect: " : "") + session.plan.replaced(quiz.text.lead)
        let parts =
            [.element("legend", [:], Markup.prose(ask))] + page.prose.parts(quiz.text.body) + response + conclusion
        let set = Markup.element("fieldset", ["id": "question-\(quiz.number)"], parts)
        return isCurrent ? page.form([set], number: quiz.number) : set
    }

    private var response: [Markup] {
        switch (quiz.response, state) {
        case (.options(let options), .open) where isCurrent:
            // Questions with one right option look like those with several.
            return [.element("p", ["class": "dim"], "Tick everything that is right.")]
                + options.enumerated().map { box($0 + 1, $1) }
        case (.options(let options), _): return options.map(read)
        case (.expression, .waiting(let text)): return [.element("p", [:], "You expect \(text).")]
        case (.expression, .open) where isCurrent, (.text, .open) where isCurrent:
            let id = "value-\(quiz.number)"
            return [
                .element("label", ["for": id], "Your answer "),
                .void("input", ["id": id, "name": "value", "autocomplete": "off", "size": "16"]),
            ]
        case (.expression, _), (.text, _): return []
        }
    }

    private func box(_ number: Int, _ option: QuizOption) -> Markup {
        let box = Markup.void(
            "input",
            ["type": "checkbox", "name": "choice", "value": "\(number)", "id": "choice-\(quiz.number)-\(number)"])
        return .element("label", ["class": "option"], [box, .element("span", [:], Markup.prose(option.text))])
    }

    /// Once it is answered, one sees which options were right.
    private func read(_ option: QuizOption) -> Markup {
        guard state == .right else { return .element("p", ["class": "option"], Markup.prose(option.text)) }
        return option.right
            ? .element("p", ["class": "option yes"], Markup.prose("\u{2713} right: \(option.text)"))
            : .element("p", ["class": "option dim"], Markup.prose(option.text))
    }

    private var conclusion: [Markup] {
        switch state {
        case .open where isCurrent:
            let name = session.step.quizzes.count == 1 ? "Answer" : "Answer question \(quiz.number)"
            return mistake + [.button("Answer", does: "answer", label: name)]
        case .open: return []
        case .waiting: return [.element("p", ["class": "dim"], "Noted. It is compared with what happens.")]
        case .right:
            // The options say it themselves.
            if case .options = quiz.response { return [] }
            return [.element("p", ["class": "done"], "Right.")]
        }
    }

    /// Why the last answer was not right.
    private var mistake: [Markup] {
        let answers = page.live.exchanges.flatMap(\.effects).compactMap { effect -> [String]? in
            guard case .answered(quiz.number, false, let why) = effect else { return nil }
            return why
        }
        guard let why = answers.last else { return [] }
        return [
            .element(
                "div", ["class": "mistake"],
                [.element("p", ["class": "error"], "Not right.")] + why.flatMap(page.prose.parts))
        ]
    }
}
