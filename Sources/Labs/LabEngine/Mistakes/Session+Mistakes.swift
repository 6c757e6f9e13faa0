import CloudPlatform
import LabFormat
import LabSandbox
import LabShell
import SimKernel
import TrafficModel

/// The answer to a question without options, once it has been judged.
package struct JudgedAnswer: Sendable, Hashable, Codable {
    /// The step's number in the attempt's mode.
    package let step: Int
    package let quiz: Int
    package let isRight: Bool
    /// The beginning of what was typed.
    package let text: String

    package init(step: Int, quiz: Int, isRight: Bool, text: String) {
        self.step = step
        self.quiz = quiz
        self.isRight = isRight
        self.text = text
    }
}

/// What the last input got wrong, given its effects. None of this is in the journal, so a replay does not compare it.
extension Session {
    static let maxAnswerScalars: Int = 40

    /// Whether the input ran or checked what the lab asks for: starter code, or a try that is part of the lesson.
    private func followsLesson(in effects: [Effect]) -> Bool {
        switch journal.lines.last?.input {
        case .exercise(let number, let code):
            return step.exercises[number: number].map { CommandSpelling(starter(of: $0)) } == CommandSpelling(code)
        case .command(let text): return step.commands.contains(where: CommandSpelling(text).matches)
        case .runTry, .check:
            guard let block = step.controls, let settings, state.tries.current != nil else { return false }
            let words = Set(settings.words)
            return settings == TrySettings(defaultsOf: block) || block.suggested.contains { words.isSuperset(of: $0) }
                || effects.contains { if case .settled = $0 { true } else { false } }
        default: return false
        }
    }

    /// - Parameter includesLesson: Whether to include the failures that the lab asks for.
    package func mistakes(in effects: [Effect], includesLesson: Bool = false) -> [MadeMistake] {
        guard !hasGivenUp(step: stepNumber) else { return [] }
        let counts = includesLesson || !followsLesson(in: effects)
        func made(_ mistake: Mistake) -> MadeMistake { MadeMistake(step: stepNumber, key: mistake.key) }
        let errors = effects.compactMap { if case .error(let error, _) = $0 { ErrorKind(of: error) } else { nil } }
        let isTyped = if case .command? = journal.lines.last?.input { true } else { false }
        return effects.flatMap { effect -> [MadeMistake] in
            switch effect {
            case .verdicts(let verdicts):
                counts && (includesLesson || !isUntouched(firstFailureIn: verdicts)) ? firstMistake(in: verdicts) : []
            case .tried(_, let verdicts): counts ? firstMistake(in: verdicts) : []
            case .error(let error, _) where isTyped && counts && !hasPassed(step: stepNumber):
                [made(Mistake(inShell: ErrorKind(of: error)))]
            case .answered(let quiz, false?, let why): mistakes(inQuiz: quiz, why: why).map(made)
            case .settled(let result) where !result.isRight:
                mistakes(inQuiz: result.quiz, why: result.explanations).map(made)
            case .exercised(let result) where counts && !result.isCorrect:
                result.verdicts.map(firstMistake) ?? mistake(inExercise: result.number, error: errors.first).map {
                    [made($0)]
                } ?? []
            default: []
            }
        }
    }

    package func judgedAnswers(in effects: [Effect]) -> [JudgedAnswer] {
        effects.compactMap { effect in
            let verdict: (quiz: Int, isRight: Bool)? =
                switch effect {
                case .answered(let quiz, let isRight?, _): (quiz, isRight)
                case .settled(let result): (result.quiz, result.isRight)
                default: nil
                }
            guard let verdict, step.quizzes[number: verdict.quiz]?.rightOptions.isEmpty == true,
                let text = lastAnswer(to: verdict.quiz)
            else { return nil }
            return JudgedAnswer(
                step: stepNumber, quiz: verdict.quiz, isRight: verdict.isRight,
                text: String(text.trimmed.unicodeScalars.prefix(Self.maxAnswerScalars)))
        }
    }

    /// What was entered last for a question of this step. Nil if the solution has answered it.
    package func lastAnswer(to question: Int) -> String? {
        for line in journal.lines.reversed().prefix(while: { $0.record.step == stepNumber }) {
            if line.input == .solution(run: true) { return nil }
            if case .answer(question, let text) = line.input, line.record.refused != true { return text }
        }
        return nil
    }

    /// Whether the first check that fails gives the advice that it would have given at the step's start.
    private func isUntouched(firstFailureIn verdicts: [Verdict]) -> Bool {
        guard state.tries.start == nil, verdicts.brokenConstraints.isEmpty,
            let (check, now) = zip(step.checks, verdicts).first(where: { !$0.1.holds })
        else { return false }
        var start = self
        start.state = stepStart
        let initial = start.verdict(check, explains: true)
        return !initial.holds && initial.adviceLine == now.adviceLine && initial.adviceValues == now.adviceValues
    }

    /// Later checks usually fail only because the learner has not reached them.
    private func firstMistake(in verdicts: [Verdict]) -> [MadeMistake] {
        guard scenarioWarning == nil, !hasPassed(step: stepNumber) else { return [] }
        let broken = verdicts.brokenConstraints.first
        if let constraint = step.builtInConstraints.first(where: { $0.id == broken?.id }) {
            return [MadeMistake(step: stepNumber, key: Mistake(constraint).key)]
        }
        let failing = zip(writtenStep?.checks ?? [], verdicts).filter { !$0.1.holds }
        guard let (check, verdict) = failing.first(where: \.0.isConstraint) ?? failing.first else { return [] }
        let key = Mistake.key(ofLine: verdict.adviceLine ?? verdict.reasons.first?.adviceLine, in: check)
        var values = verdict.reasons.first?.adviceValues ?? verdict.adviceValues
        if !values.isEmpty {
            let given = plan.lab.steps.flatMap(\.nodes).compactMap {
                if case .given(let block) = $0 { block } else { nil }
            }
            let code: [ShellBlock] = plan.lab.setup + plan.lab.steps.flatMap(\.setup) + given
            let hints = state.sandbox.platform.traffic.recording?.value.hintTexts ?? []
            let mask = AdviceMask(
                sources: [check.source.text] + code.map(\.fragment.filled) + hints,
                variables: plan.variables.map(\.value))
            values = values.map(mask.masked)
        }
        return [
            MadeMistake(step: stepNumber, key: key, values: values.allSatisfy { $0 == AdviceMask.gap } ? nil : values)
        ]
    }

    private func mistakes(inQuiz number: Int, why: [String]) -> [Mistake] {
        guard let quiz = writtenStep?.quizzes[number: number], let answer = lastAnswer(to: number) else { return [] }
        guard case .options(let options) = quiz.response, case .options(let shown) = step.quizzes[number - 1].response
        else { return [Mistake(quiz, quiz.feedback.texts.first(where: why.contains) ?? Mistake.otherAnswer)] }
        let chosen = (Answers.options(answer, of: shown.count) ?? []).map { shown[$0 - 1].text }
        let wrong = options.filter { !$0.right && chosen.contains(plan.replaced($0.text)) }
        return wrong.isEmpty ? [Mistake(quiz, Mistake.otherAnswer)] : wrong.map { Mistake(quiz, option: $0) }
    }

    private func mistake(inExercise number: Int, error: ErrorKind?) -> Mistake? {
        // In an exam, the effect lacks the advice.
        guard let exercise = step.exercises[number: number]?.block, let result = exercises.results[number] else {
            return nil
        }
        if let error { return Mistake(task: exercise.title, text: error.rawValue) }
        if let index = result.failedVariant { return Mistake(exercise, variant: exercise.variants[index]) }
        let wrong = exercise.wrongs.first { plan.replaced($0.title) == result.advice }
        return Mistake(task: exercise.title, text: wrong?.title ?? result.difference?.rawValue ?? Mistake.otherResult)
    }
}
