import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews
import Wording

/// The step's tasks and buttons, which stay in view below its text.
struct TaskList {
    let page: LabPage

    private var session: Session { page.live.session }
    private var verdicts: [Verdict] { page.live.currentVerdicts }

    func markup() -> Markup {
        let buttons: Markup = page.isReadOnly ? "" : StepButtons(page: page).markup()
        guard page.earlierStep == nil, !verdicts.isEmpty else { return "<div id=\"tasks\">\(buttons)</div>" }
        // There is room for one piece of advice. The shell lists all of it after a check.
        let advised = session.showsAdvice ? verdicts.first { $0.advice != nil }?.id : nil
        let tasks = verdicts.map { task($0, showsAdvice: $0.id == advised) }
        return """
            <section id="tasks" aria-labelledby="tasks-head">
              <header>
                <h2 id="tasks-head">Tasks</h2>
                <p class="dim">\(verdicts.count(where: \.holds)) of \(verdicts.count) done</p>
                \(state)
              </header>
              <ul id="task-list" role="list" aria-labelledby="tasks-head" tabindex="0">\(tasks)</ul>
              \(buttons)
            </section>
            """
    }

    private var state: Markup? {
        guard session.plan.mode.counts else { return nil }
        if session.hasPassed(step: session.stepNumber) {
            let earned = session.points(ofStep: session.stepNumber)
            return "<p class=\"tag good\">Passed, \(earned.points) of \(counted(earned.of, "point"))</p>"
        }
        if session.hasGivenUp(step: session.stepNumber) { return #"<p class="tag warn">Given up</p>"# }
        if page.live.isReadyToCheck { return #"<p class="tag on">Ready to check</p>"# }
        return page.live.exchanges.last?.isCheck == true ? #"<p class="tag warn">Not passed yet</p>"# : nil
    }

    private func task(_ verdict: Verdict, showsAdvice: Bool) -> Markup {
        let (style, word): (String, String) =
            switch verdict.state {
            case .holds: ("holds", "Done")
            case .waiting: ("waiting", "Pending")
            case .fails: verdict.part == .quiz ? ("asked", "Open question") : ("open", "To do")
            }
        let isPartial = verdict.points != verdict.of && (verdict.points > 0 || verdict.holds && verdict.part == .quiz)
        let points: Markup = """
            <span class="points">\(if: isPartial, "\(verdict.points)/")\(verdict.of)<span
              class="visually-hidden"> \(inflected("point", for: verdict.of))</span></span>
            """
        let advice = (showsAdvice ? verdict.advice : nil).map { text -> Markup in
            "<p class=\"advice\" id=\"advice-\(verdict.id)\" data-feedback>\(page.prose.inline(text))</p>"
        }
        return """
            <li class="task \(style)" id="task-\(verdict.id)">
              <span class="mark" role="img" aria-label="\(word)">\(if: verdict.holds, .tick)</span>
              \(title(of: verdict))
              \(if: verdict.of > 0, points)
              \(verdict.quantity.map { quantity($0, of: verdict, showsAdvice: showsAdvice) } ?? note(on: verdict))
              \(advice)
            </li>
            """
    }

    private func question(of verdict: Verdict) -> Int? {
        verdicts.filter { $0.part == .quiz }.firstIndex { $0.id == verdict.id }.map { $0 + 1 }
    }

    private func title(of verdict: Verdict) -> Markup {
        let number = question(of: verdict)
        let title = page.prose.title(verdict.markdown, allowsLinks: number == nil)
        guard let number else { return "<span class=\"title\">\(title)</span>" }
        return "<a class=\"title\" href=\"#question-\(number)\">\(title)</a>"
    }

    private func quantity(_ quantity: Quantity, of verdict: Verdict, showsAdvice: Bool) -> Markup {
        let isDone = verdict.holds
        let meter = quantity.progress.map { progress -> Markup in
            """
            <progress class="meter\(if: isDone, " met")" max="100" value="\(Int(progress * 100))"
              aria-hidden="true"></progress>
            """
        }
        let sentence = quantity.sentence.replacing(" %", with: "\u{A0}%")
        let rest = quantity.isMet && !isDone && !showsAdvice ? ". " + failedCondition(of: verdict) : ""
        return "<div class=\"quantity\">\(sentence)\(rest)\(meter)</div>"
    }

    /// The first sentence of the advice says what is wrong. The rest, which says what to do, waits for a check.
    private func failedCondition(of verdict: Verdict) -> String {
        guard let advice = verdict.advice else { return "This limit is met, but the task is not done yet." }
        let words = page.prose.plain(advice).split(separator: " ")
        let last = words.firstIndex { ".?!".contains($0.suffix(1)) && $0 != "e.g." && $0 != "i.e." }
        return words.prefix(last.map { $0 + 1 } ?? words.count).joined(separator: " ")
    }

    /// The findings of a check are never shown: its inner values mean nothing to a learner, and can give answers away.
    private func note(on verdict: Verdict) -> Markup? {
        switch (verdict.part, verdict.state) {
        case (_, .holds), (.check, _), (.keep, _), (.quiz, .fails): return nil
        case (.quiz, .waiting): return #"<p>Check compares it with the result</p>"#
        case (.fill, _), (.goal, _):
            guard let note = verdict.reasons.first?.details.first else { return nil }
            return "<p>\(verdict.part == .goal ? "Optional: " + note : capitalised(note))</p>"
        }
    }
}

extension Verdict {
    /// What the author says about the first mistake.
    var advice: String? {
        guard !holds, part != .goal, let message = reasons.first?.message, !message.isEmpty else { return nil }
        return message
    }
}

extension LiveAttempt {
    /// Whether only a check is missing.
    var isReadyToCheck: Bool { currentVerdicts.allSatisfy { $0.holds || $0.part == .goal } }
}
