import LabEngine
import LabFormat
import TestSupport
import Testing

@Suite struct ParseCacheTests {
    private func lab(_ title: String, path: String = "labs/cached/one.md") throws -> Lab {
        let text = SampleLab.shop.replacing("The Shop", with: title)
        return try #require(LogicTexts(path: path, lab: text, enhancements: []).parsedLab.lab)
    }

    @Test func anotherTextOrPathIsParsedAgain() throws {
        #expect(try [lab("One").title, lab("Two").title, lab("One").title] == ["One", "Two", "One"])
        #expect(try lab("One", path: "labs/cached/two.md").id == "cached/two")
    }

    @Test func textsThatDifferOnlyInNormalisationKeepTheirBytes() throws {
        for title in ["Caf\u{E9}", "Cafe\u{301}"] { #expect(try Array(lab(title).title.utf8) == Array(title.utf8)) }
    }
}
