import Authoring
import Foundation
import LabFormat
import Testing

@Suite("SARIF 2.1.0 logs")
struct SARIFLogTests {
    private func json(path: String, message: String = "Wrong") throws -> String {
        let diagnostic = Diagnostic(path: path, line: 1, column: 1, message: message, remedy: "", rule: "blank")
        let encoder = JSONEncoder()
        encoder.outputFormatting = .withoutEscapingSlashes
        return String(
            decoding: try encoder.encode(SARIFLog([diagnostic], workingDirectory: "/home/course")), as: UTF8.self)
    }

    @Test("Braces are doubled in results and in rule descriptions (section 3.11.5)")
    func braces() throws {
        let json = try json(path: "a.md", message: "Close it with }}, or use { a }")
        #expect(json.contains("\"Close it with }}}}, or use {{ a }}.\""))
        #expect(json.contains("`${{x}}`"))
    }

    @Test(
        "URIs are relative to the working directory",
        arguments: [
            ("/home/course/labs/a b.md", "labs/a%20b.md"), ("/home/course-2/a.md", "../course-2/a.md"),
            ("labs/a:b.md", "labs/a%3Ab.md"),
        ])
    func uri(_ path: String, _ uri: String) throws {
        #expect(try json(path: path).contains("\"uri\":\"\(uri)\""))
    }
}
