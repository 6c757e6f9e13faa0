import LabFormat
import TestSupport
import Testing

extension SampleLab {
    /// Parses a lab; an error in it fails the test.
    static func parsed(_ text: String) throws -> Lab {
        let parsed = parseLab(bytes: Array(text.utf8), path: "labs/sample/sample.md", files: .empty)
        #expect(parsed.diagnostics.filter { $0.severity == .error }.map(\.rendered) == [])
        return try #require(parsed.lab)
    }
}
