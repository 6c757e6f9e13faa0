import LabFormat
import Testing

/// References between the files of a labs folder are resolved.
struct LibraryTests {
    private static func lab(_ enhancement: String, _ prerequisite: String) -> [UInt8] {
        Array(
            """
            ---
            title: x
            difficulty: beginner
            minutes: 1
            modes: [lab]
            sandbox: { shards: 2 }
            prerequisites: [\(prerequisite)]
            ---

            ## A

            ```step
            minutes: 1
            points: 0
            enhancement: \(enhancement)
            ```

            Text.

            """.utf8)
    }

    private static let enhancements = Array("---\ntitle: x\n---\n\n## t.one\n\nText.\n".utf8)

    @Test func referencesResolveAcrossFiles() {
        let library = Library(
            [
                .init(path: "labs/t/b.md", bytes: Self.lab("t.one", "t/a")),
                .init(path: "labs/t/a.md", bytes: Self.lab("t.on", "t/b")),
                .init(path: "labs/t/enhancements.md", bytes: Self.enhancements),
                .init(
                    path: "labs/courses/c.md", bytes: Array("---\ntitle: x\nlabs: [t/a, t/x]\nmodes: [lab]\n---\n".utf8)
                ),
            ], isFolder: true)
        #expect(
            library.lint().map(\.rendered) == [
                "labs/courses/c.md:3:13: Unknown lab `t/x`. Did you mean `t/a`? [unknown-lab]",
                "labs/t/a.md:15:14: Unknown enhancement `t.on`. Did you mean `t.one`? [unknown-enhancement]",
            ])
        #expect(library.labs.map(\.lab?.path) == ["labs/t/a.md", "labs/t/b.md"])
        #expect(library.index?.labs == ["t/a", "t/b"])
        #expect(library.index?.enhancements == ["t.one"])
        #expect(library.courses.compactMap(\.course?.id) == ["c"])
    }

    @Test func anIDInTwoFilesIsReportedInBoth() {
        let library = Library(
            [
                .init(path: "labs/t/enhancements.md", bytes: Self.enhancements),
                .init(path: "labs/u/enhancements.md", bytes: Self.enhancements),
            ], isFolder: true)
        let words = "The enhancement `t.one` is also defined in another file. Rename one of them. [duplicate-id]"
        #expect(
            library.lint().map(\.rendered) == [
                "labs/t/enhancements.md:5:1: \(words)", "labs/u/enhancements.md:5:1: \(words)",
            ])
    }

    @Test func aSingleFileSkipsCrossFileChecks() {
        #expect(Library([.init(path: "x.md", bytes: Self.lab("t.one", "t/a"))]).lint() == [])
    }

    @Test func aMissingFolderIsAnError() {
        #expect(throws: (any Error).self) { try Library.load(root: "/nonexistent/labs") }
        guard case .failure(let diagnostic) = Library.file("/nonexistent/a.md") else {
            Issue.record("read a file that does not exist")
            return
        }
        #expect(diagnostic.rendered.hasPrefix("/nonexistent/a.md:1:1: Cannot read the file"))
    }
}
