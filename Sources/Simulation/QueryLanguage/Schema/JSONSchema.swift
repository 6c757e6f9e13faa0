import BSON

/// The operand of `$jsonSchema`: what a document, or one of its values, must look like.
package struct JSONSchema: Sendable {
    let title: String?
    let description: String?
    /// In the order in which the server reports those that are not satisfied.
    let rules: [SchemaRule]

    func accepts(_ value: BSONValue) -> Bool { rules.allSatisfy { $0.fault(of: value) == nil } }

    /// Title and description, which lead each report about the schema.
    var heading: BSONDocument {
        var heading = BSONDocument()
        if let title { heading.append("title", .string(title)) }
        if let description { heading.append("description", .string(description)) }
        return heading
    }

    /// The rules that a value does not satisfy, each with the reason.
    func faults(of value: BSONValue) -> [BSONValue] {
        rules.compactMap { rule -> BSONValue? in
            guard let fault = rule.fault(of: value) else { return nil }
            var report: BSONDocument = ["operatorName": .string(rule.keyword)]
            if rule.test.showsOperand { report.append("specifiedAs", .document(rule.operand)) }
            report.append(fieldsOf: fault)
            return .document(report)
        }
    }
}

/// A keyword of a schema with its operand.
struct SchemaRule: Sendable {
    let keyword: String
    /// The keyword as it was given, such as `{ minimum: 3, exclusiveMinimum: true }`.
    let operand: BSONDocument
    let test: SchemaTest

    func fault(of value: BSONValue) -> BSONDocument? { test.fault(of: value) }
}

enum SchemaTest: Sendable {
    enum Limit: Sendable {
        case atLeast
        case atMost

        func admits(_ count: Int, _ bound: Int) -> Bool { self == .atLeast ? count >= bound : count <= bound }
    }

    enum Dependency: Sendable {
        case properties([String])
        case schema(JSONSchema)
    }

    // Keywords for numbers.
    case multipleOf(BSONValue)
    case comparison(Limit, BSONValue, isExclusive: Bool)
    // Keywords for strings.
    case length(Limit, Int)
    case pattern(Pattern)
    // Keywords for arrays.
    case itemCount(Limit, Int)
    case uniqueItems
    case items(JSONSchema)
    case itemsByPosition([JSONSchema])
    /// The items after the first `after` ones; a nil schema forbids them.
    case additionalItems(JSONSchema?, after: Int)
    // Keywords for documents.
    case properties([(name: String, schema: JSONSchema)])
    /// Properties that neither `properties` nor `patternProperties` names; a nil schema forbids them.
    case additionalProperties(JSONSchema?, besides: [String], [Pattern])
    case patternProperties([(pattern: Pattern, schema: JSONSchema)])
    case required([String])
    case propertyCount(Limit, Int)
    case dependencies([(name: String, needs: Dependency)])
    // Keywords for any value.
    case allOf([JSONSchema])
    case anyOf([JSONSchema])
    case oneOf([JSONSchema])
    case not(JSONSchema)
    case isIn([BSONValue])
    case type(TypeSet)

    /// Whether a report repeats the operand; one about nested schemas shows their own rules instead.
    var showsOperand: Bool {
        switch self {
        case .items, .itemsByPosition, .properties, .patternProperties, .dependencies, .allOf, .anyOf, .oneOf, .not:
            false
        case .additionalItems(let schema, _), .additionalProperties(let schema, _, _): schema == nil
        default: true
        }
    }
}
