import LabEngine
import LabFormat
import LabScenes
import LabViews
import Scenes

/// A free text that contains the right answer to a question, for one learner. It may be a coincidence.
struct Sighting {
    /// Where a sighting occurs, in terms that are the same for all learners.
    struct Place: Hashable {
        let when: String
        let source: String
        let pattern: String
        let token: Int
    }

    let place: Place
    let text: String
    let answer: String
    /// The number as it is shown; nil if the answer is a text.
    var number: Double?
    /// Whether the words around the number occur in the question.
    var isOnTopic = false
    /// Whether other texts have the same place, as the cells of a column do.
    var hasSiblings = false

    /// Whether the sightings of several learners at one place are a leak. Small counts and round numbers occur
    /// everywhere, so they count only if they are about the question or vary with its answer from learner to learner.
    static func isLeak(_ sightings: [Sighting]) -> Bool {
        let numbers = sightings.compactMap(\.number)
        if numbers.isEmpty || sightings.allSatisfy(\.isOnTopic) { return true }
        let areLarge = numbers.allSatisfy { $0.magnitude > 12 || $0 != $0.rounded() }
        if Set(numbers).count > 1 { return areLarge || !sightings.contains(where: \.hasSiblings) }
        let isExact = sightings.allSatisfy { Double($0.answer) == $0.number }
        return areLarge && isExact && numbers[0].truncatingRemainder(dividingBy: 5) != 0
    }
}

extension StepWalk {
    /// The questions whose answer is typed. Options are all shown anyway.
    var typedQuestions: [QuizPlan] { step.quizzes.filter { if case .options = $0.response { false } else { true } } }

    /// A prediction is made on entry; any other question is still open after the shown commands.
    func sightings(of quiz: QuizPlan) -> [Sighting] {
        let final = (quiz.predict ? entry : solved).rightAnswers(to: quiz)
        return (quiz.predict ? [entry] : [entry] + afterShownCommands).flatMap { view -> [Sighting] in
            let answers = quiz.predict ? final : final + view.rightAnswers(to: quiz).filter { !final.contains($0) }
            let search = AnswerSearch(quiz, in: view)
            return answers.flatMap(search.sightings)
        }
    }
}

extension StepWalk.View {
    func rightAnswers(to quiz: QuizPlan) -> [String] {
        if case .text(let spellings) = quiz.response { return spellings }
        guard case .answer(_, let text)? = session.input(for: .answer(quiz)) else { return [] }
        return [text]
    }
}

/// Searches the free texts of one view.
private struct AnswerSearch {
    private let when: String
    private let texts: [(free: FreeText, tokens: TextTokens, pattern: String)]
    private let question: TextTokens
    private let tolerance: Double
    /// The names that the scene lists.
    private let names: [TextTokens]

    init(_ quiz: QuizPlan, in view: StepWalk.View) {
        when = view.when
        question = TextTokens(quiz.ask)
        if case .expression(_, let within?) = quiz.response { tolerance = within } else { tolerance = 0 }
        let variables = view.session.plan.variables.filter { Double($0.value) == nil }
        let feedback = (quiz.predict ? [] : quiz.feedback.texts).map {
            FreeText(source: FreeText.feedback, text: view.session.plan.replaced($0))
        }
        texts = (view.freeTexts + feedback).map { free in
            let general = variables.reduce(free.text) { $0.replacing($1.value, with: $1.name) }
            return (free, TextTokens(free.text), TextTokens(general).pattern)
        }
        let rows = view.stage.scene.tables.flatMap(\.table.rows).compactMap(\.first)
        names = (view.stage.rendered().parts.map(\.name) + rows).map(TextTokens.init)
    }

    func sightings(of answer: String) -> [Sighting] {
        guard let number = Double(answer) else { return sightings(ofText: answer) }
        // Most figures start at zero.
        return number == 0 ? [] : sightings(of: number, answer)
    }

    private func sightings(of number: Double, _ answer: String) -> [Sighting] {
        let topic = question.topic
        var found: [Sighting] = []
        for (free, tokens, pattern) in texts {
            for case (let index, .number(let shown)) in tokens.tokens.enumerated() {
                let isPercent = tokens.tokens.dropFirst(index + 1).first == .word("%")
                guard
                    let value = ([shown] + (isPercent ? [shown / 100] : [])).first(where: {
                        abs($0 - number) <= tolerance
                    })
                else { continue }
                let words = tokens.keywords(around: index).union(TextTokens(free.heading).keywords)
                found.append(
                    Sighting(
                        place: Sighting.Place(when: when, source: free.source, pattern: pattern, token: index),
                        text: free.text, answer: answer, number: value, isOnTopic: !words.isDisjoint(with: topic),
                        hasSiblings: texts.count { $0.free.source == free.source && $0.pattern == pattern } > 1))
            }
        }
        return found
    }

    /// Ignores an answer that the question itself contains, or one as short as "no", because it could appear anywhere.
    private func sightings(ofText answer: String) -> [Sighting] {
        let wanted = TextTokens(answer)
        guard answer.count > 3 || answer.contains(where: \.isNumber), !question.contains(wanted) else { return [] }
        let isName = names.contains { $0.contains(wanted) }
        return texts.filter { ($0.free.isSentence || !isName) && $0.tokens.contains(wanted) }.map { text in
            Sighting(
                place: Sighting.Place(when: when, source: text.free.source, pattern: "", token: 0),
                text: text.free.text, answer: answer)
        }
    }
}
