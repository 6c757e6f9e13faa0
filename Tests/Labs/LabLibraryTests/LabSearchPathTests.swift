import Foundation
import LabEngine
import LabFormat
import SystemIO
import TestSupport
import Testing

@testable import LabLibrary

@Suite final class LabSearchPathTests {
    private let root: URL

    init() throws { root = try temporaryFolder() }

    @Test func findsTheNearestLabsFolderAboveADirectory() throws {
        try root.write("outer", to: "labs/t/outer.md")
        try root.write("inner", to: "course/labs/t/inner.md")
        try root.write("not a lab", to: "course/week/labs/notes.txt")
        let library = LabSearchPath(from: root.appending(path: "course/week"))
        #expect(library.own?.ids() == ["t/inner"])
        #expect(try library.texts(of: "t/inner").lab == "inner")
        #expect(library.folder(ofLab: "t/outer") == nil)
    }

    @Test func ownLabsHideBundledLabsOfTheSameName() throws {
        try root.write("own", to: "labs/scale-out/overview.md")
        let library = LabSearchPath(from: root)
        #expect(try library.texts(of: "scale-out/overview").lab == "own")
        #expect(library.folder(ofLab: "scale-out/setup")?.isBundled == true)
        #expect(try library.course(named: "scale-out")?.labs.first?.lab.name == "scale-out/overview")
    }

    @Test(arguments: [
        ("scale-out/overveiw", "Did you mean scale-out/overview?"),
        ("setup", "Did you mean scale-out/setup or scale-up/setup?"),
        ("scale-out", "use --course scale-out"),
    ])
    func anUnknownLabGetsASuggestion(name: String, suggestion: String) throws {
        let error = try #require(throws: PlainError.self) { try LabSearchPath.bundled.texts(of: name) }
        #expect(error.message.contains(suggestion))
    }

    @Test func aMistypedCourseIsRefusedAndAnyOtherNameIsALabel() throws {
        #expect(throws: PlainError.self) { try LabSearchPath.bundled.course(played: "scale-otu") }
        #expect(try LabSearchPath.bundled.course(played: "Group A") == nil)
    }

    @Test func aLabWithErrorsNamesTheFirst() throws {
        try root.write("No front matter.", to: "labs/t/bad.md")
        let texts = try LabSearchPath(from: root).texts(of: "t/bad")
        let error = try #require(throws: PlainError.self) { try PlayableLab.edition(texts) }
        #expect(error.message.contains("t/bad.md:1:"))
    }
}
