import Authoring
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import Testing

@Suite("Finding, linting and creating labs")
struct LabPathsTests {
    private let workspace: Workspace

    init() throws { workspace = try Workspace() }

    @Test("Ids, files and folders resolve to each lab once")
    func resolving() throws {
        let other = try workspace.save("web/second.md")
        func paths(_ names: String...) throws -> [String] {
            try LabPaths.labs(names, in: workspace.library).map { try $0.texts.get().path }
        }
        #expect(try paths() == [workspace.lab, other])
        #expect(try paths(workspace.root) == [workspace.lab, other])
        #expect(try paths(workspace.labs + "/web", "shop/first", other) == [other, workspace.lab])
    }

    @Test("Misplaced Markdown files are listed, except READMEs")
    func skipped() throws {
        let misplaced = try ["loose.md", "shop/de/deep.md", "shop/upper.MD"].map { try workspace.save($0) }
        try workspace.save("README.md")
        #expect(LabPaths.skippedFiles([], in: workspace.library) == misplaced)
        #expect(
            LabPaths.skippedFiles([workspace.labs + "/shop"], in: workspace.library) == Array(misplaced.dropFirst()))
        #expect(LabPaths.skippedFiles([workspace.lab], in: workspace.library) == [])
    }

    @Test("Missing paths, empty folders and bundled labs have their own errors")
    func errors() throws {
        let empty = workspace.root + "/empty"
        #expect(throws: AuthoringError.noSuchPath(empty)) { try LintPaths.diagnostics([empty], in: workspace.library) }
        try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: true)
        #expect(throws: AuthoringError.noLabs(folder: empty)) { try LabPaths.labs([empty], in: workspace.library) }
        #expect(throws: AuthoringError.cannotWatchBundledLabs) { try LabPaths.watchedFiles([], in: .bundled) }
    }

    @Test("A lab is watched together with its topic's enhancements")
    func watched() throws {
        let files = try LabPaths.watchedFiles(["shop/first"], in: workspace.library)
        #expect(files == [workspace.lab, workspace.labs + "/shop/enhancements.md"])
    }

    @Test("Lint reports only the selected files, including sandboxes that cannot start")
    func lint() throws {
        let broken = try workspace.save("web/second.md", replacing: "shards: 2", with: "shards: many")
        #expect(try LintPaths.diagnostics([workspace.lab], in: workspace.library) == [])
        let found = try LintPaths.diagnostics([broken, workspace.labs], in: workspace.library)
        #expect(found.map { "\($0.path):\($0.line) \($0.rule)" } == ["\(broken):6 value"])
    }

    @Test(
        "An invalid lab name is refused",
        arguments: ["web", "Web/x", "courses/X", "../x", "web/enhancements", "a/b/c", "a/-b", "a/é", ""])
    func invalidName(_ name: String) {
        #expect(throws: AuthoringError.invalidLabName(name)) { try LabTemplate.create(name, in: workspace.labs) }
    }

    @Test("An existing lab is not overwritten")
    func existing() throws {
        try workspace.save(replacing: "First", with: "Mine")
        #expect(throws: AuthoringError.fileExists(workspace.lab)) {
            try LabTemplate.create("shop/first", in: workspace.labs)
        }
        #expect(try String(contentsOfFile: workspace.lab, encoding: .utf8).contains("title: \"Mine\""))
    }
}
