import Authoring
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import TestSupport
import Testing

@Suite("Copying a lab")
struct LabCopyTests {
    private static let original = """
        ---
        title: Original
        data: [{ file: data/a.csv, into: a }]
        ---

        ```shell setup file=seed.js
        ```

        ## Read {.reading}

        ![A box](box.svg) [Next](./next.md#read), [again][next], [here](old.md#read), [bundled](../scale-out/setup.md)
        and `[code](other.md)`.

        [next]: <next.md>

        """
    private static let attachments = [
        "data/a.csv": "a,b\r\n1,2\r\n", "seed.js": "db.b.insertOne({})\n",
        "box.svg": #"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>"#,
    ]

    private let folder: URL
    private let library: LabSearchPath

    init() throws {
        folder = try temporaryFolder().appending(path: "labs")
        var files = Self.attachments
        files["old.md"] = Self.original
        files["next.md"] = "---\ntitle: Next\n---\n\n## Read {.reading}\n\nText.\n"
        let contents = Dictionary(uniqueKeysWithValues: files.map { ("ops/" + $0.key, Array($0.value.utf8)) })
        library = LabSearchPath(folders: [
            LabsFolder(root: folder), LabsFolder(name: "ops", files: contents, origin: .pack("ops")), .bundled,
        ])
    }

    private func copy(_ original: String, to id: String = "mine/new") throws {
        _ = try LabCopy.create(id, in: folder.path, from: original, library: library)
    }

    private func read(_ file: String) -> String? {
        try? String(contentsOf: folder.appending(path: file), encoding: .utf8)
    }

    @Test func aCopyHasTheFilesAndLinkTargetsOfTheOriginal() throws {
        try copy("ops/old")
        let expected = Self.original.replacing("./next.md", with: "../ops/next.md")
            .replacing("<next.md", with: "<../ops/next.md").replacing("old.md", with: "new.md")
        #expect(read("mine/new.md") == expected)
        for (path, text) in Self.attachments { #expect(read("mine/" + path) == text) }
        try copy("mine/new", to: "mine/second")
        #expect(try LintPaths.diagnostics([], in: library).map(\.rendered) == [])
    }

    @Test(arguments: ["new.md", "seed.js"])
    func nothingIsWrittenIfAFileWouldBeOverwritten(_ file: String) throws {
        try folder.write("Mine.", to: "mine/" + file)
        let error = #expect(throws: AuthoringError.self) { try copy("ops/old") }
        #expect(error?.message.contains("mine/\(file) already exists") == true)
        #expect(read("mine/" + file) == "Mine.")
        #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path + "/mine") == [file])
    }

    @Test(arguments: [
        ("ops/odl", "mine/new", "Did you mean ops/old?"), ("scale-out", "mine/new", "not a course"),
        ("ops/old", "courses/new", "not a course"), ("ops/old", "../new", "not a valid lab name"),
    ])
    func wrongNamesAreRefused(_ original: String, _ id: String, _ message: String) {
        let error = #expect(throws: AuthoringError.self) { try copy(original, to: id) }
        #expect(error?.message.contains(message) == true)
        #expect(!FileManager.default.fileExists(atPath: folder.path))
    }

    @Test(arguments: sampled(["mongodb/documents"], full: LabsFolder.bundled.ids()))
    func aCopyOfABundledLabPassesLintAndTest(_ id: String) throws {
        try copy(id)
        #expect(try LintPaths.diagnostics([], in: library).map(\.rendered) == [])
        let reports = try LabTests(LabPaths.labs([], in: library), in: library, options: LabTest.Options()).run()
        #expect(reports.map(\.lab) == ["mine/new"])
        #expect(reports.flatMap(\.failures).map(\.failure) == [])
    }
}
