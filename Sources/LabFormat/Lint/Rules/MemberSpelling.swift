import ShellSyntax

/// Finds misspelt members of values whose type is not known, such as `.lenght` of what a call returns.
struct MemberSpelling {
    private let vocabulary: Vocabulary
    /// Every member of every type, JavaScript's included.
    private let members: Set<String>
    private let candidates: [String]
    /// Whether the lab itself defines a member of this name.
    private let isDefined: (String) -> Bool

    init(_ vocabulary: Vocabulary, isDefined: @escaping (String) -> Bool) {
        self.vocabulary = vocabulary
        self.isDefined = isDefined
        members = vocabulary.types.values.reduce(into: ["length"]) { $0.formUnion($1.members.keys) }
        candidates = members.sorted()
    }

    func problems(in expressions: [Expression], declared: Set<String>) -> [SyntaxDiagnostic] {
        expressions.flatMap { expression in
            [problem(in: expression, declared)].compactMap(\.self)
                + problems(in: expression.parts.filter { !isCallee($0, of: expression) }, declared: declared)
                + calleeProblems(in: expression, declared)
        }
    }

    private func isCallee(_ part: Expression, of expression: Expression) -> Bool {
        guard case .call(let callee, _, _) = expression.kind, case .member = callee.kind else { return false }
        return part.span == callee.span
    }

    /// The base of a called member; the member itself is read with its call.
    private func calleeProblems(in expression: Expression, _ declared: Set<String>) -> [SyntaxDiagnostic] {
        guard case .call(let callee, _, _) = expression.kind, case .member(let base, _, _, _) = callee.kind else {
            return []
        }
        return problems(in: [base], declared: declared)
    }

    private func problem(in expression: Expression, _ declared: Set<String>) -> SyntaxDiagnostic? {
        switch expression.kind {
        case .call(let callee, _, _):
            // A document has no functions, so any method must be one that the shell has.
            guard case .member(let base, let name, let span, _) = callee.kind else { return nil }
            return misspelt(name, among: candidates, of: base, at: span, declared)
        case .member(let base, let name, let span, _):
            // Any other name may be that of a field.
            guard name.lowercased().hasPrefix("l"), !name.hasSuffix("s") else { return nil }
            return misspelt(name, among: ["length"], of: base, at: span, declared)
        default: return nil
        }
    }

    private func misspelt(
        _ name: String, among names: [String], of base: Expression, at span: SourceSpan, _ declared: Set<String>
    ) -> SyntaxDiagnostic? {
        guard !members.contains(name), let near = nearest(name, in: names), !isDefined(name),
            vocabulary.type(of: base, declared: declared) == nil
        else { return nil }
        return SyntaxDiagnostic(span, "Unknown member \(name).", remedy: "Did you mean \(near)?")
    }
}
