import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Further reading of a step")
    struct EnhancementTests {
        /// `:fill` and `:answer` belong to the step, so a page has neither numbers nor answers where one could type them.
        @Test("Blanks and questions have letters, and their answers are shown on request")
        func answersAreAtTheEnd() throws {
            let shardlab = try Shardlab()
            try shardlab.write(
                Shardlab.lab.replacing("```step\n", with: "```step\nenhancement: sample.more\n", maxReplacements: 1),
                to: "labs/sample/shop.md")
            try shardlab.write(
                """
                ---
                title: More
                ---

                ## sample.more

                ```fill where.js
                db.chunks.find({ {{shard | the owner's field}}: "north" })
                ```

                ```quiz
                ask: Which key spreads inserts?
                options:
                  - { text: A hashed one, right: true }
                  - { text: A date, why: It only grows. }
                ```

                """, to: "labs/sample/enhancements.md")
            let page = try shardlab(
                "run", "sample/shop", "--plain", "--script", "-",
                input: ":text sample.more\n:text sample.more answers\n"
            )
            .output
            let wanted = """
                where.js
                    db.chunks.find({ ____(A): "north" })
                  A  the owner's field

                  B  Which key spreads inserts?
                     1) A hashed one
                     2) A date

                Answers: :text sample.more answers
                """
            let answers = """
                Answers
                  A  shard
                  B  1 is right. 2 is wrong: It only grows.

                """
            #expect(page.contains(wanted), "\(page)")
            #expect(page.contains(answers), "\(page)")
        }
    }
}
