import LabEngine
import LabFormat
import LabMarkup
import LabViews
import Wording

/// The enhancements of all labs, and a course's review questions.
struct AppendixPart {
    static let title = "Appendix"

    let addresses: Addresses

    private var handout: Handout { addresses.handout }

    var summary: String {
        let hasQuestions = handout.course?.course.questions.isEmpty == false
        let parts = (handout.readings.isEmpty ? [] : ["further reading"]) + (hasQuestions ? ["review questions"] : [])
        return capitalised(listed(parts))
    }

    func markup() -> Markup {
        let block = TitleBlock(kicker: Self.title, title: .text(summary))
        return """
            <article id="\(addresses.id(of: .appendix))" class="sheet appendix">
              \(block.markup(in: handout, isFirst: false))
              \(Markup.lines(handout.readings.indices.map(section)))
              \(handout.course.flatMap(review))
            </article>
            """
    }

    private func section(_ index: Int) -> Markup {
        let (reading, lab) = handout.readings[index]
        let (enhancement, prose) = (reading.enhancement, addresses.prose(ofReading: index))
        let step = handout.labs[lab].plan.steps[reading.step - 1]
        // An enhancement has only an id, so it takes the title of the step that names it.
        let name = capitalised(String(enhancement.id.drop { $0 != "." }.dropFirst()).replacing("-", with: " "))
        let title: Markup =
            step.enhancement == enhancement.id
            ? addresses.prose(ofLab: lab).title(step.heading, allowsLinks: false) : prose.marked(name)
        let tips: [Markup] = enhancement.tips.map { "<li>\(prose.blocks($0.markdown))</li>" }
        return """
            <section class="step" id="\(addresses.id(ofReading: index))">
              <header>
                <h2><span class="number">\(addresses.label(ofReading: index))</span> <span>\(title)</span></h2>
                <a class="effort" href="\(addresses.link(toStep: reading.step, inLab: lab))">
                  Step \(addresses.label(ofStep: reading.step, inLab: lab))</a>
              </header>
              \(enhancement.nodes.indices.map { node($0, of: reading, prose) })
              \(if: !tips.isEmpty, "<h3 class=\"label\">Tips</h3><ul class=\"tips\">\(tips)</ul>")
              \(troubleshooting(enhancement.troubleshooting, prose))
            </section>
            """
    }

    private func node(_ index: Int, of reading: Reading, _ prose: ProseMarkup) -> Markup {
        switch reading.enhancement.nodes[index] {
        case .fill(let block):
            var answers: [Int: String] = [:]
            for (number, blank) in zip(1..., block.fragment.blanks) { answers[number] = reading.answers[.blank(blank)] }
            return BlankCode(prose: prose, answers: answers).file(block)
        case .quiz(let quiz):
            return Question(quiz, index: index, of: reading, values: prose.values, showsAnswers: handout.showsAnswers)
                .markup(prose)
        case let other: return prose.text(other)
        }
    }

    private func troubleshooting(_ entries: [TroubleshootingEntry], _ prose: ProseMarkup) -> Markup? {
        let rows: [Markup] = entries.map {
            "<div><dt>\(prose.inline($0.symptom))</dt><dd>\(prose.inline($0.cause)) \(prose.inline($0.remedy))</dd></div>"
        }
        return rows.isEmpty ? nil : "<h3 class=\"label\">Troubleshooting</h3><dl class=\"symptoms\">\(rows)</dl>"
    }

    private func review(_ source: HandoutCourse) -> Markup? {
        let prose = addresses.prose(of: source)
        let lines: Markup = #"<div class="ruled"><span></span><span></span></div>"#
        let rows = zip(1..., source.course.questions).map { number, question -> Markup in
            """
            <div class="question">
              <p class="label"><span>Question \(number)</span></p>
              <p class="ask">\(prose.inline(question.ask))</p>
              \(handout.showsAnswers ? "<p>\(prose.inline(question.answer))</p>" : lines)
            </div>
            """
        }
        guard !rows.isEmpty else { return nil }
        return "<section class=\"step\" id=\"review\"><header><h2>Review questions</h2></header>\(rows)</section>"
    }
}
