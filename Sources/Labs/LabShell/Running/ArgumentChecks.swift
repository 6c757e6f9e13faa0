import BSON
import ShellSyntax
import Signatures
import Wording

extension Machine {
    /// Rejects a call with missing, extra or mistyped arguments before it runs. JavaScript built-ins ignore extra
    /// arguments, which `map(parseInt)` relies on.
    func check(_ call: Call, against method: Method) throws(Interruption) {
        let parameters = method.parameters
        let arity = parameters.arity
        if call.count < arity.lowerBound || (call.count > arity.upperBound && method.effect != .computes) {
            let noun = inflected("argument", for: arity.upperBound == .max ? arity.lowerBound : arity.upperBound)
            throw .error(
                ShellError(
                    "", "\(method.name) takes \(arity.inWords) \(noun), given \(call.count).",
                    at: call.span, remedy: "Usage: \(method.signature)."))
        }
        for (index, parameter) in parameters.enumerated() where !parameter.isRest {
            let value = call[index]
            if parameter.isOptional, index >= call.count || value.isNullish { continue }
            guard !fits(value, parameter.kind) else { continue }
            throw .error(
                ShellError(
                    "",
                    "\(method.name) takes \(parameter.kind.rawValue) as \(parameter.name), given \(describe(value)).",
                    at: call.span, remedy: method.example.isEmpty ? "" : "For example: \(method.example)."))
        }
    }

    private func fits(_ value: Value, _ kind: Parameter.Kind) -> Bool {
        switch kind {
        case .any: return true
        case .string: return isString(value)
        case .number: return isNumeric(value)
        case .boolean: if case .bool = value { return true } else { return false }
        case .document:
            if let reference = value.reference, case .map = state.heap[reference] { return true }
            return isDocument(value)
        case .array: return isArray(value)
        case .function: return isCallable(value)
        case .span: return isString(value) || isNumeric(value)
        case .stringOrDocument: return isString(value) || isDocument(value)
        case .documentOrArray: return isDocument(value) || isArray(value)
        }
    }

    private func isNumeric(_ value: Value) -> Bool {
        switch value {
        case .number: true
        case .object(let reference): if case .bson(let bson) = state.heap[reference] { bson.isNumber } else { false }
        default: false
        }
    }

    func isDocument(_ value: Value) -> Bool {
        guard case .object(let reference) = value else { return false }
        switch state.heap[reference] {
        case .document, .lazyDocument: return true
        default: return false
        }
    }

    func isArray(_ value: Value) -> Bool {
        guard case .object(let reference) = value, case .array = state.heap[reference] else { return false }
        return true
    }
}
