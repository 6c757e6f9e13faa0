package import LabFormat
import LabViews

/// A workflow command that makes GitHub Actions show a message at a line of a file.
package struct GitHubAnnotation {
    let severity: Diagnostic.Severity
    let path: String
    let line: Int
    var column: Int?
    let title: String
    /// It should start with the location, because the log of a job shows only the message.
    let message: String

    package var text: String {
        let properties: [(name: String, value: String?)] = [
            ("file", path), ("line", String(max(line, 1))), ("col", column.map { String($0) }), ("title", title),
        ]
        let written = properties.compactMap { name, value in
            value.map { "\(name)=\(Self.encoded($0, characters: "%\n:,"))" }
        }
        let data = Self.encoded(message, characters: "%\n")
        return "::\(severity.rawValue) \(written.joined(separator: ","))::\(data)"
    }

    /// Makes any other line safe to print in a job.
    ///
    /// The runner takes `::` at the start of a line as a command, and the older `##[` anywhere in it.
    package static func inert(_ line: String) -> String {
        var result = String.UnicodeScalarView()
        var previous: Unicode.Scalar = " "
        for scalar in TerminalText.cleanLine(line).unicodeScalars {
            if (previous, scalar) == (":", ":") || (previous, scalar) == ("#", "[") { result.append(" ") }
            result.append(scalar)
            previous = scalar
        }
        return String(result)
    }

    /// Cleaning leaves no control character but the line feed. Scalars are compared, because a combining mark after
    /// a colon would hide it from a search for characters.
    private static func encoded(_ text: String, characters: String) -> String {
        TerminalText.clean(text).unicodeScalars.reduce(into: "") { result, scalar in
            guard characters.unicodeScalars.contains(scalar) else { return result.unicodeScalars.append(scalar) }
            result += (scalar.value < 0x10 ? "%0" : "%") + String(scalar.value, radix: 16, uppercase: true)
        }
    }
}

extension GitHubAnnotation {
    package init(_ diagnostic: Diagnostic) {
        self.init(
            severity: diagnostic.severity, path: diagnostic.path, line: diagnostic.line, column: diagnostic.column,
            title: "shardlab lint (\(diagnostic.rule))", message: diagnostic.rendered)
    }
}
