import Testing

@testable import LabServer

@Suite("What a check found, as a page says it")
struct PageWordsTests {
    @Test("Figures are shown; what only makes sense beside the assertion is not")
    func figures() {
        #expect(PageWords.figures(in: "left 7.2 s, right 6 s (before 4.8)") == "Found 7.2 s, compared with 6 s.")
        for detail in ["left null, right null", "left 0, right 0", "it is false", "left "] {
            #expect(PageWords.figures(in: detail) == nil)
        }
    }
}
