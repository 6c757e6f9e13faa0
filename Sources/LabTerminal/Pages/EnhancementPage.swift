import LabFormat
import LabViews

/// An enhancement: prose, code, tips and troubleshooting.
///
/// `:answer` and `:fill` belong to the step, so blanks and questions are read here as in a book: they have letters, and
/// their answers are on a page of their own.
struct EnhancementPage {
    let enhancement: Enhancement
    let surface: Surface
    let substitute: (String) -> String
    let showsAnswers: Bool

    private var prose: ProseView { ProseView(surface: surface, substitute: substitute) }

    func lines() -> [String] {
        var sections = [[surface.paint(TerminalText.cleanLine(enhancement.id), .bold)]]
        var answers: [String] = []
        for node in enhancement.nodes {
            switch node {
            case .prose(let text): sections.append(prose.lines(text.markdown))
            case .code(let block): sections.append(prose.code(block.text))
            case .fill(let block): sections.append(file(block, &answers))
            case .quiz(let quiz): sections.append(question(quiz, &answers))
            case .given(let block): sections.append(prose.code(block.fragment.filled))
            case .shell(let block): sections.append(prose.code(block.fragment.filled))
            default: break
            }
        }
        if showsAnswers, !answers.isEmpty { return [surface.paint("Answers", .bold)] + answers }
        if !enhancement.tips.isEmpty {
            sections.append(
                [surface.paint("Tips", .bold)]
                    + prose.lines(enhancement.tips.map { "- " + $0.markdown }.joined(separator: "\n")))
        }
        if !enhancement.troubleshooting.isEmpty {
            let troubles = enhancement.troubleshooting.flatMap { TroubleshootingText.lines($0, surface: surface) }
            sections.append([surface.paint("Troubleshooting", .bold)] + troubles)
        }
        if !answers.isEmpty {
            sections.append([surface.paint("Answers: :text \(TerminalText.cleanLine(enhancement.id)) answers", .dim)])
        }
        return Array(sections.joined(separator: [""]))
    }

    /// A file with its blanks as `____(A)`, and their hints.
    private func file(_ block: FillBlock, _ answers: inout [String]) -> [String] {
        var text = ""
        var hints: [String] = []
        for piece in block.fragment.pieces {
            switch piece {
            case .literal(let literal): text += literal
            case .blank(let blank):
                let letter = Enhancement.letter(ofExercise: answers.count)
                text += "____(\(letter))"
                hints += line("  \(letter)  ", blank.hint)
                answers += line("  \(letter)  ", blank.answer)
            }
        }
        return [surface.paint(TerminalText.cleanLine(substitute(block.file)), .bold)] + prose.code(text) + hints
    }

    private func question(_ quiz: QuizBlock, _ answers: inout [String]) -> [String] {
        let letter = Enhancement.letter(ofExercise: answers.count)
        let text = QuestionText(quiz.ask)
        let ask = line("  \(letter)  ", text.lead) + prose.lines(text.body)
        switch quiz.response {
        case .text(let spellings):
            answers += line("  \(letter)  ", spellings.joined(separator: " or "))
            return ask
        case .expression(let answer, _):
            answers += line("  \(letter)  ", answer.text)
            return ask
        case .options(let options):
            let reasons = options.enumerated().map { index, option in
                "\(index + 1) is \(option.right ? "right" : "wrong")\(option.why.isEmpty ? "." : ": \(option.why)")"
            }
            answers += line("  \(letter)  ", reasons.joined(separator: " "))
            return ask + options.enumerated().flatMap { index, option in line("     \(index + 1)) ", option.text) }
        }
    }

    /// A text behind a mark, wrapped and indented.
    private func line(_ mark: String, _ text: String) -> [String] {
        TextWrapping.wrap(
            TerminalText.cleanLine(substitute(text)), width: min(surface.width, 92), first: mark,
            rest: String(repeating: " ", count: mark.count))
    }
}
