import LabEngine
import LabShell
import Testing

@testable import LabServer

@Suite("Refusals and comparisons on a page")
struct RemedyTextTests {
    @Test("A remedy names a button, not a command")
    func remedy() {
        #expect(Refusal("Not yet.", remedy: .check).pageText == "Not yet. Press Check to see what is missing.")
        #expect(Refusal("This is the last step.", remedy: .quit).pageText == "This is the last step.")
    }

    @Test("Only different numbers are shown without their assertion")
    func comparison() {
        let (slow, fast) = (Comparison.Operand("7.2 s", isNumber: true), Comparison.Operand("6 s", isNumber: true))
        #expect(Comparison(left: slow, right: fast).pageText == "Found 7.2 s, compared with 6 s.")
        #expect(Comparison(left: slow, right: slow).pageText == nil)
        #expect(Comparison(left: .init("null", isNumber: false), right: fast).pageText == nil)
    }
}
