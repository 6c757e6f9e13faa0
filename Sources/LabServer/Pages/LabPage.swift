import LabEngine
import LabFormat
import LabHosting
import LabViews

/// The page on which a learner works: the step's text and tasks beside the sandbox and its shell.
///
/// It is a class so that the parts of the page share the attempt instead of each holding a copy.
final class LabPage {
    let live: LiveAttempt
    let address: LabAddress
    let learner: String
    /// The lab that comes after this one.
    let next: CourseLink?
    /// The modes that the learner may choose.
    var modes: [Mode]
    /// An input that is being computed; the page shows the state before it.
    var running: String?
    /// An earlier step that is read again.
    var shownStep: Int?
    /// The sandbox after the author's solution, to be shown instead of the current one.
    var goal: SessionState?
    var reply: UnrecordedReply?
    /// Why the last input was rejected.
    var problem: String?
    /// Nil on a server with a single learner.
    var personalLink: PersonalLink?

    private let path: String
    private let version: Int

    init(live: LiveAttempt, address: LabAddress, learner: String, next: CourseLink?) {
        self.live = live
        self.address = address
        self.learner = learner
        self.next = next
        modes = live.session.plan.lab.modes
        path = address.path()
        version = live.version
    }

    func markup() -> String {
        let title = replaced(live.session.plan.lab.title)
        return PageFrame.page(
            title, style: "lab",
            head: running == nil ? "" : #"<noscript><meta http-equiv="refresh" content="2"></noscript>"#,
            """
            <div class="top">
              \(LabHeader(page: self).markup(title: title))
              <p id="status" role="status">\(StatusLine(page: self).text)</p>
            </div>
            <main id="content" data-version="\(version)" data-running="\(running ?? "")"
              data-attempt="\(live.session.identity.attempt)" data-step="\(shownStep ?? live.session.stepNumber)">
              <div id="reading" class="column">\(reading)</div>
              <div class="side\(if: isOnCopy, " copy")" id="side">
                \(SandboxView(page: self).markup())
                \(ShellBox(page: self).markup())
              </div>
            </main>
            <nav class="places" aria-label="Sections of this page">
              <a href="#text">Text</a>
              <a href="#tasks">To do</a>
              <a href="#sandbox">Sandbox</a>
              <a href="#shell">Shell</a>
            </nav>
            """)
    }

    private var reading: Markup {
        let current = live.session.stepNumber
        if let shownStep, (1..<current).contains(shownStep) {
            return """
                \(StepText(page: self, number: shownStep).markup())
                <p><a href="\(path)">Back to step \(current)</a></p>
                """
        }
        let notices: [Markup] = ([problem].compactMap(\.self) + live.notices).map { "<p>\($0)</p>" }
        return """
            \(if: !notices.isEmpty, "<div class=\"notice\" id=\"notice\">\(notices)</div>")
            \(StepText(page: self, number: current).markup())
            \(TaskList(page: self).markup())
            """
    }

    // MARK: For the parts of the page

    /// Whether the learner is trying something on a copy of the sandbox.
    var isOnCopy: Bool { live.trial != nil }

    /// The attribute for buttons that earn or cost points, which is impossible on a copy.
    var disabledOnCopy: Markup { isOnCopy ? " disabled" : "" }

    /// A form that acts on the attempt as this page shows it. `number` is that of a line, a blank or a question.
    func form(number: Int? = nil, style: String = "", _ content: Markup) -> Markup {
        """
        <form method="post" action="\(path)"\(class: style)>
          <input type="hidden" name="n" value="\(version)">
          \(number.map { "<input type=\"hidden\" name=\"number\" value=\"\($0)\">" })
          \(content)
        </form>
        """
    }

    /// A text of the lab with the learner's values for its variables.
    func replaced(_ text: String) -> String { live.session.plan.replaced(text) }

    /// The lab's Markdown as HTML.
    func prose(_ markdown: String) -> Markup { "\(ProseMarkup(substitute: replaced).parts(markdown))" }
}
