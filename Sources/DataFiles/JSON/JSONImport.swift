import BSON

/// Reads Extended JSON as mongoexport writes it: one document after the other, or an array of documents.
struct JSONImport {
    private let text: [UInt8]
    private var position = 0
    private var line = 1

    static func read(_ text: [UInt8], _ options: DataOptions) throws(DataProblem) -> DataSet {
        var reader = JSONImport(text: text)
        var (documents, lines) = try reader.documents()
        try JSONTypes(options).apply(to: &documents, lines: lines)
        var builder = DataSetBuilder(options)
        for (document, line) in zip(documents, lines) {
            let id = try builder.id(given: document["_id"], line: line)
            var identified = document
            if document.firstKey != "_id" {
                identified = BSONDocument([("_id", id)])
                identified.append(fieldsOf: document.setting("_id", nil))
            }
            try builder.add(identified, line: line)
        }
        return builder.data
    }

    private mutating func documents() throws(DataProblem) -> (documents: [BSONDocument], lines: [Int]) {
        var (documents, lines): ([BSONDocument], [Int]) = ([], [])
        let isArray = take(UInt8(ascii: "["))
        while !(isArray && take(UInt8(ascii: "]"))) {
            skipSpace()
            guard position < text.count else {
                guard isArray else { break }
                throw DataProblem(line: lines.last ?? 1, "The array is not closed", "Add a ] after the last document")
            }
            guard documents.count < DataSet.maxDocuments else { throw .tooManyDocuments(line: line) }
            lines.append(line)
            documents.append(try document())
            _ = take(ASCII.comma)
        }
        skipSpace()
        guard position == text.count else {
            throw DataProblem(line: line, "Unexpected text after the array", "Put all documents into one array")
        }
        return (documents, lines)
    }

    private mutating func document() throws(DataProblem) -> BSONDocument {
        let (start, firstLine) = (position, line)
        guard text[position] == UInt8(ascii: "{") else {
            let found = text[position...].prefix(200).prefix { $0 != ASCII.lineFeed }
            throw DataProblem(
                line: line, "Expected a document, but found \(String(decoding: found, as: UTF8.self).quoted)",
                "Write an array of documents in braces, or one document per line")
        }
        skipDocument()
        let value: BSONValue
        do {
            value = try ExtendedJSON.parse(String(decoding: text[start..<position], as: UTF8.self))
        } catch {
            // An error at the start of a later document means that this one was not closed.
            let before = text[start..<min(start + error.position, position)]
            let last = before.lastIndex { $0 > ASCII.space } ?? start
            let isUnclosed = before.endIndex == position || text[before.endIndex] == UInt8(ascii: "{")
            throw DataProblem(
                line: firstLine + (isUnclosed ? text[start..<last] : before).count { $0 == ASCII.lineFeed },
                "Invalid JSON: \(error.message)",
                "Use Extended JSON, with names in double quotes and values such as {\"$date\": \"2024-12-31T00:00:00Z\"}"
            )
        }
        guard let document = value.document else {
            throw DataProblem(
                line: firstLine, "Expected a document, but found a value of type \(value.typeName)",
                "Put it into a field, as in {\"value\": ...}")
        }
        return document
    }

    /// Moves past the brace that closes the one here, or to the end.
    private mutating func skipDocument() {
        var (depth, isInString) = (0, false)
        repeat {
            switch text[position] {
            case ASCII.lineFeed: line += 1
            case ASCII.quote: isInString.toggle()
            case UInt8(ascii: "\\") where isInString: position = min(position + 1, text.count - 1)
            case UInt8(ascii: "{") where !isInString: depth += 1
            case UInt8(ascii: "}") where !isInString: depth -= 1
            default: break
            }
            position += 1
        } while depth > 0 && position < text.count
    }

    private mutating func take(_ byte: UInt8) -> Bool {
        skipSpace()
        guard position < text.count, text[position] == byte else { return false }
        position += 1
        return true
    }

    private mutating func skipSpace() {
        while position < text.count, text[position] <= ASCII.space {
            if text[position] == ASCII.lineFeed { line += 1 }
            position += 1
        }
    }
}
