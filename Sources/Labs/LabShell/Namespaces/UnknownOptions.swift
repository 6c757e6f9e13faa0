import ShellSyntax
import Signatures
import Wording

extension Method {
    /// Wraps the method to warn about undeclared options, because a misspelled option would silently have no effect.
    var checkingOptions: Method {
        guard parameters.contains(where: { $0.options != nil }) else { return self }
        return copy { [self] machine, call in
            for (index, parameter) in parameters.enumerated() {
                guard let known = parameter.options else { continue }
                try machine.check(call[index], against: known, of: name, at: call.span)
            }
            return try run(&machine, call)
        }
    }
}

extension Machine {
    /// - Parameter owner: what the message calls the method or operation.
    mutating func check(
        _ options: Value, against known: [MethodOption], of owner: String, at span: SourceSpan
    ) throws(Interruption) {
        guard isDocument(options) else { return }
        for name in try ownKeys(of: options, at: span) where !known.contains(where: { $0.name == name }) {
            let names = known.map(\.name)
            try ignore(
                ShellError(
                    "MongoInvalidArgumentError", "\(owner) has no option \(name).", at: span,
                    remedy: Self.suggestion(for: name, among: names)))
        }
    }

    private static func suggestion(for name: String, among names: [String]) -> String {
        if ["w", "j", "wtimeout"].contains(name), names.contains("writeConcern") {
            return "Did you mean { writeConcern: { \(name): ... } }?"
        }
        return nearest(name, in: names).map { "Did you mean \($0)?" }
            ?? "Valid options: \(names.joined(separator: ", "))."
    }

    /// Warns of an argument that has no effect. On a real cluster it is an error, because a command that runs without
    /// its misspelt option cannot be undone.
    mutating func ignore(_ problem: ShellError) throws(Interruption) {
        guard world.simulation != nil else { throw .error(problem) }
        try warn("Warning: " + [problem.message, problem.remedy].filter { !$0.isEmpty }.joined(separator: " "))
    }

    /// Prints a warning, once per input.
    mutating func warn(_ text: String) throws(Interruption) {
        if warnings.insert(text).inserted { try print(text) }
    }
}
