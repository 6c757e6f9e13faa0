package import LabFormat

/// Where the steps and questions of one edition of a lab are in another.
///
/// Steps are matched by id. A step whose id is gone was renamed, if a step with a new id is in its place.
/// Written questions are matched by their text, and a reworded one is looked for in the step with the same id.
package struct StepMapping: Sendable {
    /// Why two written questions are the same one. The strongest reason comes first.
    private enum Match: CaseIterable {
        case textInStep, text, modelAnswer, place
    }

    private let old: Lab
    private let new: Lab
    /// For each step of `old`, its index in `new`.
    private var indices: [Int?]
    private var writtenPlaces: [QuestionID: QuestionID] = [:]

    package init(from old: Lab, to new: Lab) {
        (self.old, self.new) = (old, new)
        indices = old.steps.map { step in new.steps.firstIndex { $0.id == step.id } }
        for index in indices.indices where indices[index] == nil {
            let start: Int = indices[..<index].compactMap(\.self).last.map { $0 + 1 } ?? 0
            let added: [Int] = (start..<new.steps.count).prefix { !indices.contains($0) }.map(\.self)
            let step: Step = old.steps[index]
            let alike: Int? = added.first {
                (new.steps[$0].points, new.steps[$0].writtenBlocks.count) == (step.points, step.writtenBlocks.count)
            }
            let renamed: Int = indices[index...].prefix { $0 == nil }.count
            indices[index] = added.count > renamed ? alike ?? added.first : added.first
        }
        matchWrittenQuestions()
    }

    private mutating func matchWrittenQuestions() {
        let questions = old.writtenQuestions
        var unmatched = new.writtenQuestions
        for match in Match.allCases {
            for question in questions where writtenPlaces[question.id] == nil {
                guard let index = unmatched.firstIndex(where: { matches(question, with: $0, by: match) }) else {
                    continue
                }
                writtenPlaces[question.id] = unmatched.remove(at: index).id
            }
        }
    }

    private func matches(_ before: WrittenQuestion, with after: WrittenQuestion, by match: Match) -> Bool {
        let hasSameStepID = old.steps[before.id.step - 1].id == new.steps[after.id.step - 1].id
        return switch match {
        case .textInStep: before.block.ask == after.block.ask && position(of: before.id.step) == after.id.step
        case .text: before.block.ask == after.block.ask
        case .modelAnswer: hasSameStepID && before.block.model == after.block.model
        case .place: hasSameStepID && before.id.number == after.id.number
        }
    }

    /// For each step that is played in a mode, its number in the new edition; nil if it is not played there.
    package func stepNumbers(in mode: String) -> [Int?] {
        let lines: [Int] = new.steps(playedIn: mode).map(\.line)
        return old.steps(playedIn: mode).map { step in
            let index: Int? = old.steps.firstIndex { $0.line == step.line }.flatMap { indices[$0] }
            return index.flatMap { lines.firstIndex(of: new.steps[$0].line) }.map { $0 + 1 }
        }
    }

    /// Positions are those in the labs' files, from 1.
    package func position(of step: Int) -> Int? { indices[number: step].flatMap(\.self).map { $0 + 1 } }

    /// The same place in the new edition, whether or not it has a question there.
    package func place(of id: QuestionID) -> QuestionID? {
        position(of: id.step).map { QuestionID(step: $0, number: id.number) }
    }

    /// The same written question in the new edition; nil if it is gone.
    package func writtenQuestion(_ id: QuestionID) -> QuestionID? { writtenPlaces[id] }

    /// Whether answers that keep their places would belong to other questions in the new edition.
    package var movesWrittenQuestions: Bool {
        old.writtenQuestions.map(\.id).contains { id in
            guard let moved = writtenQuestion(id) ?? place(of: id) else { return false }
            return moved != id
        }
    }

    /// What an input means in the new edition. `numbers` are those of its step in both editions.
    func translated(_ input: Input, inStep numbers: (old: Int, new: Int), _ header: JournalHeader) -> Input {
        switch input {
        // Question 0.0 does not exist, so the answer cannot end up at another one.
        case .write(let id, let text): return .write(writtenQuestion(id) ?? QuestionID(step: 0, number: 0), text)
        // The order of the options depends on the step's number.
        case .answer(let quiz, let text) where header.options == .drawn && numbers.old != numbers.new:
            func order(in lab: Lab, step: Int) -> [Int] {
                let quizzes = lab.steps(playedIn: header.mode)[number: step]?.quizzes(inCase: header.labCase)
                guard case .options(let options)? = quizzes?[number: quiz]?.response else { return [] }
                return OptionDraw.indices(of: options, seed: header.seed.value, step: step, quiz: quiz)
            }
            let (before, after) = (order(in: old, step: numbers.old), order(in: new, step: numbers.new))
            guard !before.isEmpty, let chosen = Answers.options(text, of: before.count) else { return input }
            let moved: [Int] = chosen.map { (after.firstIndex(of: before[$0 - 1]) ?? after.count) + 1 }
            return .answer(quiz, moved.sorted().map(String.init).joined(separator: ","))
        case .exercise(let number, let code):
            let title = old.steps(playedIn: header.mode)[number: numbers.old]?.exercises[number: number]?.title
            let index = new.steps(playedIn: header.mode)[number: numbers.new]?.exercises.firstIndex {
                $0.title == title
            }
            return .exercise(index.map { $0 + 1 } ?? number, code)
        default: return input
        }
    }
}
