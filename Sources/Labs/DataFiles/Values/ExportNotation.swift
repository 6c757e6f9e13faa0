import BSON

/// Finds the notations of mongoexport and Compass in a column of a CSV file.
struct ExportNotation {
    private var values: Int = 0
    private var hexIDs: Int = 0
    private var hasHexLetter: Bool = false
    private var embedded: Int = 0
    private var hasInvalidJSON: Bool = false
    private var hasEscapedFormula: Bool = false
    private var hasPlainFormula: Bool = false

    /// Compass writes an ObjectId as 24 hexadecimal digits.
    var isObjectID: Bool { hexIDs == values - embedded && hasHexLetter && !isText }
    /// mongoexport writes arrays and documents as JSON. The other cells of such a column have a type of their own.
    var hasJSON: Bool { embedded > 0 && !hasInvalidJSON }
    /// Whether some cells only happen to be JSON.
    var isText: Bool { embedded > 0 && hasInvalidJSON }
    /// Compass puts an apostrophe before text that a spreadsheet would take for a formula.
    var escapesFormulas: Bool { hasEscapedFormula && !hasPlainFormula }

    /// Returns false for a cell that says nothing about the type of the others.
    mutating func add(_ bytes: ValueBytes) -> Bool {
        values += 1
        if Self.embeddedValue(bytes) != nil {
            embedded += 1
            return false
        }
        if bytes.count == 24, ObjectID(hex: bytes.text) != nil {
            hexIDs += 1
            if bytes.contains(where: ASCII.isLetter) { hasHexLetter = true }
        }
        if Self.startsLikeJSON(bytes) { hasInvalidJSON = true }
        if Self.isEscapedFormula(bytes) { hasEscapedFormula = true }
        if Self.isFormula(bytes[...]) { hasPlainFormula = true }
        return true
    }

    static func embeddedValue(_ bytes: ValueBytes) -> BSONValue? {
        if bytes.first == UInt8(ascii: "$") { return ["$MinKey": BSONValue.minKey, "$MaxKey": .maxKey][bytes.text] }
        guard startsLikeJSON(bytes) else { return nil }
        var reader = JSONReader(bytes, maxBytes: BSONLimits.documentBytes, readsDeprecatedTypes: true)
        return try? reader.readAll()
    }

    static func isEscapedFormula(_ bytes: ValueBytes) -> Bool {
        bytes.first == UInt8(ascii: "'") && isFormula(bytes.dropFirst())
    }

    private static func isFormula(_ bytes: Slice<ValueBytes>) -> Bool {
        bytes.count > 1 && "=+-@".utf8.contains(bytes[bytes.startIndex])
    }

    private static func startsLikeJSON(_ bytes: ValueBytes) -> Bool {
        bytes.first == UInt8(ascii: "[") || bytes.first == UInt8(ascii: "{")
    }
}
