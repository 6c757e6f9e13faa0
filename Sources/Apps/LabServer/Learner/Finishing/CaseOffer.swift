import Classroom
import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews
import Storage

/// Names the case of a finished lab, and offers another for practice.
struct CaseOffer {
    let session: Session
    let address: LabAddress
    let access: LabAccess
    let prose: ProseMarkup
    /// How often the visitor has opened each case, by its id.
    let opened: [String: Int]
    /// Only staff and authors see the names of the other cases.
    let listsCases: Bool

    /// Nil in a lab without cases, in a graded attempt that is not finished, and in a puzzle, whose cases' titles would
    /// give their answers away.
    var panel: Markup? {
        guard session.plan.lab.hidesCases else { return nil }
        guard let own = session.plan.labCase, session.isFinished || session.identity.isPractice else { return nil }
        let now: Int64 = WallTime.now()
        guard access.offersSolutions(now: now) else {
            return SiteFrame.panel(
                "Other cases", "<p>You can practise the other cases of this lab once its solutions are released.</p>")
        }
        let canPractise: Bool = access.refusal(toOpen: address.mode, isPractice: true, now: now) == nil
        return """
            <section id="cases" class="panel card">
              <div>
                <p class="kicker">\(session.isFinished ? "Your case" : "Practice")</p>
                <h2>\(session.isFinished ? prose.inline(own.title) : "Find the cause, or skip this case")</h2>
                <p class="dim">This lab has \(session.plan.lab.cases.count) cases with the same symptom. Practice is not graded,
                and does not replace a graded attempt.\(if: access.isGradedHomework, " \(ClassStore.practiceWarning)")</p>
              </div>
              \(if: canPractise, form(after: own))
            </section>
            """
    }

    /// Each choice is a practice seed, so the address of the next page does not name the case.
    private func form(after own: LabCase) -> Markup {
        var target: LabAddress = address
        (target.seed, target.scene, target.tab) = (nil, nil, nil)
        target.start = address.start.map { _ in PracticeStart(step: 1) }
        let mode = session.modeOfNextCase
        if access.refusal(toOpen: mode, isPractice: true, now: WallTime.now()) == nil { target.mode = mode }
        let fields: [Markup] = target.query.map { Markup.hidden($0, $1) }
        let seed = session.seedOfNextCase(opened: opened)
        return """
            <form action="\(url: LabAddress(lab: address.lab).path())">
              \(fields)
              \(listsCases ? choices(after: own, leastSeen: seed) : Markup.hidden("seed", String(seed ?? 0)))
              <button>Next case</button>
            </form>
            """
    }

    private func choices(after own: LabCase, leastSeen: UInt64?) -> Markup {
        let lab: Lab = session.plan.lab
        // Leaving out the case of an unfinished attempt would reveal it.
        let named: [Markup] = lab.cases.filter { $0.id != own.id || !session.isFinished }.map {
            option(prose.inline($0.title), seed: lab.practiceSeed(for: $0.id, origin: ~session.identity.seed))
        }
        return """
            <fieldset>
              <legend>Only staff can choose</legend>
              \(option("The one that I have seen least", seed: leastSeen, isChosen: true))
              \(named)
            </fieldset>
            """
    }

    private func option(_ title: Markup, seed: UInt64?, isChosen: Bool = false) -> Markup {
        """
        <label class="option"><input type="radio" name="seed" value="\(String(seed ?? 0))"\(if: isChosen, " checked")>
          <span>\(title)</span></label>
        """
    }
}
