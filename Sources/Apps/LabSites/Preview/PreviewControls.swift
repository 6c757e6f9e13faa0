import LabEngine
import LabFormat
import LabHosting
import LabServer
import LabViews

/// Chooses what a preview shows. Everything is a link or a form, so it works without a script.
struct PreviewControls {
    let choice: PreviewChoice

    func markup(for lab: Lab) -> Markup {
        let steps = choice.steps(of: lab)
        let stepLinks = zip(1..., steps).map { number, step in
            link(
                "\(number)", title: lab.withoutValues(step.title), isCurrent: number == choice.start.step,
                to: choice.with { $0.start = PracticeStart(step: number) })
        }
        let modes = lab.modes.map { mode in
            link(mode.rawValue, isCurrent: mode == choice.mode, to: choice.with { $0.mode = mode })
        }
        let shownCase: String? = lab.drawnCase(seed: choice.seed)?.id
        let cases: [Markup] = lab.cases.map { labCase in
            let target: PreviewChoice = choice.with {
                $0.seed = lab.seed(drawing: labCase.id, from: choice.seed) ?? choice.seed
                // Each case numbers its own wrong answers.
                if $0.start.answer != .solution { $0.start.answer = nil }
            }
            return link(
                labCase.id, title: lab.withoutValues(labCase.title), isCurrent: labCase.id == shownCase, to: target)
        }
        let widths = PreviewChoice.Width.allCases.map { width in
            link(width.rawValue, isCurrent: width == choice.width, to: choice.with { $0.width = width })
        }
        let wrongAnswers = zip(1..., steps.isEmpty ? [] : steps[choice.start.step - 1].wrongs).map { number, wrong in
            button("Wrong: \(lab.withoutValues(wrong.name))", .wrong(number))
        }
        return """
            <nav aria-label="Step"><span>Step</span><ul role="list">\(stepLinks)</ul></nav>
            \(if: !cases.isEmpty, "<nav aria-label=\"Case\"><span>Case</span><ul role=\"list\">\(cases)</ul></nav>")
            <nav aria-label="Mode"><span>Mode</span><ul role="list">\(modes)</ul></nav>
            <nav aria-label="Width"><span>Width</span><ul role="list">\(widths)</ul></nav>
            <form action="\(url: "/preview")" class="seed">
              \(hiddenFields(except: "seed"))
              <label for="seed">Seed</label>
              <input id="seed" name="seed" value="\(choice.seed)" inputmode="numeric">
              <button>Apply</button>
            </form>
            <form method="post" action="\(url: "/preview")" class="answers">
              \(hiddenFields(except: "play"))
              \(button("Unsolved", nil))
              \(button("Solve up to here", .solution))
              \(wrongAnswers)
            </form>
            <noscript><p>Reload this page after you save the file.</p></noscript>
            """
    }

    private func link(_ text: String, title: String = "", isCurrent: Bool, to target: PreviewChoice) -> Markup {
        let tooltip: Markup = title.isEmpty ? "" : " title=\"\(title)\""
        return """
            <li><a href="\(url: target.path)"\(tooltip)\(if: isCurrent, " aria-current=\"true\"")>\(text)</a></li>
            """
    }

    private func hiddenFields(except name: String) -> [Markup] {
        choice.fields.filter { $0.0 != name }.map { Markup.hidden($0, $1) }
    }

    private func button(_ title: String, _ answer: PracticeStart.Answer?) -> Markup {
        let isPressed = String(answer == choice.start.answer)
        return #"<button name="play" value="\#(answer?.text ?? "")" aria-pressed="\#(isPressed)">\#(title)</button>"#
    }
}
