import Foundation
import Hummingbird

/// The fields of a form or a query string. A field that is not validly encoded is left out.
package struct FormFields: Sendable {
    private let fields: [(name: String, value: String)]

    package init(_ fields: [(name: String, value: String)]) { self.fields = fields }

    package init(_ text: String) {
        fields = Array(text.utf8).split(separator: UInt8(ascii: "&")).compactMap { field in
            let parts = field.split(separator: UInt8(ascii: "="), maxSplits: 1, omittingEmptySubsequences: false)
            guard let name = Self.decoded(parts[0]), let value = Self.decoded(parts.count > 1 ? parts[1] : []) else {
                return nil
            }
            return (name, value)
        }
    }

    /// The first value of a field; nil if it is missing.
    package subscript(name: String) -> String? { fields.first { $0.name == name }?.value }

    /// All values of a field, such as the ticked options.
    package func all(_ name: String) -> [String] { fields.filter { $0.name == name }.map(\.value) }

    /// A field's text, trimmed, and without control characters other than line breaks and tabs.
    package func message(_ name: String) -> String {
        Self.message(self[name] ?? "")
    }

    /// Word processors put U+000B and other line breaks into copied text. drafts.js cleans a text in the same way.
    static func message(_ text: String) -> String {
        var scalars: String.UnicodeScalarView = text.unicodeScalars
        if scalars.contains(where: { cleaned($0) != $0 }) {
            scalars = String.UnicodeScalarView(scalars.compactMap(cleaned))
        }
        // `trimmingCharacters` converts the whole text to UTF-16 and back, which is too slow for every draft.
        let blank = CharacterSet.whitespacesAndNewlines
        guard let first = scalars.firstIndex(where: { !blank.contains($0) }),
            let last = scalars.lastIndex(where: { !blank.contains($0) })
        else { return "" }
        return String(decoding: String(scalars).utf8[first..<scalars.index(after: last)], as: UTF8.self)
    }

    private static func cleaned(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
        switch scalar.value {
        case 0x0A...0x0C, 0x85, 0x2028, 0x2029: "\n"
        case 0..<0x09, 0x0D..<0x20, 0x7F..<0xA0: nil
        default: scalar
        }
    }

    /// All fields in order, such as for resubmitting the form.
    package var pairs: [(name: String, value: String)] { fields }

    package func number(_ name: String) -> Int? { self[name].flatMap { Int($0) } }

    /// The first value of each field whose name ends in a number, such as `blank-2`, sorted by that number.
    func numbered(_ prefix: String) -> [(Int, String)] {
        let values = fields.compactMap { field -> (Int, String)? in
            guard field.name.hasPrefix(prefix), let number = Int(field.name.dropFirst(prefix.count)) else { return nil }
            return (number, field.value)
        }
        return Dictionary(values) { first, _ in first }.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    /// Also turns CR LF, which browsers send for a line break, into LF.
    private static func decoded(_ encoded: ArraySlice<UInt8>) -> String? {
        var (rest, bytes) = (encoded, [UInt8]())
        bytes.reserveCapacity(encoded.count)
        while var byte = rest.popFirst() {
            if byte == UInt8(ascii: "+") {
                byte = UInt8(ascii: " ")
            } else if byte == UInt8(ascii: "%") {
                guard let high = digit(rest.popFirst()), let low = digit(rest.popFirst()) else { return nil }
                byte = high << 4 | low
            }
            if byte == UInt8(ascii: "\n"), bytes.last == UInt8(ascii: "\r") { bytes.removeLast() }
            bytes.append(byte)
        }
        return String(validating: bytes, as: UTF8.self)
    }

    private static func digit(_ byte: UInt8?) -> UInt8? {
        guard let byte else { return nil }
        if byte >= 0x30, byte <= 0x39 { return byte - 0x30 }
        let lowercase = byte | 0x20
        return lowercase >= 0x61 && lowercase <= 0x66 ? lowercase - 0x57 : nil
    }
}

extension Request {
    /// Unlike Hummingbird's `queryParameters`, this decodes `+`, which browsers write for a space.
    package var query: FormFields { FormFields(uri.query ?? "") }
}
