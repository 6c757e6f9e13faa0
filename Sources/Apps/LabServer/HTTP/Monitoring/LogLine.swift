import Foundation
import Logging

/// One event as a line of logfmt or JSON. Whatever its values contain, it stays one line with the same fields.
struct LogLine {
    /// Includes the line break. A pipe never interleaves writes of this size with those of other processes.
    static let maxBytes = 4_096
    static let maxValueBytes = 2_000

    private struct Field {
        let key: String
        let value: String
        var isNumber = false
    }

    private var fields: [Field]

    init(time: Date, level: Logger.Level, message: String, metadata: Logger.Metadata, process: Int32 = getpid()) {
        fields = [
            Field(key: "time", value: time.formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true))),
            Field(key: "level", value: level.rawValue), Field(key: "message", value: message),
            Field(key: "pid", value: String(process), isNumber: true),
        ]
        for (name, value) in metadata.sorted(by: { $0.key < $1.key }) {
            var key = String(decoding: name.utf8.map { Self.isPlain($0) ? $0 : UInt8(ascii: "_") }, as: UTF8.self)
            while key.isEmpty || fields.contains(where: { $0.key == key }) { key += "_" }
            fields.append(Field(key: key, value: value.description, isNumber: Self.isNumber(value)))
        }
    }

    func bytes(as format: LogSettings.Format) -> [UInt8] {
        let isJSON: Bool = format == .json
        var line: [UInt8] = isJSON ? [UInt8(ascii: "{")] : []
        for (index, field) in fields.enumerated() {
            var part: [UInt8] = index == 0 ? [] : [UInt8(ascii: isJSON ? "," : " ")]
            part += (isJSON ? "\"\(field.key)\":" : "\(field.key)=").utf8
            let isBare: Bool = field.isNumber || (!isJSON && Self.needsNoQuotes(field.value))
            part += isBare ? Array(field.value.utf8) : Self.quoted(field.value)
            if line.count + part.count + 2 <= Self.maxBytes { line += part }
        }
        return line + (isJSON ? "}\n" : "\n").utf8
    }

    private static func isNumber(_ value: Logger.Metadata.Value) -> Bool {
        guard case .stringConvertible(let value) = value else { return false }
        return value is any BinaryInteger || (value as? Double)?.isFinite == true
    }

    private static func needsNoQuotes(_ value: String) -> Bool {
        (1...maxValueBytes).contains(value.utf8.count) && value.utf8.allSatisfy(isPlain)
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        switch Unicode.Scalar(byte) {
        case "a"..."z", "A"..."Z", "0"..."9", "_", "-", ".", ":", "/", "{", "}": true
        default: false
        }
    }

    private static func quoted(_ value: String) -> [UInt8] {
        var bytes: [UInt8] = [UInt8(ascii: "\"")]
        for scalar in value.unicodeScalars {
            guard bytes.count < maxValueBytes else { return bytes + "…\"".utf8 }
            switch scalar {
            case "\"", "\\": bytes += [UInt8(ascii: "\\"), UInt8(scalar.value)]
            case " "..."~": bytes.append(UInt8(scalar.value))
            case "\n": bytes += "\\n".utf8
            default: bytes += escaped(scalar).utf8
            }
        }
        return bytes + [UInt8(ascii: "\"")]
    }

    /// Escapes control and format characters, which terminals and log viewers interpret instead of showing.
    private static func escaped(_ scalar: Unicode.Scalar) -> String {
        switch scalar.properties.generalCategory {
        case .control, .format, .lineSeparator, .paragraphSeparator:
            scalar.utf16.map { "\\u" + String(0x10000 + Int($0), radix: 16).dropFirst() }.joined()
        default: String(scalar)
        }
    }
}
