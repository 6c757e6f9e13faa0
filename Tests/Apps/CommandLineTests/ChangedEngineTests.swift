import Foundation
import GRDB
import TestSupport
import Testing

extension CommandLineTests {
    /// Attempts that began under another behaviour of the engine.
    @Suite("Attempts continue after the engine has changed")
    struct ChangedEngineTests {
        private let item = "db.items.insertOne({ _id: 1 })\n"

        /// Makes an attempt look as an engine with behaviour 0 would have left it.
        private func age(_ shardlab: Shardlab, inputs: [(old: String, new: String)] = []) throws {
            let file = shardlab.folder.appending(path: "data/shardlab/progress.sqlite")
            let database = try DatabaseQueue(path: file.path)
            try database.write { db in
                try db.execute(sql: "UPDATE attempt SET behaviour = 0")
                try db.execute(sql: "UPDATE line SET json = json_set(json, '$.record.state', '0000000000000007')")
                for input in inputs {
                    try db.execute(
                        sql: "UPDATE line SET json = replace(json, ?, ?)", arguments: [input.old, input.new])
                }
            }
            try database.close()
        }

        /// An insert that earned the step when it was recorded, and fails under the present rules.
        private let unearned = [(old: "_id: 1", new: "_id: 1, nope: nope")]

        @Test("Work that earns the same under the present rules continues and is handed in without a question")
        func replayed() throws {
            let shardlab = try Shardlab()
            #expect(
                try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: ":hint\n" + item).status
                    == 0)
            try age(shardlab)
            #expect(
                try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "early.jsonl").output
                    == """
                    early.jsonl: sample/shop, 0 of 4 points, 0 of 1 steps passed.
                    Step 1 is done but not checked, so it does not count. Type :check in the lab, then submit again: shardlab run sample/shop --learner ann

                    """)
            #expect(try shardlab("verify", "early.jsonl").status == 0)
            let run = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: ":check\n")
            #expect(run.status == 0, "\(run.error)")
            #expect(!run.output.contains("behaviour"))
            #expect(run.output.contains("The lab is done: 3 of 4 points."))
            #expect(try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "me.jsonl").status == 0)
            #expect(try shardlab.read("me.jsonl").contains("\"do\":\"replay\""))
            #expect(
                Shardlab.untimed(try shardlab("verify", "me.jsonl").output)
                    == "me.jsonl: ann, sample/shop (lab): 3 of 4 points, 1 of 1 steps passed. Graded by labs/sample/shop.md. Help taken: 1 hint.\n"
            )
        }

        @Test("If a step would be lost, a run without a terminal says what to do and changes nothing")
        func offered() throws {
            let shardlab = try Shardlab()
            #expect(
                try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: item + ":check\n").status
                    == 0)
            try age(shardlab, inputs: unearned)
            for _ in 1...2 {
                let refused = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: ":check\n")
                #expect(refused.status == 2)
                #expect(refused.output == "")
                #expect(
                    refused.error.hasPrefix(
                        "shardlab: Your work on sample/shop was recorded by an older shardlab (behaviour 0), and some rules are different in "
                    ))
                #expect(refused.error.hasSuffix("Nothing has changed yet. Add --replay to continue.\n"))
            }
        }

        @Test("A step that would not pass any more stays passed with its points; verify names the engine for it")
        func unreplayed() throws {
            let shardlab = try Shardlab()
            #expect(
                try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: item + ":check\n").status
                    == 0)
            try age(shardlab, inputs: unearned)
            let run = try shardlab(
                "run", "sample/shop", "--learner", "ann", "--replay", "--script", "-", input: ":status\n")
            #expect(run.output.contains("Done: 4 of 4 points."))
            #expect(run.output.contains("Step 1 would no longer pass, but still counts as passed."))
            #expect(
                try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "me.jsonl").output
                    == """
                    me.jsonl: sample/shop, 4 of 4 points, 1 of 1 steps passed.
                    Some sandbox rules have changed: step 1 passed with 4 points, and now does not pass. verify accepts it only with an older shardlab (behaviour 0). Run "shardlab version" to see which one you have.

                    """)
            let verify = try shardlab("verify", "me.jsonl")
            #expect(verify.status == 1)
            #expect(verify.output.contains("Verify it with an older shardlab (behaviour 0)."))
        }

        @Test(
            "At a terminal the learner is asked: no leaves the attempt as it is, yes continues it", .requires("script"),
            arguments: ["n", "y"])
        func asked(answer: String) throws {
            let shardlab = try Shardlab()
            #expect(
                try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: item + ":check\n").status
                    == 0)
            try age(shardlab, inputs: unearned)
            let running = try shardlab.startShell(
                "TERM=dumb exec script -qec \"$0 run sample/shop --learner ann --plain\" /dev/null")
            running.type("what\n\(answer)\n" + (answer == "y" ? ":quit\n" : ""))
            let output = try running.wait().output
            #expect(output.components(separatedBy: "Replay it and continue? [y/n]").count == 3)
            #expect(output.contains("You keep your 1 passed step and its points."))
            #expect(output.contains("Done: 4 of 4 points.") == (answer == "y"))
            #expect(output.contains("Nothing was changed. Run the same command to be asked again.") == (answer == "n"))
            let next = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: ":quit\n")
            #expect(next.status == (answer == "y" ? 0 : 2))
        }

        @Test("A recording that this engine does not reproduce is reported as a bug, with exit code 70")
        func internalError() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: item).status == 0)
            let file = shardlab.folder.appending(path: "data/shardlab/progress.sqlite")
            let database = try DatabaseQueue(path: file.path)
            try database.write {
                try $0.execute(sql: "UPDATE line SET json = json_set(json, '$.record.state', '0000000000000007')")
            }
            try database.close()
            for call in [
                ["run", "sample/shop", "--learner", "ann", "--script", "-"],
                ["submit", "sample/shop", "--learner", "ann", "-o", "me.jsonl"],
            ] {
                let result = try shardlab(call)
                #expect(result.status == 70)
                #expect(result.output == "")
                #expect(
                    result.error.hasPrefix(
                        "shardlab: Cannot replay your saved work: line 1, state: recorded 0000000000000007, replayed "
                    ))
                #expect(result.error.contains("Unless the stored work was edited, this is a bug in shardlab"))
            }
        }
    }
}
