import ShellSyntax

/// The help entry of a shell function or method.
package struct MethodHelp: Sendable, Hashable {
    /// The signature: `sh.addShard(shard)`, `db.collection.countDocuments(query?)`.
    package let call: String
    package let summary: String
    /// The argument for `help`: `sh.addShard`.
    package let topic: String
    /// What a call looks like in code: `sh.addShard`, or `.createIndex` where the receiver's name varies.
    package let callee: String
    package let mayWrite: Bool

    /// The functions and methods that `commands` calls, in order and without duplicates. JavaScript built-ins are
    /// omitted.
    package static func words(in commands: String) -> [MethodHelp] {
        guard case .success(let program) = Parser.parseBlock(commands) else { return [] }
        let types = program.variableTypes
        var found: [MethodHelp] = []
        for case .word(.commandLine(let script)) in program.statements.map(\.kind) {
            for word in words(in: script) where !found.contains(word) { found.append(word) }
        }
        var open = program.statements.flatMap(\.parts)[...]
        while let expression = open.popFirst() {
            if case .call(let callee, _, _) = expression.kind, let word = word(callee, types), !found.contains(word) {
                found.append(word)
            }
            open = expression.parts + open
        }
        return found
    }

    private static func words(in script: HostScript) -> [MethodHelp] {
        script.commands.compactMap { try? ProgramCall($0.words) }.flatMap { call -> [MethodHelp] in
            let inner = (try? call.innerScript()).map { words(in: $0) } ?? []
            return [MethodHelp(call.program)] + inner + call.values(of: "--eval").flatMap { words(in: $0) }
        }
    }

    private static let ownTables = Set((databaseTables + sandboxTables).map(\.name))

    private static func word(_ callee: Expression, _ types: [String: String]) -> MethodHelp? {
        switch callee.kind {
        case .identifier(let name):
            return Tables.functions.method(name).map { MethodHelp($0, owner: "") }
        case .member(let base, let name, _, _):
            let known = if case .identifier(let name) = base.kind { types[name] } else { String?.none }
            guard let type = known ?? Shell.vocabulary.type(of: base), ownTables.contains(type),
                let method = Tables.byName[type]?.method(name), !method.isProperty
            else { return nil }
            return MethodHelp(
                method, owner: type == "database" ? "db." : type == "collection" ? "db.collection." : "\(type).")
        default: return nil
        }
    }

    private init(_ program: HostProgram) {
        call = program.usage
        summary = program.declaration.summary
        topic = program.rawValue
        callee = program.rawValue
        mayWrite = false
    }

    private init(_ method: Method, owner: String) {
        call = owner + method.signature
        summary = method.summary
        topic = owner + method.name
        let hasFixedName = owner.isEmpty || Tables.namespaces.contains(String(owner.dropLast()))
        callee = hasFixedName ? topic : "." + method.name
        mayWrite = method.effect == .writes || method.effect == .readsOrWrites
    }
}

extension Program {
    /// The types of variables that hold an object of the shell, such as a client session.
    fileprivate var variableTypes: [String: String] {
        var types: [String: String] = [:]
        for case .declaration(_, let declarators) in statements.map(\.kind) {
            for declarator in declarators {
                guard let name = declarator.pattern.names.first?.0, let value = declarator.value else { continue }
                types[name] = Shell.vocabulary.type(of: value)
            }
        }
        return types
    }
}
