import LabEngine
import LabHosting
import LabMarkup
import LabViews
import Storage
import Wording

/// Next in an exam. It first lists what is unanswered, and warns that the step becomes final.
struct LeaveStep {
    let page: LabPage

    private var session: Session { page.live.session }

    func markup() -> Markup {
        let id = "leave-\(session.stepNumber)"
        let open = unanswered
        let exception = session.step.writtenQuestions.isEmpty ? "" : ", except for its written answers"
        return """
            <button type="button" id="main-button" class="main" popovertarget="\(id)">Next</button>
            <div class="leave-step" id="\(id)" popover role="dialog" aria-labelledby="\(id)-head">
              <h2 id="\(id)-head">Leave step \(session.stepNumber)?</h2>
              \(if: !open.isEmpty, "<p><b>Not answered: \(listed(open)).</b></p>")
              <p>You cannot change this step afterwards\(exception).</p>
              <p class="buttons"><button type="button" popovertarget="\(id)" popovertargetaction="hide">Stay</button>
                <button name="do" value="next" class="main">Go to step \(session.stepNumber + 1)</button></p>
            </div>
            """
    }

    private var unanswered: [String] {
        let step = session.step
        let quizzes = zip(step.quizzes, session.answers).filter { $0.1 == .open && $0.0.points > 0 }
        let blanks = step.fills.flatMap(\.blanks).filter { session.state.entered[$0.number] == nil }
        let exercises = step.exercises.filter { exercise in
            session.code(of: exercise, inStep: step.number) == session.starter(of: exercise)
                && !page.codeDrafts.contains { $0.exercise == exercise.number }
        }
        let written = session.unwritten(in: step).filter { question in
            !page.drafts.contains { $0.question == question.id }
        }
        var names = quizzes.map { "question \($0.0.number)" }
        names += blanks.map { "blank \($0.number)" }
        names += exercises.map { "exercise \($0.number)" }
        return names + written.map { "written answer \($0.id.number)" }
    }
}
