import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Learner names and repeated attempts")
    struct LearnerTests {
        private static let solved = "db.items.insertOne({ _id: 1 })\n:check\n"

        @Test("The terminal asks for a name once, and the submission contains it")
        func asked() throws {
            let shardlab = try Shardlab()
            let first = try Terminal(shardlab, "run", "sample/shop")
            try first.wait(for: "What is your name?")
            first.type("  Ada   Lovelace \r")
            try first.wait(for: "shop> ")
            first.type("db.items.insertOne({ _id: 1 })\r:check\r:quit\r")
            try first.wait(for: "Submit it with: shardlab submit sample/shop --learner 'Ada Lovelace'")
            #expect(try first.status() == 0)
            let second = try Terminal(shardlab, "run", "sample/shop")
            try second.wait(for: "Done: 4 of 4 points.")
            second.type(":quit\r")
            #expect(try second.status() == 0)
            #expect(!second.text.contains("What is your name?"))
            #expect(
                try shardlab("submit", "sample/shop").output
                    == "ada-lovelace-sample-shop.submission: sample/shop, 4 of 4 points, 1 of 1 steps passed.\n")
            #expect(try shardlab("verify", "ada-lovelace-sample-shop.submission").output.contains(": Ada Lovelace, "))
            #expect(try shardlab("progress", "--learner", "ada lovelace", "--plain").output.contains("points 4 of 4"))
        }

        @Test("Work without a name is handed in under one, and marked")
        func unnamed() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("run", "sample/shop", "--script", "-", input: Self.solved).status == 0)
            let unnamed = try shardlab("submit", "sample/shop", "-o", "bo.submission")
            #expect(unnamed.status == 0)
            #expect(unnamed.error.hasPrefix("shardlab: warning: This submission has no name"))
            #expect(try shardlab("verify", "bo.submission").status == 0)
            let submit = try shardlab("submit", "sample/shop", "--learner", "Bo", "-o", "bo.submission")
            #expect(submit.output.hasSuffix("This work was recorded without a name, which is noted in the file.\n"))
            #expect(try shardlab("verify", "bo.submission").output.hasPrefix("bo.submission: Bo (recorded as me), "))
        }

        @Test("A restarted lab has different values, and the best attempt is submitted")
        func again() throws {
            let shardlab = try Shardlab()
            let call = ["run", "sample/shop", "--learner", "ann", "--script", "-"]
            func run(_ more: [String], _ input: String) throws -> String {
                return try shardlab(call + more, input: input).output
            }
            #expect(try run([], ":hint\n" + Self.solved).contains("The lab is done: 3 of 4 points."))
            #expect(try run(["--again"], "").contains("1 step, 4 points, about 5 min."))
            #expect(try run([], Self.solved).contains("The lab is done: 4 of 4 points."))
            let records = try shardlab("progress", "--json").output
            #expect(records.contains("\"attempt\" : 2"))
            #expect(records.ranges(of: "\"learner\" : \"ann\"").count == 2)
            #expect(
                try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "a").output.contains("4 of 4 points"))
            #expect(try shardlab("verify", "a").output.contains("sample/shop (lab, attempt 2): 4 of 4 points"))
        }

        @Test("Work under a group's label is submitted without it, and only a submission is replaced")
        func misplaced() throws {
            let shardlab = try Shardlab()
            _ = try shardlab(
                "run", "sample/shop", "--learner", "dee", "--course", "autumn", "--script", "-", input: Self.solved)
            #expect(try shardlab("submit", "sample/shop", "--learner", "dee").status == 0)
            try shardlab.write("my thesis", to: "thesis.txt")
            let call = ["submit", "sample/shop", "--learner", "dee", "--course", "autumn", "-o", "thesis.txt"]
            for (more, status) in [([String](), Int32(2)), (["--force"], 0), ([], 0)] {
                #expect(try shardlab(call + more).status == status)
                #expect(try shardlab.read("thesis.txt").hasPrefix("my thesis") == (status == 2))
            }
        }
    }
}
