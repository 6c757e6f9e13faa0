import BSON
import QueryLanguage
import ShardCluster
import ShellSyntax

/// What a shell's method was called with.
struct Arguments {
    /// The method's whole name, such as "load.start".
    let method: String
    let parameters: [Parameter]?
    let values: [BSONValue]

    init(_ method: String, _ values: [BSONValue], parameters: [Parameter]? = nil) {
        self.method = method
        self.values = values
        self.parameters = parameters
    }

    func atMost(_ count: Int) throws(CommandError) {
        guard values.count <= count else {
            throw .badValue(
                "\(method) takes \(count == 0 ? "no arguments" : count == 1 ? "at most 1 argument" : "at most \(count) arguments"), but got \(values.count)."
            )
        }
    }

    /// Undefined counts as left out.
    func value(_ index: Int) -> BSONValue? {
        guard values.indices.contains(index), values[index] != .undefined else { return nil }
        return values[index]
    }

    func string(_ index: Int, _ name: String) throws(CommandError) -> String {
        guard let text = try optionalString(index, name), !text.isEmpty else {
            throw .badValue("\(method) needs \(name) as text.")
        }
        return text
    }

    func optionalString(_ index: Int, _ name: String) throws(CommandError) -> String? {
        guard let value = value(index) else { return nil }
        guard let text = value.string else {
            throw .typeMismatch("\(method): \(name) must be text, not \(value.typeName).")
        }
        return text
    }

    /// The document at a position, empty if it was left out.
    ///
    /// - Parameter refusesUnknown: false if the caller names unknown options itself, since what it takes depends.
    func options(_ index: Int, refusesUnknown: Bool = true) throws(CommandError) -> Options {
        let declared = parameters.flatMap { $0.indices.contains(index) ? $0[index].options : nil }
        guard let value = value(index) else { return Options(BSONDocument(), of: method, declared) }
        guard let document = value.document else {
            throw .typeMismatch("\(method) takes a document, not \(value.typeName).")
        }
        let options = Options(document, of: method, declared)
        if refusesUnknown { try options.refuseUndeclared() }
        return options
    }

    /// A text, or the field of this name in a document: `atlas.apiKeys("p")` and `atlas.apiKeys({project: "p"})`.
    func named(_ index: Int, _ name: String) throws(CommandError) -> String {
        if let document = value(index)?.document {
            return try Options(document, of: method).required(name)
        }
        return try string(index, name)
    }
}
