package import BSON
import LabFormat

/// Markdown in which each `{{= expression}}` has been replaced by its value.
package struct FilledText {
    package struct Failure {
        package let expression: String
        /// The number of line breaks before it.
        package let lineOffset: Int
        package let error: EvaluationError
    }

    /// Shown where an expression has no value.
    package static let placeholder = "(no value)"

    var markdown = ""
    var values: [String] = []
    package internal(set) var failures: [Failure] = []
}

extension CheckEvaluator {
    func expressions(in markdown: String) -> [String] {
        TextValues.pieces(markdown).compactMap {
            if case .value(let source) = $0 { variables.text(source) } else { nil }
        }
    }

    /// - Parameter known: The values of those `expressions(in:)` that were evaluated with the constants of a check.
    package func filled(_ markdown: String, known: [String: BSONValue] = [:]) -> FilledText {
        var result = FilledText()
        var lineOffset = 0
        for piece in TextValues.pieces(markdown) {
            switch piece {
            case .text(let literal):
                result.markdown += literal
                lineOffset += literal.utf8.count { $0 == UInt8(ascii: "\n") }
            case .value(let source):
                switch text(of: variables.text(source), known: known) {
                case .success(let text):
                    result.values.append(text)
                    result.markdown += Self.markdown(of: text.replacing("\n", with: " "), from: source)
                case .failure(let error):
                    result.values.append(AdviceMask.gap)
                    result.markdown += FilledText.placeholder
                    result.failures.append(.init(expression: source, lineOffset: lineOffset, error: error))
                }
            }
        }
        return result
    }

    /// A value is plain text, except for code in backticks that the author has written into the expression.
    private static func markdown(of value: String, from source: String) -> String {
        let parts: [String] = value.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
        let code = stride(from: 1, to: parts.count, by: 2).map { parts[$0] }
        let isAuthors: Bool = parts.count % 2 == 1 && code.allSatisfy { !$0.isEmpty && source.contains("`\($0)`") }
        return (isAuthors ? parts : [value]).map(ProseLiteral.quoted).joined(separator: "`")
    }

    func text(of value: BSONValue) -> String {
        if case .double(let number) = value { numberStyle.text(number) } else { value.answerText }
    }

    private func text(of source: String, known: [String: BSONValue]) -> Result<String, EvaluationError> {
        (known[source].map(Result.success) ?? result(source)).flatMap { value in
            let text = text(of: value)
            // `toFixed` turns these into strings.
            guard value.double?.isFinite ?? !["NaN", "Infinity", "-Infinity"].contains(text) else {
                return .failure(EvaluationError(message: "Its value is not a finite number."))
            }
            return .success(text)
        }
    }
}
