import BSON

extension Heap {
    /// Converts a BSON value as mongosh does. Documents stay lazy. `plain` converts 64-bit integers to numbers, for values
    /// that do not come from a database.
    mutating func value(of bson: BSONValue, plain: Bool = false) -> Value {
        switch bson {
        case .double(let number): .number(number)
        case .int32(let number): .number(Double(number))
        case .int64(let number) where plain: .number(Double(number))
        case .string(let text): .string(text)
        case .bool(let value): .bool(value)
        case .null: .null
        case .undefined: .undefined
        case .document(let document): .object(allocate(.lazyDocument(LazyDocument(document: document, plain: plain))))
        case .array(let values): .object(allocate(.array(ArrayElements(values.map { value(of: $0, plain: plain) }))))
        case .date(let milliseconds): .object(allocate(.date(Double(milliseconds))))
        case .regex(let regex): .object(allocate(.regularExpression(regex)))
        default: .object(allocate(.bson(bson)))
        }
    }
}
