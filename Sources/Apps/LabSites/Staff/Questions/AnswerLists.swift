import Classroom
import Grading
import LabEngine
import LabFormat
import LabMarkup
import LabServer
import LabViews
import Wording

/// What a class has answered to the questions of a lab, and how many written answers are left to grade.
struct AnswerLists {
    let target: LabAnswers
    let showsAnswers: Bool
    private let prose: ProseMarkup

    init(_ target: LabAnswers, showsAnswers: Bool) {
        self.target = target
        self.showsAnswers = showsAnswers
        prose = ProseMarkup(target.lab)
    }

    private var lab: Lab { target.lab }
    private var address: ClassAddress { target.request.address }
    private var hidesNames: Bool { target.request.fields.hidesNames }

    private static let maxTypedAnswers: Int = 8

    func written(_ question: AskedQuestion) -> Markup {
        let answers = target.answers.filter { $0.question.name == question.name }.map(\.answer)
        let shares: [Double] = answers.compactMap(\.grade?.share)
        let open = answers.count(where: \.awaitsGrade)
        let hasPoints = question.block?.points ?? 0 > 0 || answers.contains(where: \.hasPoints)
        let average =
            shares.isEmpty || hidesNames
            ? ""
            : ", average \(ResultCharts.percent(Int((100 * shares.reduce(0, +)).rounded()), of: 100 * shares.count))"
        let reading = hasPoints ? "Review" : "Read"
        let button: Markup = """
            <p class="buttons"><a class="button\(if: open > 0, " main")"
              href="\(url: address.results(of: lab.id))/\(question.name)">\(open > 0 ? "Grade \(counted(open, "answer"))" : reading)</a></p>
            """
        let progress = "\(shares.count) of \(shares.count + open) graded\(average)"
        let none = target.schedule.isGraded(lab.id) || !hasPoints ? "No answers yet" : "This assignment is not graded"
        let state = hasPoints ? progress : "\(counted(answers.count, "answer")), no points"
        let edition = question.isRemoved ? " of an earlier edition" : ""
        return """
            <section class="card box written-result">
              <div><p class="dim">Written answer \(question.id.description)\(edition) \u{B7} \(answers.isEmpty ? none : state)</p>
                <h2>\(prose.question(question.block?.ask ?? "The lab no longer has this question").lead)</h2></div>
              \(if: !answers.isEmpty && !hidesNames, button)
            </section>
            """
    }

    func quiz(_ result: QuizResult) -> Markup {
        let total = result.answerCount
        /// `isRight` is nil if that depends on the learner.
        func row(_ text: Markup, count: Int, rightCount: Int, isRight: Bool?) -> Markup {
            let style = showsAnswers ? isRight.map { $0 ? "right" : "wrong" } : nil
            let tag: Markup =
                switch isRight {
                case true?: " <span class=\"tag good\">correct</span>"
                case nil where count > 0: " <span class=\"tag\">correct for \(rightCount) of \(count)</span>"
                default: ""
                }
            return """
                <li\(class: style ?? "")>
                  <span>\(text)\(if: showsAnswers, tag)</span>
                  <span class="figure">\(count)</span>
                  <progress class="meter" max="\(max(total, 1))" value="\(count)" aria-hidden="true"></progress>
                </li>
                """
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
        let share = ResultCharts.percent(result.rightCount, of: total)
        let isFinal = target.schedule.assignments[lab.id]?.checksPerStep != nil
        let correct =
            "\(result.rightCount) of \(total) correct \(isFinal ? "at the end" : "on the first try") (\(share))"
        let summary = showsAnswers ? correct : counted(total, "answer")
        let kind = result.quiz.predict ? "prediction" : "question"
        return """
            <p class="dim">Step \(result.id.step), \(kind) \(result.id.number)\(cases) \u{B7} \(total == 0 ? "No answers yet" : summary)</p>
            <ul class="bars" role="list">\(rows)</ul>
            """
    }
}
