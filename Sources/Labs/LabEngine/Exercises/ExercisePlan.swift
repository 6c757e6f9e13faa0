package import LabFormat

/// An `exercise` block with its variables replaced.
package struct ExercisePlan: Sendable, Hashable {
    package struct Part: Sendable, Hashable {
        package let title: String
        package let code: String
        package let line: Int
    }

    /// The exercise's number in its step, from 1.
    package let number: Int
    package let title: String
    /// The block's own text. `Session.starter(of:)` also knows the file that the step has found.
    package let starter: String
    /// The command that tests a function; nil for a query.
    package let test: String?
    package let answers: [Part]
    package let wrongs: [Part]
    package let variants: [Part]
    package let block: ExerciseBlock

    init(_ block: ExerciseBlock, number: Int, words: Substitution) {
        func part(_ part: ExerciseBlock.Part) -> Part {
            Part(title: words.text(part.title), code: words.shell(part.fragment.filled).trimmed, line: part.line)
        }
        self.block = block
        self.number = number
        title = words.text(block.title)
        starter =
            block.file == nil
            ? words.shell(block.starter.filled).trimmed : words.file(block.starter.filled).withoutFinalLineBreak
        test = block.test.map { words.shell($0.text) }
        answers = block.answers.map(part)
        wrongs = block.wrongs.map(part)
        variants = block.variants.map(part)
    }

    package var points: Int { block.points }
    package var isQuery: Bool { test == nil }
    /// The file that it edits.
    package var file: String? { block.file }
    /// The language of the editor's text, for highlighting.
    package var language: String { file.map(FileName.language) ?? "mongosh" }
    /// The id of a query's verdict.
    package var taskID: String { "exercise-\(number)" }
    /// The answer that gives the expected result.
    package var answer: String { answers.first?.code ?? "" }
    package var usesLabData: Bool { isQuery && !block.usesSandbox }

    /// The editor's text for a solution that is a file, or ends with this exercise's test; nil for any other.
    package func code(of solution: Route) -> String? {
        if solution.isFileText { return solution.text }
        guard let test, case let text = solution.text.trimmed, text.hasSuffix("\n" + test) else { return nil }
        return text.dropLast(test.count).trimmed
    }
}

extension StepPlan {
    package var exercises: [ExercisePlan] {
        nodes.compactMap { if case .exercise(let plan) = $0 { plan } else { nil } }
    }
    package var queryExercises: [ExercisePlan] { exercises.filter(\.isQuery) }
    var functionExercise: ExercisePlan? { exercises.first { !$0.isQuery } }

    /// The starter code, the answers and the wrong answers of all exercises.
    package var exerciseCode: [String] {
        let code = exercises.flatMap { exercise -> [String] in
            let answers = exercise.answers + exercise.wrongs
            return [exercise.starter] + answers.map(\.code)
        }
        let files = (solutions + wrongs).filter(\.isFileText)
        return code + files.map(\.text)
    }

    /// The file that the step's exercise edits.
    package var editedFile: String? { functionExercise?.file }

    /// The language of the solutions and wrong answers, for highlighting.
    package var answerLanguage: String { functionExercise?.language ?? "mongosh" }

    /// What a learner is shown as the solution: up to `limit` routes, and the answer of each query.
    package func shownSolutions(limit: Int = .max) -> [NamedSolution] {
        let answers = queryExercises.map { NamedSolution(name: $0.title, text: $0.answer) }
        // If the queries are the only tasks, the shown commands are examples.
        let routes = answers.isEmpty || !checks.isEmpty ? solutions : solutions.filter { !$0.isOwn }
        return routes.prefix(limit).map { NamedSolution(name: $0.name, text: $0.text, file: editedFile) } + answers
    }
}

extension NamedSolution {
    package var language: String { file.map(FileName.language) ?? "mongosh" }
}

extension String {
    /// A file ends with a line break, which its editor does not show.
    var withoutFinalLineBreak: String { last == "\n" ? String(dropLast()) : self }
}
