import BSON
import LabFormat
import LabShell

extension StepProof {
    /// How many orders of the stored documents an answer is tested with.
    private static let storageOrders: Int = 3

    /// All answers pass, the starter code and the wrong answers fail, and no answer depends on the storage order.
    ///
    /// - Parameter end: The state after the first solution, for exercises on the learner's sandbox.
    func exercises(solvedAt end: Session, isStrict: Bool) -> [ProofResult] {
        step.exercises.flatMap { exercise -> [ProofResult] in
            func run(_ code: String) -> ExerciseResult? {
                var session = end
                return session.perform(.exercise(exercise.number, code)).last?.exerciseResult
            }
            func found(_ failure: String?, line: Int = exercise.block.line) -> ProofResult {
                result(.exercise, exercise.title, line: line, failure: failure)
            }
            var results = [found(run(exercise.starter)?.isCorrect == true ? "The starter code already passes." : nil)]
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
            let grader = end.grader(of: exercise)
            results.append(found(Self.missingField(grader) ?? Self.orderDependence(grader)))
            for variant in exercise.variants {
                let other = try? grader.after(variant.code)
                results.append(found(other.flatMap(Self.orderDependence), line: variant.line))
            }
            if isStrict, exercise.block.order.isEmpty, grader.expected?.value?.rows.count ?? 0 > 1,
                exercise.answer.contains(/\.sort\(|\$sort\b/), !exercise.answer.contains(/(?s)sort.*(?:limit|\$group)/)
            {
                results.append(
                    found("The answer sorts, but any order passes. Add `order=` with the sorted fields.").asWarning)
            }
            if isStrict, grader.expected?.value?.rows.allSatisfy(\.isNull) == true {
                results.append(found("The answer finds nothing, so most wrong queries pass too.").asWarning)
            }
            return results
        }
    }

    /// The errors of first answers and of variants, which a session hides from learners.
    func exerciseErrors() -> [ProofResult] {
        step.queryExercises.flatMap { exercise -> [ProofResult] in
            let grader = (exercise.usesLabData ? entry : entry.afterSolution(from: entry.state)).grader(of: exercise)
            if let error = grader.expected?.error, let answer = exercise.answers.first {
                return [
                    result(.exercise, exercise.title, line: answer.line, failure: "The answer fails: \(error.text)")
                ]
            }
            return exercise.variants.compactMap { variant in
                let failure: String?
                do throws(ShellError) {
                    failure = try grader.after(variant.code).expected?.error.map {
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
        if outcome.isCorrect { return "This wrong answer passes. Add data or an `exercise variant` on which it fails." }
        if outcome.hasError {
            return "This wrong answer has no result, so its title is never shown. \(outcome.summary)"
        }
        guard let advice = outcome.advice, advice != wrong.title else { return nil }
        return "This wrong answer has the same result as \"\(advice)\", so its title is never shown."
    }

    private static func missingField(_ grader: QueryGrader) -> String? {
        guard let rows = grader.expected?.value?.rows, !rows.isEmpty else { return nil }
        let field = grader.exercise.block.order.first { field in
            rows.allSatisfy { $0.asRow.value(at: field.split(separator: ".").map(String.init)) == nil }
        }
        return field.map { "The answer's result has no field `\($0)`. Name fields of the result in `order=`." }
    }

    private static func orderDependence(_ grader: QueryGrader) -> String? {
        let reordered = (0..<storageOrders).compactMap { round -> BSONValue? in
            let shuffle = ".map(d => [Math.random(), d]).sort((a, b) => a[0] - b[0]).map(pair => pair[1])"
            let change = """
                const all = c.estimatedDocumentCount() > 10000 ? [] : c.find().toArray().reverse()\(String(repeating: shuffle, count: round))
                if (all.length > 1) { c.deleteMany({}); c.insertMany(all, { bypassDocumentValidation: true }) }
                """
            return try? grader.after(QueryGrader.forEachCollection(change)).expected?.value
        }
        // Ties between groups or shards survive any storage order, so each sort also gets a tie-breaker.
        let tieBroken = [1, -1].compactMap { direction in
            let code = grader.exercise.answer.replacing(/(sort["']?\s*[:(]\s*\{[^{}]*?)[\s,]*\}/) { match in
                match.1.contains(/[{,\s"']_id["']?\s*:/) ? String(match.0) : "\(match.1), _id: \(direction) }"
            }
            return grader.run(code, isAuthors: true).value
        }
        guard (reordered + tieBroken).contains(where: { !grader.areEqual($0, grader.expected?.value) }) else {
            return nil
        }
        return "The answer depends on the order in which the documents are stored, so a correct query could fail. "
            + "Sort before a limit, remove ties at the limit, or name collected arrays in `unordered=`."
    }
}
