package import LabFormat

/// Where the steps and questions of one edition of a lab are in another.
///
/// Steps are matched by id. A step whose id is gone was renamed, if a step with a new id is in its place.
package struct StepMapping: Sendable {
    private let old: Lab
    private let new: Lab
    /// For each step of `old`, its index in `new`.
    private var indices: [Int?]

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

    /// The same written question in the new edition. In a step with another id, it must also have the same text.
    package func writtenQuestion(_ id: QuestionID) -> QuestionID? {
        guard let moved = place(of: id), case (let from, let to) = (old.steps[id.step - 1], new.steps[moved.step - 1]),
            let block = to.writtenBlocks[number: id.number]
        else { return nil }
        return from.id == to.id || from.writtenBlocks[number: id.number]?.ask == block.ask ? moved : nil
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
