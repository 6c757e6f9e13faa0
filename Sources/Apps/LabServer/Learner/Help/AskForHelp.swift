import Classroom
import LabEngine
import LabHosting
import LabMarkup
import LabViews

/// The button in a lab's header that opens the form for a help request.
struct AskForHelp {
    let page: LabPage

    /// Nil outside a class.
    func markup() -> Markup? {
        guard let enrolment = page.visitor.enrolment else { return nil }
        let preview: Markup = "<p>Learners write their question here. It appears on your dashboard.</p>"
        return """
            <details id="ask" class="menu">
              <summary class="button small">Ask for help</summary>
              <div>\(enrolment.role == .learner ? form : preview)</div>
            </details>
            """
    }

    private var form: Markup {
        let inputs: [Markup] = page.live.shown.exchanges.suffix(HelpQuestion.maxInputs).map {
            .hidden("input", HelpQuestion.excerpt(of: $0.command))
        }
        let openQuestion = page.visitor.help.flatMap { $0.isOpen ? $0.text : nil }
        return """
            <form method="post" action="\(url: page.address.path(HelpRoutes.part))" data-help>
              <label for="question">What do you need help with?</label>
              <textarea id="question" name="text" rows="3" maxlength="\(HelpRequest.maxLength)" required dir="auto"
                aria-describedby="question-note" data-keep>\(openQuestion ?? "")</textarea>
              <div class="send">
                <span id="question-note" class="dim">Sent with your last inputs.</span>
                <button name="do" value="\(HelpRoutes.Action.ask.rawValue)" class="main">Send</button>
              </div>
              <input type="hidden" name="step" value="\(page.live.session.stepNumber)">
              \(inputs)
            </form>
            """
    }
}
