/// A parameter of a method: its name, what it accepts, whether it may be left out, and which options its document takes.
package struct Parameter: Sendable {
    package var name: String
    package var kind: Kind
    package var isOptional: Bool
    package var isRest = false
    /// The options that a document passed here may have; nil if the learner chooses its fields, as in a filter.
    package var options: [MethodOption]?

    package enum Kind: String, Sendable {
        case any = "any value"
        case string = "a string"
        case number = "a number"
        case boolean = "true or false"
        case document = "a document"
        case array = "an array"
        case function = "a function"
        case span = "a span of time such as \"15m\""
        case stringOrDocument = "a string or a document"
        case documentOrArray = "a document or an array"
    }

    package static func any(_ name: String) -> Parameter { of(.any, name) }
    package static func string(_ name: String) -> Parameter { of(.string, name) }
    package static func number(_ name: String) -> Parameter { of(.number, name) }
    package static func boolean(_ name: String) -> Parameter { of(.boolean, name) }
    package static func document(_ name: String) -> Parameter { of(.document, name) }
    package static func array(_ name: String) -> Parameter { of(.array, name) }
    package static func function(_ name: String) -> Parameter { of(.function, name) }
    package static func span(_ name: String) -> Parameter { of(.span, name) }
    package static func of(_ kind: Kind, _ name: String) -> Parameter {
        Parameter(name: name, kind: kind, isOptional: false)
    }

    /// A document of declared options.
    package static func options(_ options: [MethodOption], _ name: String = "options") -> Parameter {
        Parameter(name: name, kind: .document, isOptional: false, options: options)
    }

    package static func rest(_ name: String) -> Parameter {
        Parameter(name: name, kind: .any, isOptional: false, isRest: true)
    }

    /// The same parameter, which may be left out.
    package var optional: Parameter {
        var copy = self
        copy.isOptional = true
        return copy
    }
}

extension [Parameter] {
    /// How many arguments are accepted.
    package var arity: ClosedRange<Int> {
        let required = prefix { !$0.isOptional && !$0.isRest }.count
        return required...(last?.isRest == true ? Int.max : count)
    }
}
