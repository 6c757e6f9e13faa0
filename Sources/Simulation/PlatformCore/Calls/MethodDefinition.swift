package import BSON
package import Signatures

/// A method of a shell namespace, such as `databases.create`. `Body` is the type of the function that answers it.
///
/// This declaration is the only one: the shell dispatches, checks, completes, explains, lints and documents the method
/// from it.
package struct MethodDefinition<Body: Sendable>: Sendable {
    package let name: String
    package let parameters: [Parameter]
    /// Nil if it only reads.
    package let change: ChangeKind?
    package let summary: String
    /// The arguments of an example: `"orders", 3`.
    package let example: String
    /// The unit of the number that it returns, for explanations: "s".
    package var unit: String?
    /// Whether it is read like a field, without parentheses.
    package var isProperty = false
    /// What the shell shows in place of the returned document.
    package var caption: String?
    /// Whether only our own code calls it. The shell does not expose such a method.
    package var isInternal = false
    /// Tells whether a call is read-only, for a method where that depends on the arguments, such as a command line.
    package var onlyReads: (@Sendable ([BSONValue]) -> Bool)?
    /// The position of the argument that names the subject of an activity; nil if a call affects all of them.
    package var subjectPosition: Int? = 0
    /// Returns a kind for the calls whose arguments make them differ from `change`.
    package var changeOfCall: (@Sendable ([BSONValue]) -> ChangeKind?)?
    package var roundsFigures = false
    /// The fields of the documents that it returns, for help and the reference.
    package var fields: KeyValuePairs<String, String> = [:]
    package let body: Body

    package var writes: Bool { change != nil }

    package func with(_ update: (inout Self) -> Void) -> Self {
        var method = self
        update(&method)
        return method
    }

    package var roundingFigures: Self { with { $0.roundsFigures = true } }

    /// The same method with another body.
    package func map<Other>(_ wrap: (Body) -> Other) -> MethodDefinition<Other> {
        MethodDefinition<Other>(
            name: name, parameters: parameters, change: change, summary: summary, example: example, unit: unit,
            isProperty: isProperty, caption: caption, isInternal: isInternal, onlyReads: onlyReads,
            subjectPosition: subjectPosition, changeOfCall: changeOfCall, roundsFigures: roundsFigures, fields: fields,
            body: wrap(body)
        )
    }

    package static func reads(
        _ name: String, _ parameters: [Parameter] = [], _ summary: String, _ example: String = "", unit: String? = nil,
        isProperty: Bool = false, body: Body
    ) -> Self {
        Self(
            name: name, parameters: parameters, change: nil, summary: summary, example: example, unit: unit,
            isProperty: isProperty, body: body)
    }

    package static func writes(
        _ name: String, _ change: ChangeKind, _ parameters: [Parameter] = [], _ summary: String, _ example: String = "",
        caption: String? = nil, isInternal: Bool = false, onlyReads: (@Sendable ([BSONValue]) -> Bool)? = nil,
        body: Body
    ) -> Self {
        Self(
            name: name, parameters: parameters, change: change, summary: summary, example: example, caption: caption,
            isInternal: isInternal, onlyReads: onlyReads, body: body)
    }
}

/// A shell object, such as `databases`, and its methods.
package struct NamespaceDefinition<Body: Sendable>: Sendable {
    package let name: String
    package let summary: String
    package let methods: [MethodDefinition<Body>]

    /// - Parameter roundsFigures: Whether the numbers in its replies are measurements, to be rounded for reading.
    package init(_ name: String, _ summary: String, roundsFigures: Bool = false, _ methods: [MethodDefinition<Body>]) {
        self.name = name
        self.summary = summary
        self.methods = roundsFigures ? methods.map(\.roundingFigures) : methods
    }

    /// The same namespace with each method's body wrapped.
    package func map<Other>(_ wrap: (Body) -> Other) -> NamespaceDefinition<Other> {
        NamespaceDefinition<Other>(name, summary, methods.map { $0.map(wrap) })
    }
}

/// Answers a method from one subsystem's state. It throws only `CommandError`.
package typealias SubsystemBody<State> = @Sendable (inout State, Arguments) throws -> BSONValue
package typealias SubsystemMethod<State> = MethodDefinition<SubsystemBody<State>>
package typealias SubsystemNamespace<State> = NamespaceDefinition<SubsystemBody<State>>
