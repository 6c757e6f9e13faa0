import BSON

/// Reads Extended JSON as mongoexport writes it: one document after the other, or an array of documents.
struct JSONImport {
    private var cursor: ByteCursor
    private var json: JSONReader
    private var line = 1
    private var documents: [BSONDocument] = []
    private var lines: [Int] = []

    static func read(_ text: [UInt8], _ options: DataOptions) throws(DataProblem) -> DataSet {
        try text.withUnsafeBufferPointer { parse($0, options) }.get()
    }

    private static func parse(_ text: ValueBytes, _ options: DataOptions) -> Result<DataSet, DataProblem> {
        let json = JSONReader(text, maxBytes: BSONLimits.documentBytes, readsDeprecatedTypes: options.isExport)
        var reader = JSONImport(cursor: ByteCursor(text), json: json)
        do {
            try reader.readDocuments()
            var data = try DataSetBuilder.dataSet(of: &reader.documents, lines: reader.lines, options)
            if reader.json.hasDeprecatedTypes { data.warnings.append(.deprecatedTypes) }
            return .success(data)
        } catch {
            return .failure(error)
        }
    }

    private mutating func readDocuments() throws(DataProblem) {
        let isArray = take(UInt8(ascii: "["))
        while !(isArray && take(UInt8(ascii: "]"))) {
            skipSpace()
            guard !cursor.isAtEnd else {
                guard isArray else { break }
                throw DataProblem(line: lines.last ?? 1, "The array is not closed", "Add a ] after the last document")
            }
            guard documents.count < DataSet.maxDocuments else { throw .tooManyDocuments(line: line) }
            let start = cursor.position
            documents.append(try document())
            lines.append(line)
            line += lineFeeds(in: start..<cursor.position)
            _ = take(ASCII.comma)
        }
        skipSpace()
        guard cursor.isAtEnd else {
            throw DataProblem(line: line, "Unexpected text after the array", "Put all documents into one array")
        }
    }

    private mutating func document() throws(DataProblem) -> BSONDocument {
        let start = cursor.position
        guard cursor.next == UInt8(ascii: "{") else {
            throw DataProblem(
                line: line, "Expected a document, but found \(excerpt(at: start))",
                "Write an array of documents in braces, or one document per line")
        }
        let value: BSONValue
        do {
            value = try json.read(at: start)
        } catch {
            throw json.isTooLarge ? .documentTooLarge(line: line) : problem(error, inDocumentAt: start)
        }
        cursor.position = json.position
        guard let document = value.document else {
            throw DataProblem(
                line: line, "Expected a document, but found a value of type \(value.typeName)",
                "Put it into a field, as in {\"value\": ...}")
        }
        return document
    }

    private func problem(_ error: BSONError, inDocumentAt start: Int) -> DataProblem {
        let offset = max(error.position, start)
        let previous = cursor.bytes[start..<offset].lastIndex { !ASCII.isSpace($0) } ?? start
        // Something is missing after the previous token, which may be on an earlier line.
        let isMissing = if case .missing = error.reason { true } else { offset == cursor.bytes.count }
        let place = isMissing ? "" : " at \(excerpt(at: offset))"
        let isTrailingComma =
            !isMissing && cursor.bytes[previous] == ASCII.comma && "}]".utf8.contains(cursor.bytes[offset])
        return DataProblem(
            line: line + lineFeeds(in: start..<(isMissing ? previous : offset)),
            "Invalid JSON\(place): \(error.message)",
            isTrailingComma
                ? "Remove the comma before it"
                : "Use Extended JSON, with names in double quotes and values such as {\"$date\": \"2024-12-31\"}")
    }

    private func excerpt(at offset: Int) -> String {
        String(decoding: cursor.bytes[offset...].prefix(200).prefix { $0 != ASCII.lineFeed }, as: UTF8.self).quoted
    }

    private func lineFeeds(in range: Range<Int>) -> Int {
        ValueBytes(rebasing: cursor.bytes[range]).reduce(0) { $0 &+ ($1 == ASCII.lineFeed ? 1 : 0) }
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        skipSpace()
        return cursor.take(byte)
    }

    private mutating func skipSpace() {
        while ASCII.isSpace(cursor.next) {
            if cursor.next == ASCII.lineFeed { line += 1 }
            cursor.position += 1
        }
    }
}
