import Foundation
import LabEngine
import LabFormat

/// Tells the commands that a learner wrote from those that the lab gives them.
struct OwnCommands {
    /// For each byte, whether it is white space, a control character, a quote or a semicolon.
    private static let isIgnored: [Bool] = (UInt8.min ... .max).map { $0 <= 0x20 || "\"'`;".utf8.contains($0) }

    private let plan: LabPlan
    /// The learner's values, longest first. A single character would mostly match by chance.
    private let values: [[UInt8]]
    /// For each byte, whether a value starts with it.
    private var startsValue = [Bool](repeating: false, count: 256)
    private lazy var labText = normalized(Self.texts(of: plan).joined(separator: "\n"), masksNumbers: true)

    init(_ plan: LabPlan) {
        self.plan = plan
        values = plan.variables.map { Array($0.value.utf8) }.filter { $0.count > 1 }.sorted { $0.count > $1.count }
        for value in values { startsValue[Int(value[0])] = true }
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
    ///
    /// It reads the whole lab for each submission, so it avoids closures and ranges, which are slow unoptimised.
    private func normalized(_ text: String, masksNumbers: Bool) -> String {
        let (bytes, mask, period) = (Array(text.utf8), UInt8(ascii: "#"), UInt8(ascii: "."))
        var (result, index) = ([UInt8](), 0)
        while index < bytes.count {
            let byte: UInt8 = bytes[index]
            let length: Int? = startsValue[Int(byte)] ? lengthOfValue(at: index, in: bytes) : nil
            index += length ?? 1
            if length != nil || masksNumbers && isdigit(Int32(byte)) != 0 {
                if result.last != mask { result.append(mask) }
            } else if !Self.isIgnored[Int(byte)], !(masksNumbers && byte == period && result.last == mask) {
                result.append(byte)
            }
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
            texts += (step.solutions + step.wrongs).flatMap(\.commands) + step.exerciseCode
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
