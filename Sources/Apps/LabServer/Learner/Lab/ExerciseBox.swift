import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabViews

/// A file with blanks or a question in an enhancement, with the verdict on the answer that was sent.
///
/// Nothing is stored. All exercises of an enhancement share one form, so each response judges all of them again.
struct ExerciseBox {
    let page: LabPage
    let prose: ProseMarkup
    /// Distinguishes it from the exercises of other enhancements on the page.
    let idPrefix: String
    /// The exercise's index among the enhancement's nodes.
    let index: Int
    /// The submitted form; nil if it has not been sent.
    let fields: FormFields?

    private var session: Session { page.live.session }
    private var name: String { "exercise-\(index)" }
    private var id: String { idPrefix + name }
    private var showsAnswer: Bool { fields?.number("show") == index }

    /// What was typed for a blank or a question.
    private struct Entry {
        let exercise: Exercise
        let name: String
        let text: String
        /// Nil while the text is empty.
        let isCorrect: Bool?
    }

    func markup(_ block: FillBlock) -> Markup {
        var entries: [Entry] = []
        var hints: [Markup] = []
        let code = block.fragment.pieces.map { piece -> Markup in
            switch piece {
            case .literal(let literal):
                return .text(page.replaced(literal))
            case .blank(let blank):
                let letter = Enhancement.letter(ofExercise: entries.count)
                let entry = entry(.blank(blank), name: "\(name)-\(letter)")
                entries.append(entry)
                if !blank.hint.isEmpty { hints.append("<li><b>\(letter)</b> \(prose.inline(blank.hint))</li>") }
                return field(entry, label: "Blank \(letter)", placeholder: letter)
            }
        }
        guard !entries.isEmpty else { return ProseMarkup.code(page.replaced(block.fragment.filled), language: "") }
        let content: Markup = "<pre><code>\(code)</code></pre>\(if: !hints.isEmpty, "<ul role=\"list\">\(hints)</ul>")"
        return box("Complete \(page.replaced(block.file))", content, typed: entries)
    }

    func markup(_ quiz: QuizBlock) -> Markup {
        let (lead, body) = prose.question(quiz.ask)
        let options = session.options(of: quiz, index: index)
        guard !options.isEmpty else {
            let entry = entry(.question(quiz), name: name)
            return box(lead, "\(body)\(field(entry, label: "Your answer"))", typed: [entry])
        }
        let chosen = Set((fields?.all(name) ?? []).compactMap { Int($0) }).filter(options.indices.contains)
        let type = quiz.rightOptions.count > 1 ? "checkbox" : "radio"
        let rows = options.enumerated().map { place, option -> Markup in
            """
            <label>
              <input type="\(type)" name="\(name)" value="\(place)"\(if: chosen.contains(place), " checked")>
              <span>\(prose.inline(option.text))</span>
            </label>
            """
        }
        let judgement = chosen.isEmpty ? nil : Exercise.Judgement(choosing: chosen, of: options)
        let reasons = (judgement?.reasons ?? []).map(prose.blocks)
        return box(
            lead, "\(body)\(rows)", feedback: verdict(judgement?.isCorrect, "\(reasons)"), offersAnswer: false
        )
    }

    private func entry(_ exercise: Exercise, name: String) -> Entry {
        let text = fields?[name] ?? ""
        let isCorrect = text.allSatisfy(\.isWhitespace) ? nil : session.accepts(text, for: exercise)
        return Entry(exercise: exercise, name: name, text: text, isCorrect: isCorrect)
    }

    private func field(_ entry: Entry, label: String, placeholder: String = "") -> Markup {
        """
        <input name="\(entry.name)" aria-label="\(label)" placeholder="\(placeholder)"
          size="\(min(max(entry.text.count, 8), 30))"\(if: !entry.text.isEmpty, " value=\"\(entry.text)\"")
          autocomplete="off" autocapitalize="off"
          spellcheck="false"\(entry.isCorrect.map { " aria-invalid=\"\($0 ? "false" : "true")\"" })>
        """
    }

    private func box(_ title: Markup, _ content: Markup, typed entries: [Entry]) -> Markup {
        let isCorrect = entries.allSatisfy { $0.isCorrect == nil } ? nil : entries.allSatisfy { $0.isCorrect == true }
        let lettered = entries.enumerated().map { (letter: Enhancement.letter(ofExercise: $0), entry: $1) }
        guard showsAnswer else {
            let open = lettered.filter { $0.entry.isCorrect != true }.map(\.letter).joined(separator: ", ")
            let wrong = entries.filter { $0.isCorrect == false }
            let reasons = wrong.flatMap { session.feedback(on: $0.text, for: $0.exercise) }.map(prose.blocks)
            let details: Markup = entries.count > 1 && !open.isEmpty ? "<p>Look at \(open) again.</p>" : "\(reasons)"
            return box(title, content, feedback: verdict(isCorrect, details), offersAnswer: isCorrect != true)
        }
        let answers = lettered.map { letter, entry -> Markup in
            let answer: Markup? = session.answer(to: entry.exercise).map { "<code>\($0)</code>" }
            return "<p><b>\(entries.count > 1 ? letter : "Answer"):</b> \(answer ?? "not available yet")</p>"
        }
        return box(title, content, feedback: "<div class=\"neutral\">\(answers)</div>", offersAnswer: true)
    }

    private func verdict(_ isCorrect: Bool?, _ details: Markup) -> Markup {
        switch isCorrect {
        case true?: "<div class=\"correct\"><p><b>Correct.</b></p>\(details)</div>"
        case false?: "<div><p><b>Not yet.</b></p>\(details)</div>"
        case nil: fields?.number("check") == index ? "<div class=\"neutral\"><p>Give an answer first.</p></div>" : ""
        }
    }

    private func box(_ title: Markup, _ content: Markup, feedback: Markup, offersAnswer: Bool) -> Markup {
        // Without a script, the fragment scrolls the new page back to the exercise.
        let button: Markup = "class=\"small\" value=\"\(index)\" formaction=\"\(url: page.address.path())#\(id)\""
        return """
            <fieldset class="exercise" id="\(id)">
              <legend>\(title)</legend>
              \(content)
              <div class="feedback" aria-live="polite">\(feedback)</div>
              <p>
                <button name="check" \(button)>Check answer</button>
                \(if: offersAnswer, "<button name=\"show\" \(button)>Show answer</button>")
                <span class="dim">No points</span>
              </p>
            </fieldset>
            """
    }
}
