import Foundation
import Logging
import Testing

@testable import LabServer

@Suite("The server's log")
struct LogTests {
    private func line(_ message: String, _ metadata: Logger.Metadata, as format: LogSettings.Format) -> String {
        let line = LogLine(
            time: Date(timeIntervalSince1970: 1.5), level: .warning, message: message, metadata: metadata, process: 7)
        return String(decoding: line.bytes(as: format), as: UTF8.self)
    }

    private func object(_ line: String) throws -> [String: Any] {
        try #require(try JSONSerialization.jsonObject(with: Data(line.utf8)) as? [String: Any])
    }

    @Test("Both formats have the same fields")
    func formats() {
        let metadata: Logger.Metadata = ["status": .stringConvertible(200), "route": "/me/{token}", "code": "200"]
        #expect(
            line("Two words", metadata, as: .text) == """
                time=1970-01-01T00:00:01.500Z level=warning message="Two words" pid=7 code=200 route=/me/{token} status=200

                """)
        #expect(
            line("Two words", metadata, as: .json) == """
                {"time":"1970-01-01T00:00:01.500Z","level":"warning","message":"Two words","pid":7,"code":"200",\
                "route":"/me/{token}","status":200}

                """)
    }

    @Test(
        "No value ends its line or its field",
        arguments: [
            ("a\nlevel=error", #""a\nlevel=error""#), ("a\r\n", #""a\u000d\n""#), ("\" b=\\", #""\" b=\\""#),
            ("\u{1B}[2J\u{85}", #""\u001b[2J\u0085""#), ("é\u{2028}\u{202E}", #""é\u2028\u202e""#), ("", #""""#),
            ("\"\u{301}\u{E0001}", "\"\\\"\u{301}\\udb40\\udc01\""), ("a=b", #""a=b""#),
        ])
    func escaping(value: String, quoted: String) throws {
        #expect(
            line("m", ["v": .string(value)], as: .text).utf8.reversed().starts(with: " v=\(quoted)\n".utf8.reversed()))
        #expect(try object(line(value, [:], as: .json))["message"] as? String == value)
    }

    @Test("Metadata cannot replace a field, and a long line is cut between fields")
    func limits() throws {
        let long = Logger.Metadata.Value.string(String(repeating: "\u{1}é", count: 5_000))
        let text = line("m", ["level": "info", "a b\n": "c", "x": long, "y": long, "z": long], as: .json)
        let fields = try object(text)
        #expect(text.utf8.count <= LogLine.maxBytes)
        #expect(fields["level"] as? String == "warning" && fields["a_b_"] as? String == "c")
        #expect((fields["x"] as? String)?.hasSuffix("…") == true)
    }
}
