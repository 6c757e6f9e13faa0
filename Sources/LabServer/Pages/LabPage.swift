import LabEngine
import LabFormat
import LabHosting
import LabViews
import SimKernel

/// The page on which a learner works: the step's text and tasks beside the sandbox and its shell.
struct LabPage {
    let live: LiveAttempt
    let address: LabAddress
    let learner: String
    /// The lab that comes after this one.
    let next: CourseLink?
    /// The modes that the learner may choose.
    var modes: [Mode] = []
    /// An input that is being computed; the page shows the state before it.
    var running: String?
    /// An earlier step that is read again.
    var shownStep: Int?
    /// The sandbox after the author's solution, to be shown instead of the present one.
    var goal: SessionState?
    var reply: UnrecordedReply?
    /// Why the last input was not taken.
    var problem: String?
    /// Nil where nobody needs it.
    var personalLink: PersonalLink?

    private var session: Session { live.session }

    /// The picture of the solution would give away what these modes ask for.
    static func showsGoal(in mode: Mode) -> Bool { mode == .lab || mode == .demo }

    func markup() -> String {
        let title = session.plan.replaced(session.plan.lab.title)
        return PageFrame.page(
            title, style: "lab", refresh: running == nil ? nil : 2,
            [
                .element(
                    "div", ["class": "top"],
                    [bar(title), .element("p", ["id": "status", "role": "status"], StatusLine(page: self).text)]),
                .element(
                    "main",
                    [
                        "id": "content", "data-version": "\(live.version)", "data-running": running ?? "",
                        "data-step": "\(shownStep ?? session.stepNumber)",
                    ],
                    [
                        .element("div", ["id": "reading", "class": "column"], reading),
                        .element(
                            "div", ["class": live.trial == nil ? "side" : "side copy", "id": "side"],
                            [SandboxView(page: self).markup(), ShellBox(page: self).markup()]),
                    ]),
                Self.places,
            ])
    }

    /// Where to go on a narrow page, on which everything is far apart.
    private static let places = Markup.element(
        "nav", ["class": "places", "aria-label": "Parts of this page"],
        [
            .link("Text", to: "#text"), .link("To do", to: "#tasks"), .link("Sandbox", to: "#sandbox"),
            .link("Shell", to: "#shell"),
        ])

    // MARK: Bar

    private func bar(_ title: String) -> Markup {
        let time = Figure.clock(seconds: session.state.now / Micros.seconds(Int64(1)))
        let points = session.plan.mode.counts ? "\(session.points) of \(session.plan.points) points" : "demonstration"
        let saved = session.plan.mode.counts ? ["saved"] : []
        return .element(
            "header", ["class": "bar", "id": "bar"],
            [
                .link("Labs", to: "/"), .element("h1", [:], title), steps,
                .element(
                    "p", ["class": "facts"], ([points] + saved + ["virtual time \(time)"]).joined(separator: ", ")),
                menu,
            ])
    }

    /// Steps that were reached are links; later ones only have their numbers.
    private var steps: Markup {
        let shown = shownStep ?? session.stepNumber
        let items = session.plan.steps.map { step -> Markup in
            let name = "\(step.number)"
            let title = "Step \(step.number): \(session.plan.replaced(step.title))"
            guard step.number <= session.stepNumber else { return .element("li", [:], name) }
            let path = step.number == session.stepNumber ? address.path() : address.path("", [("step", name)])
            var attributes: [(StaticString, String)] = [("href", path), ("title", title)]
            if step.number == shown { attributes.append(("aria-current", "step")) }
            if session.hasPassed(step: step.number) { attributes.append(("class", "passed")) }
            return .element("li", [:], [.element("a", attributes: attributes, [.text(name)])])
        }
        return .element("nav", ["aria-label": "Steps"], [.element("ol", ["role": "list"], items)])
    }

    private var menu: Markup {
        let modes = self.modes.filter { $0 != address.mode }.map { mode in
            Markup.element(
                "li", [:], [.link(mode.rawValue, to: address.with(mode: mode).path()), .text(" \(mode.summary)")])
        }
        let again = form([.button("Begin this lab again", does: "again")])
        return .element(
            "details", ["id": "menu", "class": "menu"],
            [
                .element("summary", [:], learner),
                .element(
                    "div", [:],
                    [
                        .element("p", [:], "You play in \(address.mode.rawValue) mode. Other modes:"),
                        .element("ul", ["role": "list"], modes), again,
                        .element("p", ["class": "dim"], "Your work so far stays; you get other values."),
                        .element("div", ["id": "keys"], []),
                    ] + [personalLink?.markup()].compactMap(\.self)),
            ])
    }

    // MARK: Reading

    private var reading: [Markup] {
        if let shownStep, shownStep != session.stepNumber, (1..<session.stepNumber).contains(shownStep) {
            let step = session.plan.steps[shownStep - 1]
            return [
                StepText(page: self, step: step, isCurrent: false).markup(),
                .element("p", [:], [.link("Back to step \(session.stepNumber)", to: address.path())]),
            ]
        }
        return notices + [
            StepText(page: self, step: session.step, isCurrent: true).markup(), TaskList(page: self).markup(),
        ]
    }

    private var notices: [Markup] {
        let texts = [problem].compactMap(\.self) + live.notices
        return texts.isEmpty
            ? [] : [.element("div", ["class": "notice", "id": "notice"], texts.map { .element("p", [:], $0) })]
    }

    /// A form that acts on the attempt as this page shows it.
    func form(_ parts: [Markup], number: Int? = nil, style: StaticString = "") -> Markup {
        let number = number.map { [("number", "\($0)")] } ?? []
        return .form(address.path(), style: style, fields: [("n", "\(live.version)")] + number, parts)
    }

    /// A text of the lab as HTML.
    var prose: ProseMarkup { ProseMarkup(substitute: session.plan.replaced) }
}
