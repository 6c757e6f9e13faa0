import Foundation
import LabEngine
import LabFormat
import SystemIO
import TestSupport
import Testing

@testable import LabLibrary

@Suite final class InstalledPacksTests {
    private let root: URL
    private var store: InstalledPacks { InstalledPacks(dataFolder: root.appending(path: "data")) }

    init() throws { root = try temporaryFolder() }

    private func bytes(_ files: [String: String]) -> [String: [UInt8]] { files.mapValues { Array($0.utf8) } }

    @discardableResult
    private func install(_ name: String, _ files: [String: String]) throws -> PackChange {
        try store.install(Pack(name: name, files: bytes(files)))
    }

    private static func enhancements(_ text: String, _ ids: String...) -> String {
        "---\ntitle: More\n---\n" + ids.map { "\n## \($0)\n\n\(text)\n" }.joined()
    }

    private static func course(_ title: String) -> String { "---\ntitle: \(title)\nmodes: [lab]\nlabs: [t/a]\n---\n" }

    @Test func aPackReplacesTheOneWithItsName() throws {
        let first = ["t/a.md": "1", "t/b.md": "1", "t/c.md": "1", "t/x.csv": "1"]
        #expect(try install("ops", first).isNew)
        #expect(try install("ops", first).isUnchanged)
        let second = ["t/a.md": "1", "t/b.md": "2", "t/d.md": "2", "t/x.csv": "2"]
        let change = try install("ops", second)
        #expect(
            [change.added, change.updated, change.removed, change.otherFiles] == [
                ["t/d"], ["t/b"], ["t/c"], ["t/x.csv"],
            ])
        #expect(store.pack(named: "ops")?.files == bytes(second))
        #expect(store.replacedFolders().map { $0.ids() } == [["t/a", "t/b", "t/c"]])
        try store.remove("ops")
        #expect(store.entries().isEmpty && store.replacedFolders().isEmpty)
        #expect(throws: PlainError.self) { try self.store.remove("..") }
    }

    @Test func aPackReplacesOneWhoseLabsItHasAndKeepsItsEditions() throws {
        try install("t", ["t/a.md": "1"])
        try install("t", ["t/a.md": "2"])
        #expect(try install("t-a", ["t/a.md": "3"]).absorbedPacks == ["t"])
        #expect(store.entries().map(\.name) == ["t-a"])
        #expect(store.replacedFolders().map { $0.file("t/a.md")?.bytes } == [Array("2".utf8), Array("1".utf8)])
    }

    @Test(arguments: [
        ("t/a.md", "t/a"), ("courses/c.md", "courses/c"), ("u/enhancements.md", "t.more"),
    ])
    func anIDOfAnotherPackIsRefused(file: String, id: String) throws {
        let more = Self.enhancements("Text.", "t.more")
        try install("ops", ["t/a.md": "", "courses/c.md": "", "t/enhancements.md": more])
        let error = try #require(throws: PlainError.self) { try self.install("other", ["u/z.md": "", file: more]) }
        #expect(error.message.contains("the installed pack ops also has \(id)."))
        #expect(store.entries().map(\.name) == ["ops"])
    }

    @Test func aFailedInstallationKeepsTheOldPack() throws {
        try install("ops", ["t/a.md": "old"])
        try Data().write(to: URL(filePath: store.replacedPath))
        #expect(throws: PlainError.self) { try self.install("ops", ["t/a.md": "new"]) }
        #expect(store.pack(named: "ops")?.files == bytes(["t/a.md": "old"]))
        #expect(
            try FileManager.default.contentsOfDirectory(atPath: store.path).sorted() == [".lock", ".replaced", "ops"])
    }

    @Test func aDamagedPackIsSkippedAndCanBeAddedAgain() throws {
        try install("ops", ["scale-out/overview.md": ""])
        try Data("{".utf8).write(to: URL(filePath: store.path + "/ops/shardlab-pack.json"))
        #expect(LabSearchPath(own: nil, packStores: [store]).folder(ofLab: "scale-out/overview")?.origin == .bundled)
        #expect(store.entries().first?.problem != nil)
        try install("ops", ["scale-out/overview.md": ""])
        #expect(store.folders().count == 1)
    }

    @Test func theFirstFolderWinsForLabsCoursesAndEnhancements() throws {
        let named = ["t.one", "t.two", "scale-out.concepts"]
        let steps = named.map { "\n## \($0)\n\n```step\nminutes: 1\nenhancement: \($0)\n```\n" }.joined()
        try install(
            "ops",
            [
                "t/a.md": "---\ntitle: A\n---\n" + steps, "t/b.md": "", "scale-out/setup.md": "",
                "t/enhancements.md": Self.enhancements("Packed.", "t.one", "t.two"),
                "courses/c.md": Self.course("Packed"), "courses/scale-out.md": Self.course("Packed"),
            ])
        let own = [
            "t/b.md": "", "u/enhancements.md": Self.enhancements("Own.", "t.one"), "courses/c.md": Self.course("Own"),
        ]
        let library = LabSearchPath(own: LabsFolder(name: "own", files: bytes(own)), packStores: [store])
        let origins = ["t/b", "scale-out/setup", "scale-out/overview"].map { library.folder(ofLab: $0)?.origin }
        #expect(origins == [.own, .pack("ops"), .bundled])
        let courses = library.folders.flatMap(library.courses).filter { ["c", "scale-out"].contains($0.id) }
        #expect(courses.map(\.title) == ["Own", "Packed"])
        let found = try #require(library.texts(of: "t/a").edition).enhancements.filter { named.contains($0.id) }
        let paths = [
            "own/u/enhancements.md", store.path + "/ops/labs/t/enhancements.md", "labs/scale-out/enhancements.md",
        ]
        #expect(found.map(\.path) == paths)
    }
}
