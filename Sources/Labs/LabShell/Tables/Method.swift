import ShellSyntax
import Signatures

/// A method, function or property of the shell. Dispatch, completion, help, linting and the reference all use this
/// declaration.
final class Method: Sendable {
    let name: String
    let parameters: [Parameter]
    let effect: Effect
    let summary: String
    let example: String
    /// The name of the result's member table, if it has one.
    let result: String?
    /// The unit of the number that it returns, for explanations: "s".
    let unit: String?
    let isProperty: Bool
    /// The fields of the documents that it returns.
    let fields: KeyValuePairs<String, String>
    /// For the effect `readsOrWrites`: whether a call with these arguments only reads.
    let onlyReads: ReadTest?
    private let body: Body

    typealias ReadTest = @Sendable (inout Machine, Call) -> Bool
    /// Throws an `Interruption`. The type does not say so, because every closure would have to repeat it.
    typealias Body = @Sendable (inout Machine, Call) throws -> Value

    enum Effect: String, Sendable {
        case computes
        case reads
        case writes
        case readsOrWrites = "reads or writes"
        case waits
    }

    init(
        _ name: String, _ parameters: [Parameter] = [], _ effect: Effect = .computes, _ summary: String,
        example: String = "", result: String? = nil, unit: String? = nil, isProperty: Bool = false,
        fields: KeyValuePairs<String, String> = [:],
        onlyReads: ReadTest? = nil, body: @escaping Body
    ) {
        self.name = name
        self.parameters = parameters
        self.effect = effect
        self.summary = summary
        self.example = example
        self.result = result
        self.unit = unit
        self.isProperty = isProperty
        self.fields = fields
        self.onlyReads = onlyReads
        self.body = body
    }

    /// Another name for a method of the same receiver.
    static func alias(_ name: String, of method: Method) -> Method {
        Method(
            name, method.parameters, method.effect, "An alias of \(method.name).", result: method.result,
            body: method.body)
    }

    func copy(body: @escaping Body) -> Method {
        Method(
            name, parameters, effect, summary, example: example, result: result, unit: unit, isProperty: isProperty,
            fields: fields, onlyReads: onlyReads, body: body)
    }

    func run(_ machine: inout Machine, _ call: Call) throws(Interruption) -> Value {
        do {
            return try body(&machine, call)
        } catch {
            throw error as? Interruption ?? .error(ShellError("InternalError", "\(error)", at: call.span))
        }
    }

    /// How many arguments it takes.
    var arity: ClosedRange<Int> { parameters.arity }

    /// `addShard(shard)`, `stop([id])`; a property has no brackets.
    var signature: String {
        if isProperty { return name }
        var text = ""
        for parameter in parameters {
            if let options = parameter.options, !options.isEmpty, options.allSatisfy(\.isHidden) { continue }
            let spelled = (parameter.isRest ? "..." : "") + parameter.name
            let separator = text.isEmpty ? "" : ", "
            text += parameter.isOptional ? "[\(separator)\(spelled)]" : separator + spelled
        }
        return "\(name)(\(text))"
    }
}

/// The receiver, arguments and source location of a call.
struct Call {
    var receiver: Value
    var arguments: [Value]
    var span: SourceSpan

    /// The argument at a position; undefined beyond the last.
    subscript(index: Int) -> Value { index < arguments.count ? arguments[index] : .undefined }

    var count: Int { arguments.count }
}
