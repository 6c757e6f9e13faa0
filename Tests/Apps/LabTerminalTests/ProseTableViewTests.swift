import LabFormat
import LabViews
import Testing

@testable import LabTerminal

@Suite("Tables in prose")
struct ProseTableViewTests {
    private static let markdown = """
        | state | meaning | left |
        |---|:-:|--:|
        | `ongoing` | ${shard} is **draining** now | 3 |
        | 完了 | done \\| gone | 120 |
        """

    private func text(_ surface: Surface) -> String {
        ProseView(surface: surface, values: Substitution(["shard": "a|b"])).lines(Self.markdown).joined(separator: "\n")
    }

    @Test("Columns are aligned, also with wide characters and variables")
    func wide() {
        #expect(
            text(Surface(width: 80)) == """
                state     │       meaning       │ left
                ──────────┼─────────────────────┼─────
                `ongoing` │ a|b is draining now │    3
                完了      │     done | gone     │  120
                """)
    }

    @Test("Cells wrap to fit the width")
    func wrapped() {
        #expect(
            text(Surface(width: 31, glyphs: .ascii)) == """
                state     |   meaning    | left
                ----------+--------------+-----
                `ongoing` |    a|b is    |    3
                          | draining now |
                ----------+--------------+-----
                完了      | done | gone  |  120
                """)
    }

    @Test("Rows are listed for screen readers, and where words would not fit")
    func records() {
        #expect(text(.plain).hasPrefix("state: `ongoing`\nmeaning: a|b is draining now\nleft: 3\n\nstate: 完了\n"))
        #expect(text(Surface(width: 20)).hasPrefix("state: `ongoing`\nmeaning: a|b is\n  draining now\nleft: 3\n\n"))
    }

    @Test("No line is wider than the terminal, with or without colour", arguments: [true, false])
    func fits(hasColour: Bool) {
        for width in 20...45 {
            let lines = text(Surface(width: width, hasColour: hasColour)).split(separator: "\n")
            #expect(lines.allSatisfy { TextWidth.of($0) <= width }, "\(width)")
        }
    }
}
