import BSON

/// The cost in steps of built-in methods on large values.
extension Machine {
    /// Methods that take the same time for a value of any size.
    private static let constantTime: Set<String> = [
        "length", "size", "at", "push", "pop", "shift", "unshift", "get", "set", "has", "add", "delete", "charAt",
        "charCodeAt", "slice", "substring", "hasOwnProperty", "isArray", "valueOf", "call", "name", "Object", "Array",
        "of", "next", "hasNext",
    ]

    /// Methods that look up each character outside of ASCII, which takes about 60 ns.
    private static let convertsCharacters: Set<String> = [
        "toUpperCase", "toLowerCase", "toLocaleUpperCase", "toLocaleLowerCase", "normalize",
    ]

    /// The steps of a call in addition to those that the method counts itself.
    func cost(of call: Call, to method: Method) -> Int {
        var held = 0
        for argument in call.arguments { held += argument.textBytes }
        guard !Self.constantTime.contains(method.name) else { return held / 1_024 }
        if Self.convertsCharacters.contains(method.name), case .string(let text) = call.receiver,
            text.utf8.count > 1_024, text.utf8.count != text.utf16.count
        {
            held += 16 * text.utf8.count
        }
        let elements = call.arguments.reduce(size(of: call.receiver)) { $0 + size(of: $1) }
        // Each element may be compared with a long text.
        return held / 1_024 + elements / 64 + size(of: call.receiver) / 64 * (held / 4_096)
    }

    /// The number of elements, fields or entries of an object; a sixteenth of a text's bytes.
    func size(of value: Value) -> Int {
        switch value {
        case .string(let text): return text.utf8.count / 16
        case .object(let reference):
            switch state.heap[reference] {
            case .array(let elements): return elements.count
            case .document(let fields), .error(let fields): return fields.count
            case .lazyDocument(let lazy): return lazy.document.bytes.count / 16
            case .set(let set): return set.count
            case .map(let map): return map.count
            default: return 0
            }
        default: return 0
        }
    }
}
