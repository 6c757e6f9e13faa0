import BSON
import ShellSyntax

extension Machine {
    /// `value instanceof Date`.
    mutating func isInstance(_ value: Value, of kind: Value, at span: SourceSpan?) throws(Interruption) -> Bool {
        guard case .object(let reference) = kind, case .namespace(let name) = state.heap[reference], isCallable(kind)
        else {
            throw .error(
                ShellError(
                    "TypeError", "Right-hand side of 'instanceof' is not callable.", at: span,
                    remedy: "For example: x instanceof Date."))
        }
        guard case .object(let object) = value else { return false }
        if name == "Object" { return true }
        switch state.heap[object] {
        case .array: return name == "Array"
        case .date: return name == "Date" || name == "ISODate"
        case .regularExpression: return name == "RegExp"
        case .set: return name == "Set"
        case .map: return name == "Map"
        case .connection: return name == "Mongo"
        case .error(let fields):
            if case .string(let own)? = fields["name"], own == name { return true }
            return name == "Error"
        case .bson(let bson): return Self.constructors(of: bson).contains(name)
        default: return false
        }
    }

    private static func constructors(of value: BSONValue) -> [String] {
        switch value {
        case .objectID: ["ObjectId"]
        case .int64: ["Long", "NumberLong"]
        case .int32: ["Int32", "NumberInt"]
        case .double: ["Double"]
        case .decimal128: ["Decimal128", "NumberDecimal"]
        case .timestamp: ["Timestamp"]
        case .binary(let binary): binary.subtype == 4 ? ["UUID", "BinData"] : ["BinData"]
        case .minKey: ["MinKey"]
        case .maxKey: ["MaxKey"]
        default: []
        }
    }
}
