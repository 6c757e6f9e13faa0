package import BSON

extension BSONValue {
    /// One line of the shell's language that evaluates to exactly this value. It is safe in a terminal and in a lab.
    package var shellLiteral: String {
        switch self {
        case .document(let fields):
            let pairs = fields.map { name, value in
                let isPlain = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "_$".contains($0)) }
                return "\(isPlain && name.first?.isNumber == false ? name : Self.quoted(name)): \(value.shellLiteral)"
            }
            return pairs.isEmpty ? "{}" : "{ \(pairs.joined(separator: ", ")) }"
        case .array(let values): return "[\(values.map(\.shellLiteral).joined(separator: ", "))]"
        case .string(let text): return Self.quoted(text)
        case .date(let ms): return CalendarTime.text(milliseconds: ms).map { "ISODate(\"\($0)\")" } ?? "new Date(\(ms))"
        case .objectID(let id): return "ObjectId(\"\(id.hex)\")"
        case .int64(let number): return "NumberLong(\"\(number)\")"
        case .double(let number) where number.isFinite: return "\(number)"
        case .int32, .bool, .null: return ExtendedJSON.relaxed(self)
        default: return "EJSON.parse(\(Self.quoted(ExtendedJSON.canonical(self))))"
        }
    }

    /// The start of the value, for a message.
    package var excerpt: String {
        let text: String =
            switch self {
            case .string, .document, .array: shellLiteral
            case .date(let ms): CalendarTime.text(milliseconds: ms) ?? shellLiteral
            case .objectID(let id): id.hex
            default: serverText
            }
        let start = String(text.unicodeScalars.prefix(48))
        return start.utf8.count < text.utf8.count ? start + "..." : text
    }

    private static func quoted(_ text: String) -> String {
        var result = "\""
        for scalar in text.unicodeScalars {
            // In a lab, a brace could begin a variable.
            if scalar == "{"
                || [.control, .format, .lineSeparator, .paragraphSeparator].contains(scalar.properties.generalCategory)
            {
                for unit in scalar.utf16 { result += "\\u" + String(0x10000 + Int(unit), radix: 16).dropFirst() }
            } else {
                result += (scalar == "\"" || scalar == "\\" ? "\\" : "") + String(scalar)
            }
        }
        return result + "\""
    }
}

extension BSONDocument {
    /// A key for mongosh, whose objects would move a name such as "2024" to the front, and drop `__proto__`.
    package var orderedLiteral: String {
        guard keys.dropFirst().contains(where: { UInt32($0) != nil }) || contains("__proto__") else {
            return BSONValue.document(self).shellLiteral
        }
        return "new Map(\(BSONValue.array(map { [.string($0.key), $0.value] }).shellLiteral))"
    }
}
