import Classroom
import Grading
import LabEngine
import LabFormat
import LabMarkup
import LabServer
import LabViews
import Wording

/// A class's results by question: the written answers that are left to grade, and the first answers to the others.
struct QuestionsPage {
    let target: LabAnswers
    private let prose: ProseMarkup

    init(target: LabAnswers) { (self.target, prose) = (target, ProseMarkup(target.lab)) }

    private var lab: Lab { target.lab }
    private var address: ClassAddress { target.request.address }

    private static let maxTypedAnswers: Int = 8

    private var hidesNames: Bool { target.request.fields.hidesNames }
    /// On a projector, the right answers and what learners typed appear only on request.
    private var showsAnswers: Bool { !hidesNames || target.request.fields["answers"] == "shown" }

    private var revealButton: Markup {
        """
        <form class="buttons" action="\(url: address.questions(of: lab.id))">\(Markup.hidden("names", "hidden"))
          <button name="answers" value="\(showsAnswers ? "hidden" : "shown")">\(showsAnswers ? "Hide" : "Reveal") answers</button>
        </form>
        """
    }

    func html(notice: Notice?) throws -> String {
        let title = lab.withoutValues(lab.title)
        let quizzes = try target.grader.quizResults(of: lab, attempts: target.work.attempts)
        let exercises = try target.grader.exerciseTallies(of: lab, attempts: target.work.attempts)
        let results = lab.steps.indices.flatMap { index -> [Markup] in
            exercises.filter { $0.step == index + 1 }.map(exercise)
                + quizzes.filter { $0.id.step == index + 1 }.map(quiz)
        }
        let questions: [AskedQuestion] = AskedQuestion.all(in: lab, and: target.answers.map(\.question))
        let download: Markup =
            "<a class=\"button\" href=\"\(url: address.path("answers/\(lab.id)"))\">Download written answers</a>"
        let empty: Markup = "<p class=\"card empty\">This lab has no questions.</p>"
        let live = address.path("", [("lab", lab.id), ("names", "hidden")])
        let back: Markup = "<a class=\"up\" href=\"\(url: live)\"><span aria-hidden=\"true\">← </span>Dashboard</a>"
        let buttons: Markup =
            "<p class=\"buttons\">\(if: target.request.isInstructor && !target.answers.isEmpty, download)</p>"
        return target.request.frame(hidesNames ? .live : .gradebook).page(
            "Questions - \(title)", notice: notice,
            """
            \(hidesNames ? back : address.backLink())
            <div class="page-head">
              <h1>\(title)</h1><p class="dim">Results by question</p>
              \(hidesNames ? revealButton : buttons)
            </div>
            \(hidesNames ? nil : PointsRelease(target: target).markup)
            \(questions.isEmpty && results.isEmpty ? empty : "<div class=\"question-results\">\(questions.map(written))\(results)</div>")
            """)
    }

    private func written(_ question: AskedQuestion) -> Markup {
        let answers = target.answers.filter { $0.question.name == question.name }.map(\.answer)
        let shares: [Double] = answers.compactMap(\.grade?.share)
        let open = answers.count(where: \.awaitsGrade)
        let hasPoints = question.block?.points ?? 0 > 0 || answers.contains(where: \.hasPoints)
        let average =
            shares.isEmpty || hidesNames ? "" : ", average \(Self.percent(shares.reduce(0, +), of: shares.count))"
        let button: Markup = """
            <p class="buttons"><a class="button\(if: open > 0, " main")"
              href="\(url: address.questions(of: lab.id))/\(question.name)">\(open > 0 ? "Grade \(counted(open, "answer"))" : hasPoints ? "Review" : "Read")</a></p>
            """
        let progress = "\(shares.count) of \(shares.count + open) graded\(average)"
        let none = target.schedule.isGraded(lab.id) || !hasPoints ? "No answers yet" : "This assignment is not graded"
        return card(
            "Written answer \(question.id)\(question.isRemoved ? " of an earlier edition" : "")",
            ask: question.block?.ask ?? "The lab no longer has this question",
            summary: answers.isEmpty ? none : hasPoints ? progress : "\(counted(answers.count, "answer")), no points",
            answers.isEmpty || hidesNames ? "" : button)
    }

    private func quiz(_ result: QuizResult) -> Markup {
        let total = result.answerCount
        func row(_ text: Markup, count: Int, rightCount: Int, isRight: Bool?) -> Markup {
            let tag: Markup? =
                isRight == true
                ? " <span class=\"tag good\">correct</span>"
                : isRight == nil && count > 0
                    ? " <span class=\"tag\">correct for \(rightCount) of \(count)</span>" : nil
            return bar("\(text)\(showsAnswers ? tag : nil)", count, of: total, isRight: showsAnswers ? isRight : nil)
        }
        // Authors tend to write the right option first, so ties are not in file order.
        var rows = result.options.sorted { ($1.count, $0.option.text) < ($0.count, $1.option.text) }.map {
            option, count, rightCount in
            row(
                prose.inline(option.text), count: count, rightCount: rightCount,
                isRight: option.right || option.rightIn.isEmpty ? option.right : nil)
        }
        let typed = result.typed.sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
        rows += typed.prefix(showsAnswers ? Self.maxTypedAnswers : 0).map { text, tally in
            row(
                "<bdi>\(text)</bdi>", count: tally.count, rightCount: tally.rightCount,
                isRight: [0, tally.count].contains(tally.rightCount) ? tally.rightCount > 0 : nil)
        }
        let cases = result.quiz.cases.isEmpty ? "" : " in \(listed(result.quiz.cases.map(\.name)))"
        let share = Self.percent(Double(result.rightCount), of: total)
        return card(
            "Step \(result.id.step), \(result.quiz.predict ? "prediction" : "question") \(result.id.number)\(cases)",
            ask: result.quiz.ask,
            summary: total == 0
                ? "No answers yet"
                : !showsAnswers
                    ? counted(total, "answer") : "\(result.rightCount) of \(total) correct on the first try (\(share))",
            "<ul class=\"bars\" role=\"list\">\(rows)</ul>")
    }

    private func exercise(_ tally: ExerciseTally) -> Markup {
        let total = tally.learnerCount
        let feedback = tally.feedback.mapValues(\.count).sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let rows = feedback.map { bar(prose.inline($0.key), $0.value, of: total, isRight: false) }
        let solved = bar("Solved", tally.solvers.count, of: total, isRight: true)
        return card(
            "Step \(tally.step), exercise \(tally.number)", ask: tally.title,
            summary: total == 0 ? "No answers yet" : "\(tally.solvers.count) of \(total) solved",
            showsAnswers && total > 0 ? "<ul class=\"bars\" role=\"list\">\(solved)\(rows)</ul>" : "")
    }

    private func bar(_ text: Markup, _ count: Int, of total: Int, isRight: Bool?) -> Markup {
        """
        <li\(class: isRight.map { $0 ? "right" : "wrong" } ?? "")>
          <span>\(text)</span>
          <span class="figure">\(count)</span>
          <progress class="meter" max="\(max(total, 1))" value="\(count)" aria-hidden="true"></progress>
        </li>
        """
    }

    private func card(_ name: String, ask: String, summary: String, _ content: Markup) -> Markup {
        """
        <section class="card box">
          <p class="dim">\(name) \u{B7} \(summary)</p><h2>\(prose.question(ask).lead)</h2>\(content)
        </section>
        """
    }

    private static func percent(_ part: Double, of total: Int) -> String {
        "\(Int((100 * part / Double(max(total, 1))).rounded()))%"
    }
}
