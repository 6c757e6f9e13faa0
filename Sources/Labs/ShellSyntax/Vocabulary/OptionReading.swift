import Signatures
import Wording

extension VocabularyReader {
    /// Reports options that a method does not take, in the documents that are written out in a call.
    mutating func checkOptions(in arguments: [Expression.Element], for method: Vocabulary.Member) {
        for (argument, parameter) in zip(arguments, method.parameters) {
            // A spread's contents are unknown, and so are the positions of the arguments after it.
            guard case .value(let expression) = argument else { return }
            if let options = parameter.options { check(expression, against: options) }
        }
    }

    private mutating func check(_ expression: Expression, against options: [MethodOption]) {
        switch expression.withoutParentheses.kind {
        case .array(let elements): for element in elements { check(element.expression, against: options) }
        case .object(let properties):
            for case .keyed(.name(let name), let value) in properties {
                guard let option = options.first(where: { $0.name == name }) else {
                    report(name, at: value.span, options.map(\.name))
                    continue
                }
                if !option.inner.isEmpty { check(value, against: option.inner) }
            }
        default: return
        }
    }

    private mutating func report(_ name: String, at span: SourceSpan, _ known: [String]) {
        var problem = SyntaxDiagnostic(
            span, "Unknown option \(name).",
            remedy: nearest(name, in: known).map { "Did you mean \($0)?" }
                ?? "Valid options: \(known.joined(separator: ", ")).")
        problem.isUnknownOption = true
        problems.append(problem)
    }
}
