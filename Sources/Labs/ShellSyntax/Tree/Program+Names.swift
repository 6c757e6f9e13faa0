extension Program {
    /// The names declared at the top level of the program.
    package var declaredNames: Set<String> {
        var names: Set<String> = []
        for statement in statements {
            switch statement.kind {
            case .declaration(_, let declarators): names.formUnion(declarators.flatMap { $0.pattern.names.map(\.0) })
            case .function(let name, _): names.insert(name)
            default: break
            }
        }
        return names
    }

    /// The declared names and the assigned ones, because assigning to a new name creates a global variable.
    package var globalNames: Set<String> {
        var names = declaredNames
        for statement in statements {
            if case .expression(let expression) = statement.kind,
                case .assign(.plain, .name(let name, _), _) = expression.kind
            {
                names.insert(name)
            }
        }
        return names
    }

    /// The global names, and the variables that the code visibly changes anywhere, as in `a.b = 1` or `a.push(1)`.
    package var changedNames: Set<String> { globalNames.union(statements.flatMap(\.parts).flatMap(\.changedNames)) }
}

extension Expression {
    private static let changingMethods: Set<String> = [
        "push", "pop", "shift", "unshift", "splice", "sort", "reverse", "fill", "copyWithin", "add", "delete", "clear",
    ]

    /// All identifiers inside.
    package var identifiers: [String] {
        if case .identifier(let name) = kind { [name] } else { parts.flatMap(\.identifiers) }
    }

    fileprivate var changedNames: [String] { ownChangedNames + parts.flatMap(\.changedNames) }

    private var ownChangedNames: [String] {
        switch kind {
        case .assign(_, let target, _), .update(_, _, let target):
            switch target {
            case .name(let name, _): return [name]
            case .member(let member): return member.rootNames
            case .pattern(let pattern): return pattern.names.map(\.name)
            }
        case .unary(.delete, let operand): return operand.rootNames
        case .call(let callee, let arguments, _):
            guard case .member(let base, let method, _, _) = callee.kind else { return [] }
            if method == "assign" { return arguments.first?.expression.rootNames ?? [] }
            return Self.changingMethods.contains(method) || method.hasPrefix("set") ? base.rootNames : []
        default: return []
        }
    }

    /// `a` for `a.b[0]` and for `a.get(1).b`; empty if the value does not come from a variable.
    private var rootNames: [String] {
        switch kind {
        case .identifier(let name): return [name]
        case .member(let base, _, _, _), .index(let base, _, _), .chain(let base), .parenthesised(let base):
            return base.rootNames
        case .call(let callee, _, _):
            guard case .member(let base, let method, _, _) = callee.kind else { return [] }
            return ["get", "find", "at"].contains(method) ? base.rootNames : []
        default: return []
        }
    }
}
