import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews

/// A quiz with deferred scoring. exam.js saves each change, and the verdict appears once the exam is released.
struct ExamQuestion {
    let page: LabPage
    let quiz: QuizPlan
    let step: Int

    private static let maxCharacters = 500

    private var session: Session { page.live.session }
    private var answer: (text: String?, state: DeferredAnswer) { session.answer(toQuiz: quiz.number, inStep: step) }
    private var isInOpenStep: Bool { session.withholdsVerdicts && step == session.stepNumber }
    private var isEditable: Bool { isInOpenStep && !answer.state.isFinal }

    func markup() -> Markup {
        if session.waitingQuizzes(inStep: step).contains(quiz.number), session.withholdsVerdicts {
            return closed
        }
        let (lead, body) = page.prose.question(quiz.text.markdown)
        let fieldset: Markup = """
            <fieldset class="question" id="question-\(quiz.number)"\(if: !isEditable, " disabled")>
              <legend>\(if: quiz.predict, "<span class=\"tag on\">Predict</span> ")<span class="ask">\(lead)</span></legend>
              \(body)\(controls)
              <div class="answer" id="answer-\(quiz.number)">\(footer)</div>
            </fieldset>
            """
        guard isEditable else { return fieldset }
        return page.form(number: quiz.number, style: "autosave", "\(Markup.hidden("do", "answer"))\(fieldset)")
    }

    private var closed: Markup {
        let previous = quiz.number - 1
        guard isInOpenStep, session.answers[previous - 1] != .open else {
            return "<p class=\"dim waiting-question\">Question \(quiz.number): \(quiz.waitingNote)</p>"
        }
        return page.form(
            number: quiz.number, style: "due",
            """
            <span>Question \(quiz.number) makes your answer to question \(previous) final.</span>
            <button name="do" value="answer" class="small">Open question \(quiz.number)</button>
            """)
    }

    private var controls: Markup {
        guard case .options(let options) = quiz.response else {
            return """
                <div class="answer"><input id="value-\(quiz.number)" name="value" value="\(answer.text ?? "")" aria-label="Your answer"
                  maxlength="\(Self.maxCharacters)" autocomplete="off" autocapitalize="off" spellcheck="false"></div>
                \(answer.state.problem.map { "<p class=\"refusal\">\($0)</p>" })
                """
        }
        let chosen = quiz.chosenOptions(in: answer.text ?? "")
        let inputs = zip(1..., options).map { number, option -> Markup in
            """
            <label class="option">
              <input type="\(quiz.isSingleChoice ? "radio" : "checkbox")" name="choice\(if: !isEditable, "-\(quiz.number)")" value="\(number)"
                id="choice-\(quiz.number)-\(number)" autocomplete="off"\(if: chosen.contains(number), " checked")>
              <span>\(page.prose.inline(option.text))</span>
            </label>
            """
        }
        return quiz.isSingleChoice ? "\(inputs)" : "<p class=\"dim\">Select all that apply.</p>\(inputs)"
    }

    private var footer: Markup {
        let worth = quiz.points > 0 ? Points.counted(page.scaled(quiz.points)) : "No points"
        guard isEditable else { return "<span class=\"dim\">\(worth). \(verdict)</span>" }
        return """
            <noscript><button class="main">Save answer</button></noscript>
            <span class="dim">\(worth).\(if: quiz.predict, " It becomes final at your next command.")</span>
            <span class="save-state" data-keep>\(if: answer.text != nil, "Saved")</span>
            """
    }

    private var verdict: Markup {
        guard answer.text != nil else { return "Not answered." }
        guard !session.withholdsVerdicts else { return "This answer is final." }
        return answer.state.isRight == true ? "<b class=\"done\">Correct.</b>" : "<b class=\"error\">Incorrect.</b>"
    }
}
