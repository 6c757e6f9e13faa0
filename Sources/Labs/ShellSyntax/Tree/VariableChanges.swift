/// The global variables that a program visibly declares or changes, as in `a.b = 1`, `a.push(1)` or
/// `for (const item of a) item.b = 1`.
package struct VariableChanges: Sendable {
    /// Where an object comes from.
    private enum Origin: Hashable {
        case variable(String)
        case result(of: String)
    }

    package private(set) var variables: Set<String> = []
    /// The global functions whose results it changes, as in `account(1).balance = 0`.
    package private(set) var accessors: Set<String> = []

    private var changed: [Origin] = []
    /// Each declared name with the origins of its values. Scopes are not told apart.
    private var declared: [String: [Origin]] = [:]

    private static let changingMethods: Set<String> = [
        "push", "pop", "shift", "unshift", "splice", "sort", "reverse", "fill", "copyWithin", "add", "delete", "clear",
    ]
    private static let elementMethods: Set<String> = ["get", "find", "findLast", "at", "values", "entries"]

    package init(in program: Program) {
        for statement in program.statements {
            readDeclarations(in: statement)
            for part in statement.parts { read(part) }
        }
        variables = program.globalNames
        var seen: Set<Origin> = []
        while let origin = changed.popLast() {
            guard seen.insert(origin).inserted else { continue }
            switch origin {
            case .variable(let name):
                if let origins = declared[name] { changed += origins } else { variables.insert(name) }
            case .result(let name):
                if declared[name] == nil { accessors.insert(name) }
            }
        }
    }

    private mutating func read(_ expression: Expression) {
        switch expression.kind {
        case .assign(_, .member(let member), _), .update(_, _, .member(let member)), .unary(.delete, let member):
            changed += Self.origins(of: member)
        case .assign(_, .name(let name, _), _), .update(_, _, .name(let name, _)):
            if declared[name] == nil { changed.append(.variable(name)) }
        case .call(let callee, let arguments, _): readCall(of: callee, first: arguments.first?.expression)
        case .function(let function): readDeclarations(in: function)
        default: break
        }
        for part in expression.parts { read(part) }
    }

    private mutating func readCall(of callee: Expression, first argument: Expression?) {
        guard case .member(let base, let method, _, _) = callee.kind else { return }
        if Self.changingMethods.contains(method) || method.hasPrefix("set") { changed += Self.origins(of: base) }
        if method == "assign", let argument { changed += Self.origins(of: argument) }
        if case .function(let callback)? = argument?.kind, let element = callback.parameters.first {
            declare(element.pattern, as: base)
        }
    }

    private mutating func readDeclarations(in function: FunctionNode) {
        for parameter in function.parameters { declare(parameter.pattern, as: nil) }
        guard case .block(let statements) = function.body else { return }
        for statement in statements { readDeclarations(in: statement) }
    }

    private mutating func readDeclarations(in statement: Statement) {
        var inner: [Statement?] = []
        switch statement.kind {
        case .declaration(_, let declarators):
            for declarator in declarators { declare(declarator.pattern, as: declarator.value) }
        case .function(_, let function): readDeclarations(in: function)
        case .forOf(_, let pattern, let list, let body):
            declare(pattern, as: list)
            inner = [body]
        case .block(let statements): inner = statements
        case .if(_, let then, let other): inner = [then, other]
        case .for(let setup, _, _, let body): inner = [setup, body]
        case .forIn(_, _, _, let body), .while(_, let body), .doWhile(let body, _): inner = [body]
        case .switch(_, let cases): inner = cases.flatMap(\.body)
        case .try(let body, let clause, let finally): inner = [body, clause?.body ?? [], finally ?? []].flatMap(\.self)
        default: break
        }
        for case let statement? in inner { readDeclarations(in: statement) }
    }

    private mutating func declare(_ pattern: Pattern, as value: Expression?) {
        for (name, _) in pattern.names { declared[name, default: []] += value.map(Self.origins) ?? [] }
    }

    /// `a` for `a.b[0]`, `a.get(1).b` and `Object.values(a)`; empty for a new object.
    private static func origins(of expression: Expression) -> [Origin] {
        switch expression.kind {
        case .identifier(let name): return [.variable(name)]
        case .member(let base, _, _, _), .index(let base, _, _), .chain(let base), .parenthesised(let base):
            return origins(of: base)
        case .logical(_, let first, let second), .conditional(_, let first, let second):
            return origins(of: first) + origins(of: second)
        case .call(let callee, let arguments, _):
            if case .identifier(let name) = callee.kind { return [.result(of: name)] }
            guard case .member(let base, let method, _, _) = callee.kind, elementMethods.contains(method) else {
                return []
            }
            if case .identifier("Object") = base.kind { return arguments.flatMap { origins(of: $0.expression) } }
            return origins(of: base)
        default: return []
        }
    }
}

extension Program {
    /// The identifiers in the top-level declarations of these functions.
    package func identifiers(inFunctions names: Set<String>) -> [String] {
        let code = statements.flatMap { statement -> [Expression] in
            switch statement.kind {
            case .function(let name, _) where names.contains(name): statement.parts
            case .declaration(_, let declarators):
                declarators.filter { $0.pattern.names.contains { names.contains($0.name) } }.compactMap(\.value)
            default: []
            }
        }
        return code.flatMap(\.identifiers)
    }
}
