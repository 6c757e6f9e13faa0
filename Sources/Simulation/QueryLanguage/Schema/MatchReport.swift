import BSON

/// Explains why a document does not match a filter, in the form of the server's `errInfo.details`.
///
///     { operatorName: "$gt", specifiedAs: { a: { $gt: 5 } }, reason: "comparison failed", consideredValue: 1 }
struct MatchReport {
    private let document: BSONDocument
    private let collation: Collation

    init(on document: BSONDocument, _ collation: Collation) {
        self.document = document
        self.collation = collation
    }

    /// - Parameter wanted: Whether the filter should match; if not, as inside `$nor`, the report is about conditions that
    ///   are met.
    func report(_ filter: BSONDocument, wanted: Bool) -> BSONDocument {
        let clauses = Self.clauses(of: filter)
        if clauses.count == 1 { return report(clause: clauses[0], wanted: wanted) }
        return report(clauses, of: "$and", wanted: wanted)
    }

    /// A filter's conditions, one operator each: `{ a: { $gt: 1, $lt: 5 }, b: 2 }` has three.
    private static func clauses(of filter: BSONDocument) -> [BSONDocument] {
        filter.flatMap { key, value -> [BSONDocument] in
            if key == "$comment" { return [] }
            guard !FieldNames.startsWithDollar(key), case .document(let operators) = value,
                MatchParser.isOperators(operators)
            else { return [[key: value]] }
            return operators.compactMap { name, operand -> BSONDocument? in
                if name == "$options" || name == "$comment" { return nil }
                var condition: BSONDocument = [name: operand]
                if name == "$regex", let options = operators["$options"] { condition.append("$options", options) }
                return [key: .document(condition)]
            }
        }
    }

    private func matches(_ filter: BSONDocument) -> Bool {
        (try? Matcher(filter, constants: .comparing(by: collation)))?.matchesSafely(document) ?? false
    }

    private func report(_ clauses: [BSONDocument], of name: String, wanted: Bool) -> BSONDocument {
        let reports = clauses.enumerated().compactMap { index, clause -> BSONValue? in
            guard matches(clause) != wanted else { return nil }
            return ["index": .integer(index), "details": .document(report(clause, wanted: wanted))]
        }
        var summary: BSONDocument = ["operatorName": .string(name)]
        summary.append(wanted ? "clausesNotSatisfied" : "clausesSatisfied", .array(reports))
        return summary
    }

    private func report(clause: BSONDocument, wanted: Bool) -> BSONDocument {
        guard let (key, value) = clause.first else { return [:] }
        let branches = (value.array ?? []).compactMap(\.document)
        switch key {
        case "$and", "$or": return report(branches, of: key, wanted: wanted)
        case "$nor": return report(branches, of: key, wanted: !wanted)
        case "$expr": return report(expression: value, wanted: wanted)
        case "$jsonSchema": return report(schema: value.document ?? [:], wanted: wanted)
        case _ where FieldNames.startsWithDollar(key):
            return ["operatorName": .string(key), "specifiedAs": .document(clause)]
        default: break
        }
        guard case .document(let operators) = value, MatchParser.isOperators(operators),
            let (name, operand) = operators.first
        else {
            if case .regex = value { return report("$regex", at: key, clause, wanted: wanted) }
            return report("$eq", at: key, clause, wanted: wanted)
        }
        if name == "$not" {
            return [
                "operatorName": "$not", "details": .document(report([key: operand], wanted: !wanted)),
            ]
        }
        return report(name, at: key, clause, wanted: wanted)
    }

    private func report(schema: BSONDocument, wanted: Bool) -> BSONDocument {
        var report: BSONDocument = ["operatorName": "$jsonSchema"]
        guard wanted, let parsed = try? SchemaParser.parse(schema) else {
            report.append("reason", "schema matched")
            return report
        }
        report.append(fieldsOf: parsed.heading)
        report.append("schemaRulesNotSatisfied", .array(parsed.faults(of: .document(document))))
        return report
    }

    private func report(expression: BSONValue, wanted: Bool) -> BSONDocument {
        var report: BSONDocument = ["operatorName": "$expr", "specifiedAs": ["$expr": expression]]
        do throws(CommandError) {
            let value = try Expression(parsing: expression).evaluate(document, .none)
            report.append("reason", .string("expression did \(wanted ? "not " : "")match"))
            report.append("expressionResult", value ?? .null)
        } catch {
            report.append("reason", "failed to evaluate aggregation expression")
            report.append(
                "details",
                ["code": .int32(error.code), "codeName": .string(error.codeName), "errmsg": .string(error.message)])
        }
        return report
    }
}

extension Matcher {
    fileprivate func matchesSafely(_ document: BSONDocument) -> Bool { (try? matches(document)) ?? false }
}

// MARK: - Conditions on a field

extension MatchReport {
    private func report(_ name: String, at path: String, _ clause: BSONDocument, wanted: Bool) -> BSONDocument {
        var report: BSONDocument = ["operatorName": .string(name), "specifiedAs": .document(clause)]
        if name == "$exists" {
            let exists = values(at: path, .whole) != nil
            report.append("reason", .string("path does \(exists ? "" : "not ")exist"))
            return report
        }
        let takesWhole = ["$size", "$all", "$elemMatch"].contains(name)
        guard let values = values(at: path, takesWhole ? .whole : .expanded) else {
            report.append("reason", "field was missing")
            return report
        }
        let types = Set(values.map(\.typeName)).sorted().map { BSONValue.string($0) }
        if wanted, let expected = Self.expectedTypes(name), !values.isEmpty,
            !values.contains(where: { expected.contains($0.typeName) })
        {
            report.append("reason", "type did not match")
            report.append(one: "consideredType", orMany: "consideredTypes", types)
            report.append(one: "expectedType", orMany: "expectedTypes", expected.map { .string($0) })
            report.append(one: "consideredValue", orMany: "consideredValues", values)
            return report
        }
        report.append("reason", .string(Self.reason(name, wanted: wanted)))
        report.append(one: "consideredValue", orMany: "consideredValues", values)
        if name == "$type" { report.append(one: "consideredType", orMany: "consideredTypes", types) }
        return report
    }

    /// The values at a path: an array's elements, unless `leaf` asks for the whole array. Nil for a missing field.
    private func values(at path: String, _ leaf: LeafArrays) -> [BSONValue]? {
        var values: [BSONValue] = []
        var exists = false
        _ = FieldPath(path).visit(document, leaf: leaf) { element in
            guard let value = element.value else { return false }
            exists = true
            if leaf == .expanded, case .array = value, element.arrayOffset == nil { return false }
            values.append(value)
            return false
        }
        return exists ? values : nil
    }

    private static func expectedTypes(_ name: String) -> [String]? {
        let numbers = ["decimal", "double", "int", "long"]
        switch name {
        case "$size", "$elemMatch": return ["array"]
        case "$mod": return numbers
        case "$regex": return ["regex", "string", "symbol"]
        case _ where name.hasPrefix("$bits"): return ["binData"] + numbers
        default: return nil
        }
    }

    /// - Parameter wanted: False for a condition that is met although it should not be.
    private static func reason(_ name: String, wanted: Bool) -> String {
        let not = wanted ? "not " : ""
        switch name {
        case "$in": return wanted ? "no matching value found in array" : "matching value found in array"
        case "$nin": return reason("$in", wanted: !wanted)
        case "$ne": return reason("$eq", wanted: !wanted)
        case "$type": return "type did \(not)match"
        case "$regex": return "regular expression did \(not)match"
        case "$size": return "array length was \(not)equal to given size"
        case "$mod": return "$mod did \(not)evaluate to expected remainder"
        case "$all": return "array did \(not)contain all specified values"
        case "$elemMatch": return "array did \(not)satisfy the child predicate"
        case _ where name.hasPrefix("$bits"):
            return wanted ? "bitwise operator failed to match" : "bitwise operator matched successfully"
        default: return wanted ? "comparison failed" : "comparison succeeded"
        }
    }
}

extension BSONDocument {
    /// A single value is shown by itself, several as an array under a plural name.
    fileprivate mutating func append(one name: String, orMany plural: String, _ values: [BSONValue]) {
        if values.count == 1 { append(name, values[0]) } else { append(plural, .array(values)) }
    }
}
