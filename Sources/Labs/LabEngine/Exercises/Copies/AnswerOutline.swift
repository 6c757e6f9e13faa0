package import BSON

/// The collections, fields and constants that the commands of an answer use.
package struct AnswerOutline {
    /// The collection of the last command comes first.
    private(set) var collections: [String] = []
    /// By collection, the fields on which a `$lookup` joins it.
    package private(set) var joinKeys: [String: [String]] = [:]
    /// The values that an update stores.
    package private(set) var written: Set<BSONValue> = []
    /// By dotted path, the values with which a field is compared. A field that is only read has none.
    private var constants: [String: [BSONValue]] = [:]

    package init(_ commands: [BSONDocument]) {
        for command in commands.reversed() {
            guard let collection = command.firstValue?.string else { continue }
            add(collection)
            read(statement: command, on: collection)
        }
    }

    /// Nil if the answer does not read the field. After a `$lookup`, it names the field with a prefix.
    package func constants(of field: String) -> [BSONValue]? {
        let names = constants.keys.filter { $0 == field || $0.hasSuffix("." + field) }.sorted()
        return names.isEmpty ? nil : names.flatMap { constants[$0] ?? [] }
    }

    private mutating func add(_ collection: String) {
        if !collections.contains(collection) { collections.append(collection) }
    }

    private mutating func read(statement: BSONDocument, on collection: String) {
        for (key, value) in statement {
            switch key {
            case "filter", "query", "q", "sort", "pipeline": read(value, field: "", on: collection)
            case "key": read(.string("$" + (value.string ?? "")), field: "", on: collection)
            case "u", "update": written.formUnion(value.scalars)
            case "updates", "deletes":
                for statement in value.rows.compactMap(\.document) { read(statement: statement, on: collection) }
            default: break
            }
        }
    }

    private mutating func read(_ value: BSONValue, field: String, on collection: String) {
        if let path = value.fieldPath {
            constants[path, default: []] += []
        } else if let elements = value.array {
            // In an expression such as { $gt: ["$total", 5] }, the field is an operand.
            let compared = elements.lazy.compactMap(\.fieldPath).first ?? field
            for element in elements { read(element, field: compared, on: collection) }
        } else if let document = value.document {
            read(document, field: field, on: collection)
        } else {
            constants[field, default: []].append(value)
        }
    }

    private mutating func read(_ document: BSONDocument, field: String, on collection: String) {
        for (key, operand) in document {
            switch key {
            case "$project" where operand.scalars.allSatisfy { $0.fieldPath == nil }: break
            case "$lookup": read(lookup: operand.document ?? [:], on: collection)
            case "$regex": constants[field, default: []].append(.regex(BSONRegex(pattern: "")))
            case "$sort", "$size", "$exists", "$type", "$options":
                for name in operand.document?.keys ?? [operand.fieldPath ?? field] {
                    constants[name, default: []] += []
                }
            case _ where key.hasPrefix("$"): read(operand, field: field, on: collection)
            default: read(operand, field: field.isEmpty ? key : "\(field).\(key)", on: collection)
            }
        }
    }

    private mutating func read(lookup: BSONDocument, on collection: String) {
        guard let other = lookup["from"]?.string else { return }
        add(other)
        let variables = lookup["let"]?.scalars.compactMap(\.fieldPath) ?? []
        joinKeys[collection, default: []] += lookup["localField"]?.string.map { [$0] } ?? variables
        joinKeys[other, default: []].append(lookup["foreignField"]?.string ?? "_id")
        read(statement: lookup, on: other)
    }
}

extension BSONValue {
    /// The values at any depth that are neither documents nor arrays.
    package var scalars: [BSONValue] { (array ?? document?.values)?.flatMap(\.scalars) ?? [self] }

    /// `total` for the expression `"$total"`.
    fileprivate var fieldPath: String? { string.flatMap { $0.hasPrefix("$") ? String($0.dropFirst()) : nil } }
}
