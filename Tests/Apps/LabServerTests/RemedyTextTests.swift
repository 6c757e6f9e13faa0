import LabEngine
import Testing

@testable import LabServer

@Suite("Refusals on a page")
struct RemedyTextTests {
    @Test("A remedy names a button, not a command")
    func remedy() {
        #expect(Refusal("Not yet.", remedy: .check).pageText == "Not yet. Press Check to see what is missing.")
        #expect(Refusal("This is the last step.", remedy: .quit).pageText == "This is the last step.")
    }
}
