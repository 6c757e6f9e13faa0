import Foundation
import LabShell
import TestSupport
import Testing

@Suite struct ReferenceTests {
    /// With SHARDLAB_RECORD=1 it writes the pages instead.
    @Test func theShellReferenceMatchesTheMethodTables() throws {
        let results = try ResultsPage()
        let namespaces = NamespacePage.all.map { ("shell/\($0.name)", $0.text(with: results)) }
        let pages = [("reference/Shell", Shell.reference())] + namespaces
        for (path, text) in pages {
            let file = Checkout.root.appending(path: "Docs/\(path).md")
            if Golden.isRecording {
                try FileManager.default.createDirectory(
                    at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
                try text.write(to: file, atomically: true, encoding: .utf8)
            }
            #expect(try String(contentsOf: file, encoding: .utf8) == text, "\(path)")
            #expect(text.split(whereSeparator: \.isWhitespace).count <= 12_000, "\(path)")
        }
    }
}
