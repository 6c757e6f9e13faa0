import Signatures
import Wording

extension VocabularyReader {
    mutating func read(_ expression: Expression) { _ = type(of: expression) }

    /// Reads an expression; gives the name of its type when the vocabulary has a table for it.
    mutating func type(of expression: Expression) -> String? {
        switch expression.kind {
        case .identifier(let name): return typeOfName(name, expression.span)
        case .member(let base, let name, let span, _):
            guard let base = type(of: base) else { return nil }
            return member(name, of: base, at: span, called: false)?.type
        case .call(let callee, let arguments, _): return typeOfCall(callee, arguments)
        case .chain(let inner), .parenthesised(let inner): return type(of: inner)
        case .index(let base, let key, _):
            read(key)
            // `db["orders"]` is a collection; what other tables hold by index is not known.
            guard let base = type(of: base), let others = vocabulary.types[base]?.others else { return nil }
            if case .string(let name) = key.kind, vocabulary.types[base]?.members[name] != nil { return nil }
            return others
        case .function(let function): read(function)
        case .assign(_, let target, let value):
            read(value)
            read(target)
        case .update(_, _, let target): read(target)
        case .unary(.typeof, let operand):
            // `typeof` accepts a name that is not declared.
            if case .identifier = operand.kind { break }
            read(operand)
        default: for part in expression.parts { read(part) }
        }
        return nil
    }

    mutating func read(_ target: AssignmentTarget) {
        switch target {
        case .name(let name, _): if !isDeclared(name) { scopes[0].insert(name) }
        case .member(let expression): read(expression)
        case .pattern(let pattern): for (name, _) in pattern.names where !isDeclared(name) { scopes[0].insert(name) }
        }
    }

    private mutating func typeOfName(_ name: String, _ span: SourceSpan) -> String? {
        if isDeclared(name) { return nil }
        if let global = vocabulary.globals[name] { return global.type }
        let known = vocabulary.globals.keys.sorted() + scopes.flatMap { $0.sorted() }
        let near = nearest(name, in: known)
        problems.append(
            SyntaxDiagnostic(
                span, "\(name) is not declared.",
                remedy: near.map { "Did you mean \($0)?" } ?? "Declare it: const \(name) = ..."))
        return nil
    }

    /// Reports a member that a closed table does not hold.
    private mutating func member(
        _ name: String, of type: String, at span: SourceSpan, called: Bool
    ) -> Vocabulary.Member? {
        guard let table = vocabulary.types[type] else { return nil }
        if let member = table.members[name] { return member }
        if let others = table.others, !called { return Vocabulary.Member(type: others) }
        if let missing = UnavailableNames.method(name, of: type, at: span) {
            problems.append(missing)
            return nil
        }
        let near = nearest(name, in: table.members.keys.sorted())
        problems.append(
            SyntaxDiagnostic(
                span, "\(type) has no \(name).", remedy: near.map { "Did you mean \($0)?" } ?? "See help(\"\(type)\").")
        )
        return nil
    }

    private mutating func typeOfCall(_ callee: Expression, _ arguments: [Expression.Element]) -> String? {
        var method: Vocabulary.Member?
        var span = callee.span
        switch callee.kind {
        case .member(let base, let name, let nameSpan, _):
            span = nameSpan
            if let base = type(of: base) { method = member(name, of: base, at: nameSpan, called: true) }
        case .identifier(let name):
            _ = typeOfName(name, callee.span)
            if !isDeclared(name) { method = vocabulary.globals[name] }
            if method?.type == name, method?.arity == nil {
                let remedy = "Call one of its methods, or give your own function another name."
                problems.append(SyntaxDiagnostic(span, "\(name) is a namespace, not a function.", remedy: remedy))
                method = nil
            }
        default: read(callee)
        }
        for argument in arguments { read(argument.expression) }
        guard let method else { return nil }
        checkCount(of: arguments, for: method, at: span)
        checkOptions(in: arguments, for: method)
        return method.arity == nil ? nil : method.type
    }

    private mutating func checkCount(
        of arguments: [Expression.Element], for method: Vocabulary.Member, at span: SourceSpan
    ) {
        guard let arity = method.arity else {
            problems.append(SyntaxDiagnostic(span, "This is not a method.", remedy: "Remove the parentheses."))
            return
        }
        for case .spread in arguments { return }
        guard !arity.contains(arguments.count) else { return }
        let signature = method.signature.isEmpty ? "It takes \(arity.inWords)." : "Usage: \(method.signature)."
        problems.append(
            SyntaxDiagnostic(
                span, "\(counted(arguments.count, "argument")) given, \(arity.inWords) expected.",
                remedy: signature))
    }
}

extension ClosedRange<Int> {
    /// The range in words: "2", "1 to 3", "at least 1".
    package var inWords: String {
        if upperBound == Int.max { return "at least \(lowerBound)" }
        return lowerBound == upperBound ? "\(lowerBound)" : "\(lowerBound) to \(upperBound)"
    }
}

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
                if name == "queries" { checkReferences(in: value) }
            }
        default: return
        }
    }

    /// Reports `"$doc.k"` in a load's queries.
    private mutating func checkReferences(in expression: Expression) {
        for part in expression.parts { checkReferences(in: part) }
        guard case .string(let text) = expression.kind, text.hasPrefix("$doc.") else { return }
        var problem = SyntaxDiagnostic(
            expression.span, "This takes no value from a stored document.", remedy: "Did you mean \"$\(text)\"?")
        problem.isUnknownOption = true
        problems.append(problem)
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
