import BSON
import QueryLanguage
import ShardCluster
import Signatures

/// The arguments of a call to a shell method.
struct Arguments {
    /// The method's qualified name, such as "load.start".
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

    /// The argument at `index`; nil if it is omitted or undefined.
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

    /// The document at a position; empty if it is omitted.
    ///
    /// - Parameter refusesUnknown: False if the valid options depend on the call, so the caller checks them itself.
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

    /// A string, or the field `name` of a document: `atlas.apiKeys("p")` and `atlas.apiKeys({project: "p"})`.
    func named(_ index: Int, _ name: String) throws(CommandError) -> String {
        if let document = value(index)?.document {
            return try Options(document, of: method).required(name)
        }
        return try string(index, name)
    }
}
