package import LabFormat
import ShellSyntax
import SimKernel

/// A branch of advice, a wrong answer, an exercise's feedback or a kind of error, without any learner's values.
package struct Mistake: Sendable, Hashable {
    /// The title of the task, or the question. Both texts are Markdown in which variables are not replaced.
    package let task: String
    package let text: String
    /// Whether it is a prediction, which learners make before they can know the answer.
    package var isGuess: Bool = false

    static let failedCheck: String = "The task was not done yet."
    static let otherAnswer: String = "Another wrong answer."
    /// Releases before 0.11.0 stored this for every kind of error.
    static let failedCode: String = "The code has an error."
    static let otherResult: String = "The query returns a different result."

    /// Whether it stands for unrelated errors, so that its count says little about the class.
    package var isOtherError: Bool { text == ErrorKind.other.rawValue }

    /// What an attempt stores. It survives changes to the rest of the lab.
    var key: UInt32 {
        var hash = TraceHash()
        hash.combine(bytes: Array("\(task)\n\(text)".utf8))
        return UInt32(truncatingIfNeeded: hash.value)
    }

    /// The key of the advice that starts on a line of a check. Finding it needs no parsing.
    static func key(ofLine line: Int?, in check: CheckBlock) -> UInt32 {
        let lines = check.source.text.utf8.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let source = line.flatMap { lines[number: $0] }.map { String(decoding: $0, as: UTF8.self).trimmed }
        return Mistake(task: check.title, text: source ?? failedCheck).key
    }
}

extension Mistake {
    init(_ quiz: QuizBlock, _ text: String) {
        self.init(task: QuestionText(quiz.ask).title, text: text, isGuess: quiz.predict)
    }

    init(_ quiz: QuizBlock, option: QuizBlock.Option) {
        self.init(quiz, "\(quiz.predict ? "Predicted" : "Answered"): \(option.text)")
    }

    init(_ constraint: BuiltInConstraint) { self.init(task: constraint.title, text: "This constraint was broken.") }

    init(inShell kind: ErrorKind) { self.init(task: "Shell", text: kind.rawValue) }

    init(_ exercise: ExerciseBlock, variant: ExerciseBlock.Part) {
        self.init(task: exercise.title, text: "The query fails \(variant.title).")
    }
}

extension Lab {
    /// All mistakes that a step can report, by their keys.
    package func mistakes(in step: Step) -> [UInt32: Mistake] {
        var all = step.checks.map { Mistake(task: $0.title, text: Mistake.failedCheck) }
        all += builtInConstraints(of: step).map(Mistake.init)
        all += ErrorKind.allCases.map(Mistake.init(inShell:))
        let general =
            ErrorKind.allCases.map(\.rawValue) + ResultDifference.allCases.map(\.rawValue)
            + [Mistake.failedCode, Mistake.otherResult]
        for quiz in step.quizzes {
            if case .options(let options) = quiz.response { all += options.map { Mistake(quiz, option: $0) } }
            all += (quiz.feedback.texts + [Mistake.otherAnswer]).map { Mistake(quiz, $0) }
        }
        for exercise in step.exercises {
            let texts = exercise.wrongs.map(\.title) + general
            all += texts.map { Mistake(task: exercise.title, text: $0) }
            all += exercise.variants.map { Mistake(exercise, variant: $0) }
        }
        return Dictionary(all.map { ($0.key, $0) } + step.checks.flatMap(advice)) { first, _ in first }
    }

    private func advice(of check: CheckBlock) -> [(UInt32, Mistake)] {
        // A check only parses with something in place of its variables.
        let marker = "__value__"
        let candidates = [Substitution(ellipsisSubstitution.values.mapValues { _ in marker }), values(seed: 0)]
        for words in candidates {
            guard case .success(let script) = CheckScript.parse(words.shell(check.source.text)) else { continue }
            return script.assertions.flatMap(\.advice).map { advice in
                let text = advice.text(in: script.source).replacing(marker, with: AdviceMask.gap)
                return (Mistake.key(ofLine: advice.line, in: check), Mistake(task: check.title, text: text))
            }
        }
        return []
    }
}
