package import LabFormat
import LabShell
import SimKernel

/// A question that asks for a few sentences. The engine records the answers, and never judges them.
package struct WrittenQuestion: Sendable, Hashable {
    /// In Unicode scalars, so an answer has at most four times as many bytes. It fits `maxWords` in any script.
    package static let maxCharacters = 6_000
    package static let maxWords = 500
    /// Grades need the time of every version of an answer, so their number is bounded.
    package static let maxVersions = 50

    package let id: QuestionID
    package let block: WrittenBlock

    fileprivate var askDigest: String { String(SHA256Text.of(block.ask).prefix(8)) }

    /// Why a text cannot be saved as an answer; nil if it can.
    package static func problem(inAnswer text: String) -> String? {
        if case let count = text.unicodeScalars.count, count > maxCharacters {
            return "This answer has \(count) characters, and the limit is \(maxCharacters). Shorten it."
        }
        let hasControls = text.utf8.contains { $0 < 0x20 && $0 != UInt8(ascii: "\n") && $0 != UInt8(ascii: "\t") }
        if hasControls || CombiningMarks.exceedLimit(in: text) {
            return "This answer has control characters or too many combining marks. Remove them."
        }
        return text.allSatisfy(\.isWhitespace) ? "Write an answer first." : nil
    }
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

    /// A short hash of each written question's text, by the description of its id. Pages and submissions carry it, so
    /// that their answers find a question that has moved.
    package var askDigests: [String: String] {
        Dictionary(uniqueKeysWithValues: writtenQuestions.map { ($0.id.description, $0.askDigest) })
    }

    /// The question that a page means, even if a regrade has moved it since.
    ///
    /// - Parameters:
    ///   - step: The id of its step.
    ///   - digest: Its entry in `askDigests`.
    package func writtenQuestion(_ id: QuestionID, inStep step: String?, asking digest: String?) -> QuestionID? {
        let position = steps.firstIndex { $0.id == step }.map { $0 + 1 } ?? id.step
        let place = QuestionID(step: position, number: id.number)
        let questions = writtenQuestions
        let sameText = questions.filter { $0.askDigest == digest }.map(\.id)
        if sameText.isEmpty || sameText.contains(place) { return questions.first { $0.id == place }?.id }
        return sameText.first { $0.step == position } ?? sameText.first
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

    /// Whether it has a written question that staff grade, in any mode.
    package var hasWrittenPoints: Bool { classPoints > points }

    /// The points of all steps and their written answers, whichever modes they are in.
    package var classPoints: Int { steps.flatMap(\.writtenBlocks).reduce(points) { $0 + $1.points } }
}
