import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Learners see how to continue, and can review earlier material")
    struct GuidanceTests {
        /// Two steps, terms, a text with a question, and a second lab that follows in the course.
        private func withShop(_ body: (Shardlab) throws -> Void) throws {
            let shardlab = try Shardlab()
            let first = Shardlab.lab.replacing("database: shop\n", with: Self.concepts)
                .replacing("minutes: 5\nmodes", with: "minutes: 10\nmodes")
                .replacing("points: 4\n```\n", with: "points: 4\nenhancement: sample.stock\n```\n")
            try shardlab.write(first + Self.secondStep, to: "labs/sample/shop.md")
            try shardlab.write(Shardlab.lab.replacing("The Shop", with: "Sales"), to: "labs/sample/sales.md")
            try shardlab.write(Self.texts, to: "labs/sample/enhancements.md")
            try shardlab.write(Self.course, to: "labs/courses/shops.md")
            try body(shardlab)
        }

        private static let concepts = """
            database: shop
            concepts:
              - { term: Stock-out, means: "Nothing of ${item} is left." }
            variables: { item: { pick: [tea] } }

            """

        private static let secondStep = """


            ```passed
            The shelf is no longer empty.
            ```

            ## Is it full?

            ```step
            minutes: 5
            points: 2
            ```

            Insert another item.

            ```check points=2 "Two items"
            db.items.countDocuments() == 2   // There is one item.
            ```

            ```shell solution
            db.items.insertOne({ _id: 2 })
            ```

            ```shell wrong "nothing" fails="Two items"
            db.items.countDocuments()
            ```
            """

        private static let texts = """
            ---
            title: More on shops
            ---

            ## sample.stock

            ```quiz
            ask: How much stock is enough?
            options:
              - { text: As much as is sold until the next delivery., right: true }
              - { text: As much as fits., why: It costs money. }
            ```
            """

        private static let course = """
            ---
            title: Shops
            labs: [sample/shop, sample/sales]
            modes: [lab, demo]
            audience: Shopkeepers.
            story: A shop.
            resources:
              - { title: Shops, url: "https://example.org/shops", reason: It counts them. }
            questions:
              - { ask: "Why?", answer: "So." }
            ---
            """

        private static let firstSolved = ":fill 1 1\n:1\n:check\n"

        @Test("Guidance appears after a step, on resuming, and below the step")
        func continuing() throws {
            try withShop { shardlab in
                let first = try shardlab("run", "sample/shop", input: Self.firstSolved).output
                #expect(
                    first.contains("Step passed.\nThe shelf is no longer empty.\nType :next to continue.\n"), "\(first)"
                )
                let second = try shardlab("run", "sample/shop", input: ":next\n").output
                #expect(second.contains("Resumed after step 1: 4 of 6 points. Type :next to continue.\n"))
                #expect(second.contains("\n:next to continue   :help\n"), "\(second)")
                #expect(second.contains("Step 2 of 2: Is it full? (2 points, about 5 min)"))
            }
        }

        @Test("At the end the next lab and the submission are named")
        func ending() throws {
            try withShop { shardlab in
                let call = ["run", "sample/shop", "--learner", "ann", "--script", "-"]
                func run(_ input: String) throws -> String {
                    return try shardlab(call, input: input).output
                }
                let end = """
                    Submit it with: shardlab submit sample/shop --learner ann
                    Next in the course shops: shardlab run sample/sales --learner ann

                    """
                let done = try run(Self.firstSolved + ":next\ndb.items.insertOne({ _id: 2 })\n:check\n")
                #expect(done.contains("The lab is done: 6 of 6 points.\n" + end), "\(done)")
                #expect(done.ranges(of: end).count == 1)
                let again = try run(":text 1\n")
                #expect(
                    again.contains("with different values: shardlab run sample/shop --learner ann --again\n"),
                    "\(again)")
                #expect(again.contains(end))
                let page = try #require(again.split(separator: "shop> :text 1\n").last)
                #expect(page.hasPrefix("Step 1 of 2: Fill it (4 points, about 5 min)\n"), "\(page)")
                #expect(page.contains("\n  db.items.insertOne({ _id: 1 })\n") && page.contains("no longer empty."))
                #expect(!page.contains(":fill"))
            }
        }

        @Test("Terms and texts can be shown again")
        func lookingUp() throws {
            try withShop { shardlab in
                let script = """
                    :help stock outs
                    :help sh.addShard
                    :help
                    :help soup
                    :text intro
                    :text 2
                    :text sample.stock
                    :text sample.stock answers
                    """
                let shown = try shardlab("run", "sample/shop", "--script", "-", input: script).output
                let parts = shown.split(separator: "shop> :").dropFirst().map(String.init)
                try #require(parts.count == 8, "\(shown)")
                #expect(parts[0] == "help stock outs\nStock-out: Nothing of tea is left.\n1/2 0:00:00 ")
                #expect(parts[1].contains("addShard("))
                #expect(parts[2].contains("Terms that :help explains: Stock-out."))
                #expect(parts[2].contains("--mode demo plays the lab for you"))
                #expect(parts[3].contains("There is no help on soup."))
                #expect(parts[4].contains("A shop.\n") && parts[4].contains("Stock-out: "))
                #expect(parts[5].contains("You have not reached step 2 yet. This is step 1."))
                #expect(parts[6].contains("How much stock") && !parts[6].contains("right"), "\(parts[6])")
                #expect(parts[6].contains("Answers: :text sample.stock answers"))
                #expect(parts[7].contains("is right"))
                let other = try shardlab("run", "sample/sales", input: ":help stock-out\n").output
                #expect(other.contains("Stock-out: Nothing of … is left. (from sample/shop)"), "\(other)")
            }
        }

        @Test(":chart lists the metrics that are relevant to the lab")
        func charts() throws {
            try withShop { shardlab in
                let shown = try shardlab(
                    "run", "sample/shop",
                    input: "nodes.add('n1')\nwait('1m')\nnodes.add('n2')\nwait('1m')\n:chart\n:chart all\n"
                ).output
                let lists = shown.split(separator: "shop> :chart")
                try #require(lists.count == 3)
                #expect(lists[1].contains("\n  nodes_active\n") && !lists[1].contains("stress_p99"), "\(lists[1])")
                #expect(lists[1].contains(":chart all to list all "))
                #expect(lists[2].contains("\n  stress_p99\n"))
            }
        }

        @Test(
            "Every lab shows something to do within its first 30 rows",
            arguments: sampled(every: 8, of: WrongAnswerTests.labs))
        func firstScreen(lab: String) throws {
            let shardlab = try Shardlab()
            try shardlab.copyLabs("labs")
            let lines = try shardlab("run", lab, "--script", "-").output
                .split(separator: "\n", omittingEmptySubsequences: false)
            let first = try #require(
                lines.firstIndex {
                    $0.starts(
                        with: #/  \[1\] |Question|Exercise|Controls:|Type this|You will need|The dashboard has|Tasks: /#
                    )
                })
            let rows = lines[..<first].reduce(0) { $0 + max(1, ($1.count + 79) / 80) }
            #expect(rows <= 30)
        }

        @Test("A name that several labs have")
        func suggestions() throws {
            try withShop { shardlab in
                try shardlab.write(Shardlab.lab, to: "labs/other/shop.md")
                let refused = try shardlab("run", "shop").error
                #expect(refused.contains("Did you mean other/shop or sample/shop?"), "\(refused)")
            }
        }
    }
}
