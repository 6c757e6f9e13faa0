import ShellSyntax
import Wording

/// Finds misspelt members of values whose type is not known, such as `.lenght` of what a call returns.
struct MemberSpelling: Sendable {
    private let vocabulary: Vocabulary
    /// Every member of every type, JavaScript's included.
    private let members: Set<String>
    private let candidates: [String]

    init(_ vocabulary: Vocabulary) {
        self.vocabulary = vocabulary
        members = vocabulary.types.values.reduce(into: ["length"]) { $0.formUnion($1.members.keys) }
        candidates = members.sorted()
    }

    /// `declared` is only evaluated for a suspicious name. A member that `source` defines anywhere is not reported.
    func problems(
        in expressions: [Expression], declared: @autoclosure () -> Set<String>, source: LabSource
    ) -> [SyntaxDiagnostic] {
        var suspects: [Suspect] = []
        for expression in expressions { collect(from: expression, into: &suspects) }
        return suspects.filter { suspect in
            vocabulary.type(of: suspect.base, declared: declared()) == nil
                && source.bytes.offset(of: Array("\(suspect.name):".utf8), from: 0) == nil
        }.map { SyntaxDiagnostic($0.span, "Unknown member \($0.name).", remedy: "Did you mean \($0.nearest)?") }
    }

    private typealias Suspect = (base: Expression, name: String, span: SourceSpan, nearest: String)

    private func collect(from expression: Expression, into suspects: inout [Suspect]) {
        switch expression.kind {
        case .call(let callee, let arguments, _):
            // A document has no functions, so any method must be one that the shell has.
            if case .member(let base, let name, let span, _) = callee.kind {
                if let near = correction(of: name, among: candidates) { suspects.append((base, name, span, near)) }
                collect(from: base, into: &suspects)
            } else {
                collect(from: callee, into: &suspects)
            }
            for argument in arguments { collect(from: argument.expression, into: &suspects) }
        case .member(let base, let name, let span, _):
            // Any other name may be that of a field.
            if name.utf8.first.map({ $0 | 0x20 }) == UInt8(ascii: "l"), !name.hasSuffix("s"),
                let near = correction(of: name, among: ["length"])
            {
                suspects.append((base, name, span, near))
            }
            collect(from: base, into: &suspects)
        default:
            expression.forEachPart { collect(from: $0, into: &suspects) }
        }
    }

    private func correction(of name: String, among names: [String]) -> String? {
        members.contains(name) ? nil : nearest(name, in: names)
    }
}
