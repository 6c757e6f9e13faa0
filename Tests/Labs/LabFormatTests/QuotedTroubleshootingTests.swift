import LabFormat
import Testing

@Suite("Quotation marks in troubleshooting entries")
struct QuotedTroubleshootingTests {
    @Test("Those around a whole value are dropped, and others stay")
    func quoted() throws {
        let text = """
            ---
            title: More
            ---

            ## sample.more

            A text.

            ### Troubleshooting

            - symptom: "no such cmd: x"
              cause: "A router: it has no members."
              remedy: "a" or "b"

            """
        let file = parseEnhancements(bytes: Array(text.utf8), path: "labs/sample/enhancements.md").file
        let entry = try #require(file?.enhancements.first?.troubleshooting.first)
        #expect(entry.symptom == "no such cmd: x")
        #expect(entry.cause == "A router: it has no members.")
        #expect(entry.remedy == #""a" or "b""#)
    }
}
