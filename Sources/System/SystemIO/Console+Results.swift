import Foundation

extension Console {
    package static func print(_ lines: [String]) throws(PlainError) {
        for line in lines { try print(line) }
    }

    /// Prints a command's result as indented JSON with sorted keys.
    package static func printJSON(_ value: some Encodable) throws {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try print(String(decoding: try encoder.encode(value), as: UTF8.self))
    }
}
