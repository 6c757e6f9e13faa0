import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Questions with tables and plain-text answers")
    struct QuestionTextTests {
        @Test("The table is drawn, and any listed spelling is accepted")
        func play() throws {
            let shardlab = try Shardlab()
            let quiz = """

                ```quiz points=0
                ask: |
                  On which day?

                  | day | orders |
                  |---|--:|
                  | 2026-10-15 | 9 |
                text: [2026-10-15, 15 October]
                ```

                """
            try shardlab.write(Shardlab.lab + quiz, to: "labs/sample/shop.md")
            #expect(try shardlab("lint").output == "")
            #expect(try shardlab("test", "sample/shop").status == 0)
            let page = try shardlab("run", "sample/shop", "--plain", "--script", "-", input: "").output
            #expect(page.contains("On which day?\n\nday: 2026-10-15\norders: 9\n"), "\(page)")
            let answers = try shardlab(
                "run", "sample/shop", "--json", "--script", "-", input: ":answer 2001\n:answer 15 october\n")
            #expect(answers.output.matches(of: /"right":(\w+)/).map(\.1) == ["false", "true"], "\(answers.output)")
        }
    }
}
