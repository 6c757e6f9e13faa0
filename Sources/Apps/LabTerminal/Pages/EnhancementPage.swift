import LabFormat
import LabViews

/// An enhancement: prose, code, tips and troubleshooting.
///
/// `:answer` and `:fill` apply to the step, so blanks and questions here are not interactive: they are labelled with
/// letters, and their answers are on a separate page.
struct EnhancementPage {
    let enhancement: Enhancement
    /// Set up for the enhancement's file.
    let prose: ProseView
    let showsAnswers: Bool

    private var surface: Surface { prose.surface }

    func lines() -> [String] {
        var sections = [[surface.paint(TerminalText.cleanLine(enhancement.id), .bold)]]
        var answers: [String] = []
        for node in enhancement.nodes {
            switch node {
            case .prose(let text): sections.append(prose.lines(text))
            case .code(let block): sections.append(prose.code(block.text, language: block.language))
            case .fill(let block): sections.append(file(block, &answers))
            case .quiz(let quiz): sections.append(question(quiz, &answers))
            case .given(let block), .shell(let block):
                sections.append(prose.code(prose.values.shell(block.fragment.filled), language: "mongosh"))
            default: break
            }
        }
        if showsAnswers, !answers.isEmpty { return [surface.paint("Answers", .bold)] + answers }
        if !enhancement.tips.isEmpty {
            let items = enhancement.tips.map { prose.values.blocks(of: $0.markdown).withoutFootnotes }
            sections.append(
                [surface.paint("Tips", .bold)] + prose.lines([.list(start: nil, isTight: true, items: items)]))
        }
        if !enhancement.troubleshooting.isEmpty {
            let troubles = enhancement.troubleshooting.flatMap { TroubleshootingText.lines($0, prose: prose) }
            sections.append([surface.paint("Troubleshooting", .bold)] + troubles)
        }
        sections.append(prose.footnotes(of: enhancement.nodes.proseTexts + enhancement.tips))
        if !answers.isEmpty {
            sections.append([surface.paint("Answers: :text \(TerminalText.cleanLine(enhancement.id)) answers", .dim)])
        }
        return Array(sections.filter { !$0.isEmpty }.joined(separator: [""]))
    }

    /// A file with its blanks as `____(A)`, and their hints.
    private func file(_ block: FillBlock, _ answers: inout [String]) -> [String] {
        var text = ""
        var hints: [String] = []
        for piece in block.fragment.pieces {
            switch piece {
            case .literal(let literal): text += prose.values.file(literal)
            case .blank(let blank):
                let letter = Enhancement.letter(ofExercise: answers.count)
                text += "____(\(letter))"
                hints += line("  \(letter)  ", blank.hint)
                answers += line("  \(letter)  ", literal(blank.answer))
            }
        }
        return [surface.paint(TerminalText.cleanLine(prose.values.text(block.file)), .bold)] + prose.code(text) + hints
    }

    private func question(_ quiz: QuizBlock, _ answers: inout [String]) -> [String] {
        let letter = Enhancement.letter(ofExercise: answers.count)
        let ask = prose.question(quiz.ask, first: "  \(letter)  ", rest: "     ")
        switch quiz.response {
        case .text(let spellings):
            answers += line("  \(letter)  ", literal(spellings.joined(separator: " or ")))
            return ask
        case .expression(let answer, _):
            answers += line("  \(letter)  ", literal(answer.text))
            return ask
        case .options(let options):
            let reasons = options.enumerated().map { index, option in
                "\(index + 1) is \(option.right ? "right" : "wrong")\(option.why.isEmpty ? "." : ": \(option.why)")"
            }
            answers += line("  \(letter)  ", reasons.joined(separator: " "))
            return ask + options.enumerated().flatMap { index, option in line("     \(index + 1)) ", option.text) }
        }
    }

    /// Quotes an answer so that it is not parsed as Markdown.
    private func literal(_ text: String) -> String { ProseLiteral.quoted(prose.values.text(text)) }

    /// A short text after a marker, wrapped and indented.
    private func line(_ mark: String, _ markdown: String) -> [String] {
        prose.wrapped(markdown, first: mark, rest: String(repeating: " ", count: mark.count))
    }
}
