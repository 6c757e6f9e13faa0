import Foundation
import Testing

/// The docs name the modules and files that exist.
@Suite struct DocumentationTests {
    private func text(_ path: String) throws -> String {
        try String(contentsOf: Manifest.root.appending(path: path), encoding: .utf8)
    }

    @Test func architectureListsEveryModule() throws {
        let listed = try text("Docs/Architecture.md").matches(of: /\n\| `(\w+)` \|/).map { String($0.1) }
        #expect(try listed.sorted() == Manifest.loaded.get().modules.map(\.name).sorted())
    }

    @Test func everySourcePathInTheDocsExists() throws {
        let pages = try FileManager.default.contentsOfDirectory(atPath: Manifest.root.appending(path: "Docs").path)
        for page in pages.filter({ $0.hasSuffix(".md") }).map({ "Docs/\($0)" }) + ["README.md"] {
            // Paths with a placeholder such as VERSION are patterns.
            for match in try text(page).matches(of: /`((?:Sources|Tests|\.ci)\/[\w\/.+-]+)`/)
            where !match.1.contains("VERSION") {
                let exists = FileManager.default.fileExists(atPath: Manifest.root.appending(path: match.1).path)
                #expect(exists, "\(page) names \(match.1)")
            }
        }
    }
}
