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
        private func age(_ shardlab: Shardlab) throws {
            let file = shardlab.folder.appending(path: "data/shardlab/progress.sqlite")
            let database = try DatabaseQueue(path: file.path)
            try database.write { db in
                try db.execute(sql: "UPDATE attempt SET behaviour = 0")
                try db.execute(sql: "UPDATE line SET json = json_set(json, '$.record.state', '0000000000000007')")
            }
            try database.close()
        }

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
