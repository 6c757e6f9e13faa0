import LabFormat
import ShellSyntax

/// Strips comments, empty lines and leading and trailing white space from shell code.
enum CodeText {
    static func significant(_ code: String) -> String {
        var bytes = Array(code.utf8)
        if bytes.contains(UInt8(ascii: "/")), case .success(let program) = Parser.parse(readable(code)) {
            for comment in program.comments.reversed() {
                bytes.replaceSubrange(comment.span.start..<comment.span.end, with: [])
            }
        }
        return String(decoding: bytes, as: UTF8.self).split(separator: "\n").map { String($0).trimmed }
            .filter { !$0.isEmpty }.joined(separator: "\n")
    }

    /// The code with names of the same length in place of variables such as `${home}`, which the parser does not know.
    private static func readable(_ code: String) -> String {
        guard code.utf8.contains(UInt8(ascii: "$")) else { return code }
        var text = ""
        var rest = code[...]
        while let start = rest.firstRange(of: "${"), let end = rest[start.upperBound...].firstIndex(of: "}") {
            text += rest[..<start.lowerBound] + "$$" + rest[start.upperBound..<end] + "$"
            rest = rest[rest.index(after: end)...]
        }
        return text + rest
    }
}
