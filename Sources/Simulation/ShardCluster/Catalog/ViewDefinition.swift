package import BSON
import QueryLanguage

/// A view: a pipeline applied to a collection or another view in the same database.
package struct ViewDefinition: Sendable {
    package var viewOn: String
    package var pipeline: [BSONValue]
    /// A view does not inherit its collection's collation.
    var collation = Collation.simple

    /// As in `listCollections`: `{ viewOn: "orders", pipeline: [{ $match: { paid: true } }] }`.
    package var options: BSONDocument {
        var options: BSONDocument = ["viewOn": .string(viewOn), "pipeline": .array(pipeline)]
        if let collation = collation.document { options.append("collation", .document(collation)) }
        return options
    }

    /// The collections and views that it reads: `viewOn`, and those that its stages join.
    var sources: [String] {
        var names = [viewOn]
        for stage in pipeline { Self.collect(stage, into: &names) }
        return names
    }

    private static func collect(_ value: BSONValue, into names: inout [String]) {
        switch value {
        case .array(let elements): for element in elements { collect(element, into: &names) }
        case .document(let document):
            for (key, operand) in document {
                switch key {
                case "$lookup", "$graphLookup": if let name = operand.document?["from"]?.string { names.append(name) }
                case "$unionWith":
                    if let name = operand.string ?? operand.document?["coll"]?.string { names.append(name) }
                default: break
                }
                collect(operand, into: &names)
            }
        default: break
        }
    }
}
