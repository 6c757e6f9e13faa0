import LabEngine
import LabFormat
import LabShell

extension StepProof {
    /// All answers pass, the starter code and the wrong answers fail, and no answer depends on the storage order.
    ///
    /// - Parameter end: The state after the first solution, for exercises on the learner's sandbox.
    func exercises(solvedAt end: Session, isStrict: Bool) -> [ProofResult] {
        step.exercises.flatMap { test($0, solvedAt: end, isStrict: isStrict) }
    }

    private func test(_ exercise: ExercisePlan, solvedAt end: Session, isStrict: Bool) -> [ProofResult] {
        func run(_ code: String) -> ExerciseResult? {
            var session = end
            return session.perform(.exercise(exercise.number, code)).last?.exerciseResult
        }
        func found(_ failure: String?, line: Int = exercise.block.line) -> ProofResult {
            result(.exercise, exercise.title, line: line, failure: failure)
        }
        var results = [
            found(run(entry.starter(of: exercise))?.isCorrect == true ? "The starter code already passes." : nil)
        ]
        guard exercise.isQuery else {
            let outcome = step.solutions.first.flatMap { run(exercise.code(of: $0) ?? $0.text) }
            let failure = "The first solution fails in the editor. \(outcome?.summary ?? "")"
            return results + [found(outcome?.isCorrect == true ? nil : failure)]
        }
        for answer in exercise.answers.dropFirst() {
            let outcome = run(answer.code)
            let failure = "This answer disagrees with the first one. \(outcome?.summary ?? "")"
            results.append(found(outcome?.isCorrect == true ? nil : failure, line: answer.line))
        }
        results += exercise.wrongs.map { wrong in
            found(run(wrong.code).flatMap { Self.problem(with: wrong, $0) }, line: wrong.line)
        }
        let test = AnswerTest(grader: end.grader(of: exercise))
        results.append(found(test.unknownField ?? test.orderDependence))
        var variants: [QueryGrader] = []
        for variant in exercise.variants {
            guard let other = try? test.grader.after(variant.code) else { continue }
            variants.append(other)
            results.append(found(AnswerTest(grader: other).orderDependence, line: variant.line))
            if isStrict, let warning = test.problem(withVariant: other) {
                results.append(found(warning, line: variant.line).asWarning)
            }
        }
        variants += test.grader.fairCopies
        if entry.plan.lab.legacy.hasSafeGrading {
            results += [test.ungradedOrder, test.hardcodedAnswer(variants: variants)].compactMap(\.self).map {
                found($0)
            }
        }
        let prose = step.nodes.compactMap { if case .prose(let prose) = $0 { prose.markdown } else { nil } }
        let text = (prose + [exercise.title]).joined(separator: "\n")
        let warnings =
            [test.unreliableWrite, test.unmentionedID(in: text)].compactMap(\.self)
            + test.weaknesses(variants: variants)
        return results + warnings.map { found($0).asWarning }
    }

    /// The errors of first answers and of variants, which a session hides from learners.
    func exerciseErrors() -> [ProofResult] {
        step.queryExercises.flatMap { exercise -> [ProofResult] in
            let grader = entry.graderForTests(of: exercise)
            if let error = grader.expected.error, let answer = exercise.answers.first {
                return [
                    result(.exercise, exercise.title, line: answer.line, failure: "The answer fails: \(error.text)")
                ]
            }
            let answers = exercise.block.budget.isEmpty ? [] : exercise.answers
            let costly = answers.compactMap { answer in
                grader.run(answer.code, isAuthors: true).excess.map {
                    result(.exercise, exercise.title, line: answer.line, failure: "This answer \($0.phrase).")
                }
            }
            return costly
                + exercise.variants.compactMap { variant in
                    let failure: String?
                    do throws(ShellError) {
                        failure = try grader.after(variant.code).expected.error.map {
                            "The answer fails on this variant: \($0.text)"
                        }
                    } catch {
                        failure = "The variant fails: \(error.text)"
                    }
                    return failure.map { result(.exercise, exercise.title, line: variant.line, failure: $0) }
                }
        }
    }

    private static func problem(with wrong: ExercisePlan.Part, _ outcome: ExerciseResult) -> String? {
        if outcome.isCorrect { return "This wrong answer passes. \(AnswerTest.updateAdvice), or write one." }
        if outcome.hasError {
            return "This wrong answer has no result, so its title is never shown. \(outcome.summary)"
        }
        guard let advice = outcome.advice, advice != wrong.title else { return nil }
        return "This wrong answer has the same result as \"\(advice)\", so its title is never shown."
    }
}
