import Foundation
import SystemIO
import TestSupport
import Testing

@testable import StaticPages

@Suite("The folder of an export")
final class HandoutFolderTests {
    private let root: String

    init() throws { root = try temporaryFolder().path }

    private func export(_ names: [String], text: String = "", to folder: String = "site") throws {
        let pages = names.map { Handout.Page(name: $0, html: PageFrame.mark(ofPage: $0) + text) }
        try HandoutFolder("\(root)/\(folder)", showsAnswers: false).write(pages)
    }

    private func put(_ text: String, _ name: String) throws {
        try URL(filePath: root).write(text, to: "site/\(name)")
    }

    private func files() throws -> [String] { try FileManager.default.subpathsOfDirectory(atPath: root).sorted() }

    private func text(_ name: String) throws -> String {
        try String(contentsOfFile: "\(root)/site/\(name)", encoding: .utf8)
    }

    @Test("Outdated pages are removed, and other files stay")
    func replaced() throws {
        try put("", ".nojekyll")
        try export(["index.html", "old.html"])
        try put("mine", "notes.html")
        try put(try text("old.html"), "copy.html")
        try export(["index.html", "new.html"], text: "second")
        let names = [".nojekyll", "copy.html", "index.html", "new.html", "notes.html"]
        #expect(try files() == ["site"] + names.map { "site/\($0)" })
        #expect(try text("index.html").hasSuffix("second"))
    }

    @Test("Somebody else's folder or page is refused")
    func refused() throws {
        try put("mine", "notes.html")
        #expect(throws: PlainError.self) { try self.export(["index.html"]) }
        #expect(throws: PlainError.self) { try self.export(["index.html"], to: "site/notes.html") }
        try put(PageFrame.mark(ofPage: "index.html"), "index.html")
        #expect(throws: PlainError.self) { try self.export(["index.html", "notes.html"], text: "second") }
        #expect(try files() == ["site", "site/index.html", "site/notes.html"])
        #expect(try text("notes.html") == "mine" && !text("index.html").contains("second"))
    }

    @Test("A page that cannot be written leaves everything as it was")
    func failed() throws {
        try export(["index.html", "old.html"], text: "first")
        let names = ["index.html", String(repeating: "x", count: 300)]
        for folder in ["site", "new/site"] {
            #expect(throws: PlainError.self) { try self.export(names, text: "second", to: folder) }
        }
        #expect(try files() == ["site", "site/index.html", "site/old.html"])
        #expect(try text("index.html").hasSuffix("first"))
    }
}
