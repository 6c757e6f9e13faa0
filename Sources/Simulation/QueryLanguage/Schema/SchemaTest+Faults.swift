import BSON

extension SchemaTest {
    /// Why a value does not pass, in the server's words; nil if it does. A test that applies to another type always
    /// passes.
    func fault(of value: BSONValue) -> BSONDocument? {
        switch value {
        case .array(let items): arrayViolation(items) ?? generalViolation(value)
        case .document(let document): objectViolation(document) ?? generalViolation(value)
        case .string(let text): stringViolation(text) ?? generalViolation(value)
        default: numberViolation(value) ?? generalViolation(value)
        }
    }

    private func numberViolation(_ value: BSONValue) -> BSONDocument? {
        guard value.isNumber else { return nil }
        switch self {
        case .multipleOf(let divisor):
            guard !Self.isMultiple(value, of: divisor) else { return nil }
            return ["reason": "considered value is not a multiple of the specified value", "consideredValue": value]
        case .comparison(let limit, let bound, let isExclusive):
            let order = BSONValue.compare(value, bound)
            if order == 0 ? !isExclusive : (order > 0) == (limit == .atLeast) { return nil }
            return ["reason": "comparison failed", "consideredValue": value]
        default: return nil
        }
    }

    private static func isMultiple(_ value: BSONValue, of divisor: BSONValue) -> Bool {
        if let number = value.int64, let divisor = divisor.int64 { return divisor != 0 && number % divisor == 0 }
        // In decimal arithmetic, 19.99 is a multiple of 0.01.
        return DecimalArithmetic.remainder(DecimalArithmetic.decimal(value), DecimalArithmetic.decimal(divisor)).isZero
    }

    private func stringViolation(_ text: String) -> BSONDocument? {
        switch self {
        case .length(let limit, let length):
            guard !limit.admits(text.unicodeScalars.count, length) else { return nil }
            return ["reason": "specified string length was not satisfied", "consideredValue": .string(text)]
        case .pattern(let pattern):
            guard !pattern.matches(text) else { return nil }
            return ["reason": "regular expression did not match", "consideredValue": .string(text)]
        default: return nil
        }
    }

    private func generalViolation(_ value: BSONValue) -> BSONDocument? {
        switch self {
        case .allOf(let schemas):
            guard schemas.contains(where: { !$0.accepts(value) }) else { return nil }
            return Self.unsatisfied(schemas, by: value)
        case .anyOf(let schemas):
            return schemas.contains { $0.accepts(value) } ? nil : Self.unsatisfied(schemas, by: value)
        case .oneOf(let schemas):
            let matching = schemas.indices.filter { schemas[$0].accepts(value) }
            if matching.count == 1 { return nil }
            if matching.isEmpty { return Self.unsatisfied(schemas, by: value) }
            return [
                "reason": "more than one subschema matched",
                "matchingSchemaIndexes": .array(matching.map { .integer($0) }),
            ]
        case .not(let schema): return schema.accepts(value) ? ["reason": "child expression matched"] : nil
        case .isIn(let values):
            let given = value.withSortedFields
            if values.contains(where: { BSONValue.compare($0.withSortedFields, given) == 0 }) { return nil }
            return ["reason": "value was not found in enum", "consideredValue": value]
        case .type(let types):
            guard !types.contains(value) else { return nil }
            return [
                "reason": "type did not match", "consideredValue": value, "consideredType": .string(value.typeName),
            ]
        default: return nil
        }
    }

    private static func unsatisfied(_ schemas: [JSONSchema], by value: BSONValue) -> BSONDocument {
        let reports = schemas.enumerated().compactMap { index, schema -> BSONValue? in
            let faults = schema.faults(of: value)
            guard !faults.isEmpty else { return nil }
            var report: BSONDocument = ["index": .integer(index)]
            report.append(fieldsOf: schema.heading)
            report.append("details", .array(faults))
            return .document(report)
        }
        return ["schemasNotSatisfied": .array(reports)]
    }
}

// MARK: - Arrays and documents

extension SchemaTest {
    private func arrayViolation(_ items: [BSONValue]) -> BSONDocument? {
        switch self {
        case .itemCount(let limit, let count):
            guard !limit.admits(items.count, count) else { return nil }
            return [
                "reason": "array did not match specified length", "consideredValue": .array(items),
                "numberOfItems": .integer(items.count),
            ]
        case .uniqueItems:
            var seen: Set<KeyString> = []
            guard let double = items.first(where: { !seen.insert(KeyString($0.withSortedFields)).inserted }) else {
                return nil
            }
            return [
                "reason": "found a duplicate item", "consideredValue": .array(items), "duplicatedValue": double,
            ]
        case .items(let schema):
            return Self.firstFault(
                in: items, from: 0, schema, reason: "At least one item did not match the sub-schema")
        case .itemsByPosition(let schemas):
            let reports = zip(schemas, items).enumerated().compactMap { index, pair -> BSONValue? in
                let faults = pair.0.faults(of: pair.1)
                return faults.isEmpty ? nil : ["itemIndex": .int64(Int64(index)), "details": .array(faults)]
            }
            return reports.isEmpty ? nil : ["details": .array(reports)]
        case .additionalItems(let schema?, let start):
            return Self.firstFault(
                in: items, from: start, schema, reason: "At least one additional item did not match the sub-schema")
        case .additionalItems(nil, let start):
            guard items.count > start else { return nil }
            return ["reason": "found additional items", "additionalItems": .array(Array(items[start...]))]
        default: return nil
        }
    }

    private static func firstFault(
        in items: [BSONValue], from start: Int, _ schema: JSONSchema, reason: String
    ) -> BSONDocument? {
        guard let index = items.indices.dropFirst(start).first(where: { !schema.accepts(items[$0]) }) else {
            return nil
        }
        return [
            "reason": .string(reason), "itemIndex": .integer(index),
            "details": .array(schema.faults(of: items[index])),
        ]
    }

    private func objectViolation(_ document: BSONDocument) -> BSONDocument? {
        switch self {
        case .properties(let properties):
            let reports = properties.compactMap { name, schema -> BSONValue? in
                let all = document.values(ofProperty: name).map(schema.faults)
                guard let faults = all.first, !all.contains(where: \.isEmpty) else { return nil }
                var report: BSONDocument = ["propertyName": .string(name)]
                report.append(fieldsOf: schema.heading)
                report.append("details", .array(faults))
                return .document(report)
            }
            return reports.isEmpty ? nil : ["propertiesNotSatisfied": .array(reports)]
        case .additionalProperties(let schema, let names, let patterns):
            let others = document.keys.filter { name in
                !names.contains(name) && !patterns.contains { $0.matches(name) }
            }
            guard let schema else {
                return others.isEmpty ? nil : ["additionalProperties": .array(others.map { .string($0) })]
            }
            guard let failing = others.first(where: { !schema.accepts(document[$0] ?? .null) }) else { return nil }
            return [
                "reason": "at least one additional property did not match the subschema",
                "failingProperty": .string(failing), "details": .array(schema.faults(of: document[failing] ?? .null)),
            ]
        case .patternProperties(let properties): return Self.fault(of: document, properties)
        case .required(let names):
            let missing = names.filter { !document.hasProperty($0) }
            return missing.isEmpty ? nil : ["missingProperties": .array(missing.map { .string($0) })]
        case .propertyCount(let limit, let count):
            guard !limit.admits(document.count, count) else { return nil }
            return [
                "reason": "specified number of properties was not satisfied",
                "numberOfProperties": .integer(document.count),
            ]
        case .dependencies(let dependencies): return Self.fault(of: document, dependencies)
        default: return nil
        }
    }

    private static func fault(
        of document: BSONDocument, _ properties: [(pattern: Pattern, schema: JSONSchema)]
    ) -> BSONDocument? {
        // Reports the first failing property for each pattern.
        let reports = properties.compactMap { pattern, schema -> BSONValue? in
            for (name, value) in document where pattern.matches(name) {
                let faults = schema.faults(of: value)
                guard !faults.isEmpty else { continue }
                return [
                    "propertyName": .string(name), "regexMatched": .string(pattern.source.pattern),
                    "details": .array(faults),
                ]
            }
            return nil
        }
        return reports.isEmpty ? nil : ["details": .array(reports)]
    }

    private static func fault(
        of document: BSONDocument, _ dependencies: [(name: String, needs: Dependency)]
    ) -> BSONDocument? {
        let reports = dependencies.compactMap { name, needs -> BSONValue? in
            guard document.hasProperty(name) else { return nil }
            var report: BSONDocument = ["conditionalProperty": .string(name)]
            switch needs {
            case .properties(let names):
                let missing = names.filter { !document.hasProperty($0) }
                if missing.isEmpty { return nil }
                report.append("missingProperties", .array(missing.map { .string($0) }))
            case .schema(let schema):
                let faults = schema.faults(of: .document(document))
                if faults.isEmpty { return nil }
                report.append("details", .array(faults))
            }
            return .document(report)
        }
        return reports.isEmpty ? nil : ["failingDependencies": .array(reports)]
    }
}

extension BSONDocument {
    /// The server reads a name with dots as a path, which can lead into each element of an array.
    fileprivate func values(ofProperty name: String) -> [BSONValue] {
        guard FieldNames.hasDot(name) else { return self[name].map { [$0] } ?? [] }
        var values: [BSONValue] = []
        _ = FieldPath(name).visit(self, leaf: .whole) { element in
            if let value = element.value { values.append(value) }
            return false
        }
        return values
    }

    fileprivate func hasProperty(_ name: String) -> Bool {
        FieldNames.hasDot(name) ? !values(ofProperty: name).isEmpty : contains(name)
    }
}

extension BSONValue {
    /// Schemas compare documents without regard to the order of their fields.
    fileprivate var withSortedFields: BSONValue {
        switch self {
        case .document(let document):
            .document(
                BSONDocument(document.map { ($0.key, $0.value.withSortedFields) }.sorted { $0.0 < $1.0 }))
        case .array(let elements): .array(elements.map(\.withSortedFields))
        default: self
        }
    }
}
