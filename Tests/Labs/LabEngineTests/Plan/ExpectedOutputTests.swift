import Testing

@testable import LabEngine

@Suite("Comparing a block's output with the expected output")
struct ExpectedOutputTests {
    @Test(
        "Three dots match anything, and trailing spaces are ignored",
        arguments: [
            ("a\nb", "a\nb", true), ("a  \nb\n\n", "a\nb", true), ("a\nb", "a", false), ("a\nx\nb", "a\n...\nb", true),
            ("{ ok: 1, n: 7 }", "{ ok: 1, ... }", true), ("{ ok: 0 }", "{ ok: 1, ... }", false),
            ("anything", "...", true),
            ("", "...", true), ("ab", "a...b...c", false), ("aXbYc", "a...b...c", true), ("ab", "ab...b", false),
            ("a", "", false), ("", "", true),
        ])
    func table(printed: String, expected: String, matches: Bool) {
        #expect(ExpectedOutput(text: expected, line: 1).matches(printed) == matches)
    }
}
