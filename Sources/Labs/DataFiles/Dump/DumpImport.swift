import BSON

/// Reads a `.bson` file from mongodump: one document after the other. Their numbers take the place of lines.
enum DumpImport {
    private static let archiveSignature: [UInt8] = [0x6D, 0xE2, 0x99, 0x81]

    /// Whether the bytes come from mongodump, even if they are cut off.
    static func recognises(_ bytes: [UInt8]) -> Bool {
        bytes.starts(with: archiveSignature) || bytes.dropFirst(5).starts(with: "_id\0".utf8)
            || bytes[...].counted().flatMap { try? BSONDocument(bytes: Array($0)) } != nil
    }

    static func read(_ bytes: [UInt8], _ options: DataOptions) throws(DataProblem) -> DataSet {
        guard !bytes.starts(with: archiveSignature) else {
            throw DataProblem(
                "This is an archive from mongodump", "Dump without --archive, and use the collection's .bson file")
        }
        var documents: [BSONDocument] = []
        var warnings: [DataProblem] = []
        var rest = bytes[...]
        func damage(_ reason: String) -> DataProblem {
            DataProblem(
                "Document \(documents.count + 1), which starts at byte \(rest.startIndex), \(reason)",
                "Copy or dump the collection again")
        }
        while !rest.isEmpty, documents.count <= DataSet.maxDocuments {
            guard let part = rest.counted() else { throw damage("is truncated: the file ends at byte \(bytes.count)") }
            do {
                documents.append(try BSONDocument(bytes: Array(part)))
            } catch {
                guard case .unsupportedType = error.reason, let converted = convertingDeprecatedTypes(in: part),
                    let document = try? BSONDocument(bytes: converted)
                else { throw damage("is damaged: \(error.message)") }
                documents.append(document)
                warnings = [.deprecatedTypes]
            }
            rest = rest[part.endIndex...]
        }
        do {
            let numbers = documents.indices.map { $0 + 1 }
            var data = try DataSetBuilder.dataSet(of: &documents, lines: numbers, options)
            data.warnings = warnings
            return data
        } catch {
            throw DataProblem("Document \(error.line ?? 1): \(error.message)", error.remedy)
        }
    }

    /// Replaces the types that `BSONValue` lacks. The result has yet to be validated.
    private static func convertingDeprecatedTypes(in document: ArraySlice<UInt8>, depth: Int = 0) -> [UInt8]? {
        guard depth < BSONLimits.depth else { return nil }
        var output: [UInt8] = []
        var rest = document.dropFirst(4).dropLast()
        while let type = rest.popFirst() {
            guard let end = rest.firstIndex(of: 0), let value = rest[(end + 1)...].value(ofType: type) else {
                return nil
            }
            let converted: (type: UInt8, value: ArraySlice<UInt8>?) =
                switch type {
                case BSONType.document.rawValue, BSONType.array.rawValue:
                    (type, convertingDeprecatedTypes(in: value, depth: depth + 1)?[...])
                case DeprecatedType.pointer: (BSONType.objectID.rawValue, value.suffix(12))
                case DeprecatedType.symbol: (BSONType.string.rawValue, value)
                case DeprecatedType.codeWithScope: (BSONType.javascript.rawValue, value.dropFirst(4).counted(plus: 4))
                default: (type, value)
                }
            guard let bytes = converted.value else { return nil }
            output.append(converted.type)
            output += rest[...end]
            output += bytes
            rest = rest[value.endIndex...]
        }
        let length = withUnsafeBytes(of: Int32(output.count + 5).littleEndian) { [UInt8]($0) }
        return length + output + [0]
    }
}

private enum DeprecatedType {
    static let pointer: UInt8 = 0x0C
    static let symbol: UInt8 = 0x0E
    static let codeWithScope: UInt8 = 0x0F
}

extension ArraySlice<UInt8> {
    /// As many bytes as the first four state, and `extra` more; nil if there are fewer.
    fileprivate func counted(plus extra: Int = 0) -> Self? {
        let length = prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) } + extra
        return count >= Swift.max(length, 4) ? prefix(length) : nil
    }

    /// The value at the start.
    fileprivate func value(ofType type: UInt8) -> Self? {
        switch BSONType(rawValue: type) {
        case .null, .undefined, .minKey, .maxKey: prefix(0)
        case .bool: prefix(1)
        case .int32: prefix(4)
        case .double, .date, .timestamp, .int64: prefix(8)
        case .objectID: prefix(12)
        case .decimal128: prefix(16)
        case .document, .array: counted()
        case .string, .javascript: counted(plus: 4)
        case .binary: counted(plus: 5)
        case .regex: drop { $0 != 0 }.dropFirst().firstIndex(of: 0).map { self[...$0] }
        case nil: counted(plus: type == DeprecatedType.pointer ? 16 : type == DeprecatedType.symbol ? 4 : 0)
        }
    }
}
