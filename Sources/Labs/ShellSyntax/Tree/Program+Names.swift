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
}

extension Expression {
    /// All identifiers inside.
    package var identifiers: [String] {
        if case .identifier(let name) = kind { [name] } else { parts.flatMap(\.identifiers) }
    }
}
