import Foundation
import LabEngine
import LabFormat

/// Tells the commands that a learner wrote from those that the lab gives them.
struct OwnCommands {
    private let plan: LabPlan
    /// The learner's values, longest first. A single character would mostly match by chance.
    private let values: [[UInt8]]
    private lazy var labText = normalized(Self.texts(of: plan).joined(separator: "\n"), masksNumbers: true)

    init(_ plan: LabPlan) {
        self.plan = plan
        values = plan.variables.map { Array($0.value.utf8) }.filter { $0.count > 1 }.sorted { $0.count > $1.count }
    }

    /// The forms in which a command is compared, with and without its numbers. Nil if it has no arguments, like
    /// `sh.status()`, or if its shape appears in the lab.
    mutating func forms(of command: String) -> (key: String, shape: String)? {
        let shape = normalized(command, masksNumbers: true)
        let hasArguments = zip(shape.utf8, shape.utf8.dropFirst()).contains {
            $0 == UInt8(ascii: "(") && $1 != UInt8(ascii: ")") || $0 == UInt8(ascii: "=")
        }
        // Unlike `String.contains`, this takes linear time.
        guard hasArguments, strstr(labText, shape) == nil else { return nil }
        return (normalized(command, masksNumbers: false), shape)
    }

    /// Removes white space, quotes and semicolons, and replaces the learner's values with `#`.
    private func normalized(_ text: String, masksNumbers: Bool) -> String {
        let (bytes, mask) = (Array(text.utf8), UInt8(ascii: "#"))
        var (result, index) = ([UInt8](), 0)
        while index < bytes.count {
            if let length = lengthOfValue(at: index, in: bytes) {
                if result.last != mask { result.append(mask) }
                index += length
                continue
            }
            switch Unicode.Scalar(bytes[index]) {
            case "\0"..." ", "\"", "'", "`", ";": break
            case "0"..."9" where masksNumbers: if result.last != mask { result.append(mask) }
            case "." where masksNumbers && result.last == mask: break
            default: result.append(bytes[index])
            }
            index += 1
        }
        return String(decoding: result, as: UTF8.self)
    }

    /// Nil unless one of the learner's values starts here as a whole word.
    private func lengthOfValue(at index: Int, in bytes: [UInt8]) -> Int? {
        func isInWord(_ index: Int) -> Bool { index >= 0 && index < bytes.count && isalnum(Int32(bytes[index])) != 0 }
        guard !isInWord(index - 1) else { return nil }
        return values.first {
            $0[0] == bytes[index] && bytes[index...].starts(with: $0) && !isInWord(index + $0.count)
        }?.count
    }

    private static func texts(of plan: LabPlan) -> [String] {
        var texts: [String] = []
        for step in plan.steps {
            let answers = Dictionary(step.blanks.map { ($0.number, $0.answer) }) { first, _ in first }
            texts += step.commands.map { $0.text(entered: answers) }
            texts += (step.solutions + step.wrongs).flatMap(\.commands)
            texts += (step.hints + step.proseTexts.map(\.markdown) + step.quizzes.map(\.ask)).map(plan.replaced)
            for case .code(let block) in step.nodes { texts.append(plan.replaced(block.text)) }
        }
        for node in plan.enhancements.flatMap(\.nodes) {
            if case .code(let block) = node { texts.append(block.text) }
            if case .prose(let prose) = node { texts.append(prose.markdown) }
        }
        return texts
    }
}
