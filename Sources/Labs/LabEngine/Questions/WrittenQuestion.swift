package import LabFormat
import SimKernel

/// A question that asks for a few sentences. The engine records the answers, and never judges them.
package struct WrittenQuestion: Sendable, Hashable {
    package static let maxAnswerBytes = 4_000
    /// Grades need the time of every version of an answer, so their number is bounded.
    package static let maxVersions = 50

    package let id: QuestionID
    package let block: WrittenBlock
}

extension StepPlan {
    package var writtenQuestions: [WrittenQuestion] {
        nodes.compactMap { if case .written(let question) = $0 { question } else { nil } }
    }
}

extension Lab {
    /// Those of all modes, in file order.
    package var writtenQuestions: [WrittenQuestion] {
        zip(1..., steps).flatMap { position, step in
            zip(1..., step.writtenBlocks).map { WrittenQuestion(id: QuestionID(step: position, number: $0), block: $1) }
        }
    }

    /// What each graded written answer is worth. `mode` is the name that a journal records.
    package func writtenPoints(in mode: String) -> [QuestionID: Int] {
        let graded = writtenQuestions.filter {
            $0.block.points > 0 && Mode(rawValue: mode).map(steps[$0.id.step - 1].isPlayed) == true
        }
        return Dictionary(uniqueKeysWithValues: graded.map { ($0.id, $0.block.points) })
    }

    /// What a learner can earn in a class: the lab's points and those of its written answers.
    package func classPoints(in mode: String) -> Int { writtenPoints(in: mode).values.reduce(points(in: mode), +) }

    /// The values of the variables in a graded attempt, without planning its steps.
    package func values(seed: UInt64) -> Substitution {
        var generator = Generator(seed: seed)
        return (try? VariableDraw.values(variables, from: &generator)).map { Substitution($0) } ?? ellipsisSubstitution
    }
}
