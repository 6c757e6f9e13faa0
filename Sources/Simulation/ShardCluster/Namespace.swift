import BSON
package import QueryLanguage

/// A collection's full name, such as "shop.orders" or "shop.orders.archive".
package struct Namespace: Sendable, Hashable, Comparable, CustomStringConvertible {
    package let database: String
    package let collection: String
    /// Stored, because every command looks up collections by it.
    package let text: String

    package init(_ database: String, _ collection: String) {
        self.database = database
        self.collection = collection
        text = database + "." + collection
    }

    static let oplog = Namespace("local", "oplog.rs")

    /// Splits at the first dot and validates both parts.
    package init(parsing text: String) throws(CommandError) {
        guard let dot = text.utf8.firstIndex(of: UInt8(ascii: ".")) else {
            throw .invalidNamespace("Invalid namespace specified '\(text)'")
        }
        let database = String(text[..<dot])
        let collection = String(text[text.index(after: dot)...])
        try self.init(checking: database, collection)
    }

    /// Refuses what the server refuses: empty or too long names, `$`, NUL, a leading dot, and `isForbidden` characters in the
    /// database's name.
    package init(checking database: String, _ collection: String) throws(CommandError) {
        self.init(database, collection)
        if Self.isDatabaseName(database), Self.isCollectionName(collection), text.utf8.count <= Self.maxBytes { return }
        guard !collection.isEmpty else { throw .invalidNamespace("Invalid namespace specified: \(database)") }
        guard collection.utf8.first != UInt8(ascii: ".") else {
            throw .invalidNamespace("Collection names cannot start with '.': \(collection)")
        }
        guard !collection.utf8.contains(UInt8(ascii: "$")) else {
            throw .invalidNamespace("Invalid collection name: \(collection)")
        }
        throw .invalidNamespace("Invalid namespace specified '\(text)'")
    }

    /// The server's limit on a full name of a collection.
    private static let maxBytes = 255

    package static func isDatabaseName(_ name: String) -> Bool {
        var name = name
        return name.withUTF8 { !$0.isEmpty && $0.count <= 63 && !$0.contains(where: isForbidden) }
    }

    /// One of `/\. "$*<>:|?` and NUL.
    private static func isForbidden(_ byte: UInt8) -> Bool {
        switch byte {
        case 0x00, 0x20, 0x22, 0x24, 0x2A, 0x2E, 0x2F, 0x3A, 0x3C, 0x3E, 0x3F, 0x5C, 0x7C: true
        default: false
        }
    }

    private static func isCollectionName(_ name: String) -> Bool {
        var name = name
        return name.withUTF8 { utf8 in
            !utf8.isEmpty && utf8[0] != UInt8(ascii: ".") && !utf8.contains { $0 == 0 || $0 == UInt8(ascii: "$") }
        }
    }

    package var description: String { text }

    package static func == (left: Self, right: Self) -> Bool { left.text.hasSameBytes(as: right.text) }

    package func hash(into hasher: inout Hasher) { hasher.combine(text) }

    package static func < (left: Self, right: Self) -> Bool {
        if left.text < right.text { return true }
        guard left.text == right.text, left != right else { return false }
        return left.text.utf8.lexicographicallyPrecedes(right.text.utf8)
    }
}
