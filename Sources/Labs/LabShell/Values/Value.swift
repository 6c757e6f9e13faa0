/// A JavaScript value. Objects, which have identity, live in the heap.
enum Value: Sendable {
    case undefined
    case null
    case bool(Bool)
    case number(Double)
    case string(String)
    case object(Reference)

    var isNullish: Bool {
        switch self {
        case .undefined, .null: true
        default: false
        }
    }

    var reference: Reference? {
        if case .object(let reference) = self { reference } else { nil }
    }

    static func int(_ number: Int) -> Value { .number(Double(number)) }
}

/// An object, as an index into its shell's heap.
struct Reference: Sendable, Hashable {
    var index: Int
}
