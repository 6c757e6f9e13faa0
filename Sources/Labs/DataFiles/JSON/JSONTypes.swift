import BSON

/// Applies `types` to documents that were read from JSON, which has no dates of its own.
struct JSONTypes {
    private let options: DataOptions
    private let missing: MissingValues

    init(_ options: DataOptions) {
        self.options = options
        missing = MissingValues(options.missing)
    }

    func apply(to documents: inout [BSONDocument], lines: [Int]) throws(DataProblem) {
        for (name, type) in options.types.sorted(by: { $0.key < $1.key }) where !documents.isEmpty {
            let path: [String] = name.split(separator: ".").map(String.init)
            let values: [BSONValue?] = documents.map { $0.value(at: path) }
            guard values.contains(where: { $0 != nil }) else {
                throw DataProblem(line: 1, "`types` names \(name.quoted), which no document has", "Correct the name")
            }
            let ofStrings = try converter(name, values, lines: lines)
            let ofOthers = ValueConverter(name: name, type: type)
            for (index, value) in values.enumerated() {
                guard let value, value.type != .null, value.typeName != type.rawValue else { continue }
                let text = Self.text(of: value)
                var converted: BSONValue?
                if !text.withValueBytes({ missing.contains($0.trimmed) }) {
                    let converter = value.type == .string ? ofStrings : ofOthers
                    converted = text.withValueBytes(converter.value)
                    if converted == nil { throw converter.problem(with: text, line: lines[index]) }
                }
                documents[index] = documents[index].setting(path: path[...], to: converted)
            }
        }
    }

    private func converter(_ name: String, _ values: [BSONValue?], lines: [Int]) throws(DataProblem) -> ValueConverter {
        var survey = ColumnSurvey(name: name, options)
        for (value, line) in zip(values, lines) {
            value?.string?.withValueBytes { bytes in
                if !missing.contains(bytes.trimmed) { survey.add(bytes.trimmed, isText: false, line: line) }
            }
        }
        return try ColumnSurvey.converters(for: [survey], options)[0]
    }

    private static func text(of value: BSONValue) -> String {
        switch value {
        case .string(let text): text
        case .decimal128(let number): number.description
        case .objectID(let id): id.hex
        default: ExtendedJSON.relaxed(value)
        }
    }
}

extension BSONDocument {
    /// The path must lead to a field. Nil removes it.
    fileprivate func setting(path: ArraySlice<String>, to value: BSONValue?) -> BSONDocument {
        guard let name = path.first else { return self }
        guard path.count > 1, let inner = self[name]?.document else { return setting(name, value) }
        return setting(name, .document(inner.setting(path: path.dropFirst(), to: value)))
    }
}
