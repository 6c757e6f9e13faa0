import Foundation
import LabFormat
import LabSandbox
import Testing

@testable import Authoring

@Suite("Paths and annotations in reports")
struct ReportTests {
    @Test(arguments: [
        ("/home/course/labs/a/b.md", "/home/course", "labs/a/b.md"),
        ("/home/course/labs/a/b.md", "/home/course/labs/a", "b.md"),
        ("/home/course/labs/a/b.md", "/home/course/notes/old", "../../labs/a/b.md"),
        ("/home/course/labs/a/b.md", "/home/course-2", "/home/course/labs/a/b.md"),
        ("./labs/a/b.md", "/home/course", "./labs/a/b.md"),
    ])
    func pathsAreRelativeWithinTheProject(path: String, directory: String, shown: String) {
        #expect(ReportPaths.asTyped([], in: directory).shown(path) == shown)
        #expect(ReportPaths.asTyped([path], in: directory).shown(path) == path)
    }

    @Test func annotationsNameFilesFromTheRootOfTheRepository() throws {
        let workspace = try Workspace()
        func shown(_ path: String, from directory: String, checkout: String? = nil) -> String {
            ReportPaths.inRepository(from: directory, workspace: checkout).shown(path)
        }
        #expect(shown("./shop/first.md", from: workspace.labs) == "shop/first.md")
        #expect(shown("shop/first.md", from: workspace.labs, checkout: workspace.root) == "labs/shop/first.md")
        try "".write(toFile: workspace.root + "/.git", atomically: true, encoding: .utf8)
        #expect(shown("../shop/first.md", from: workspace.labs + "/shop", checkout: "/") == "labs/shop/first.md")
        #expect(shown(workspace.lab, from: "/") == "labs/shop/first.md")
    }

    @Test func annotationsEscapeDataAndProperties() {
        let diagnostic = Diagnostic(
            path: "a,b:\u{301}%.md", line: 2, column: 3, message: "50%0A\r\n::error::x", remedy: "", rule: "value",
            severity: .warning)
        #expect(
            GitHubAnnotation(diagnostic).text
                == "::warning file=a%2Cb%3A\u{301}%25.md,line=2,col=3,title=shardlab lint (value)::"
                + "a,b:\u{301}%25.md:2:3: 50%250A\\u000d%0A::error::x. [value]")
    }

    @Test(arguments: [
        (" ::error::x", " : :error: :x"), (":::a", ": : :a"), ("a ###[error]b", "a ### [error]b"),
        ("a\r\n::\u{301}b", "a\\u000d\\n: :\u{301}b"), ("a/b: 3 tests [value]", "a/b: 3 tests [value]"),
    ])
    func otherLinesStartNoCommand(line: String, printed: String) {
        #expect(GitHubAnnotation.inert(line) == printed)
    }

    @Test func theSchemaHasTheKeysOfTheSandbox() {
        #expect(KeySet.sandbox.keys.map(\.name).sorted() == SandboxConfiguration.keys.sorted())
    }
}
