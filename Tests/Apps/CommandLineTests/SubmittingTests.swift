import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Run, submit and verify, each in its own process")
    struct SubmittingTests {
        private let solved = "db.items.insertOne({ _id: 1 })\n:check\n"

        @Test("What one process recorded another replays; verify's JSON is the same from call to call")
        func submitted() throws {
            let shardlab = try Shardlab()
            let run = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", input: ":hint\n" + solved)
            #expect(run.status == 0)
            let submit = try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "ann.jsonl")
            #expect(submit.output == "ann.jsonl: sample/shop, 3 of 4 points, 1 of 1 steps passed.\n")
            let first = try shardlab("verify", "ann.jsonl", "--json")
            let second = try shardlab("verify", "ann.jsonl", "--json")
            #expect(first.status == 0)
            #expect(first.output == second.output)
            #expect(
                Shardlab.untimed(try shardlab("verify", "ann.jsonl").output)
                    == "ann.jsonl: ann, sample/shop (lab): 3 of 4 points, 1 of 1 steps passed. Graded by labs/sample/shop.md. Help taken: 1 hint.\n"
            )
            let text = try shardlab.read("ann.jsonl")
            try shardlab.write(
                text.replacingOccurrences(of: "\"learner\":\"ann\"", with: "\"learner\":\"bob\""), to: "bob.jsonl")
            try shardlab.write(String(text.dropLast(40)), to: "cut.jsonl")
            let refused = try shardlab("verify", "bob.jsonl", "cut.jsonl")
            #expect(refused.status == 1)
            #expect(
                refused.output == """
                    bob.jsonl: refused. It was altered: its digest does not match. Hand in the file as shardlab submit wrote it.
                    cut.jsonl: refused. It is truncated: its last line is missing. Hand in the whole file.

                    """)
        }

        @Test("A run continues where it stopped, and a script with a failed check exits with 1")
        func resumed() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("run", "sample/shop", "--script", "-", input: ":check\n").status == 1)
            let second = try shardlab("run", "sample/shop", "--script", "-", input: solved)
            #expect(second.status == 0)
            #expect(second.output.contains("Resumed"))
            let progress = try shardlab("progress", "--plain")
            #expect(
                progress.output
                    == "learner me, lab sample/shop, mode lab, steps passed 1 of 1, points 4 of 4, inputs 3\n")
            #expect(try shardlab("learners", "list").output == "me  1 attempt\n")
            #expect(try shardlab("learners", "export", "me").output.contains("\"do\" : \"check\""))
            #expect(try shardlab("learners", "delete", "me").output == "Deleted me and all of their work.\n")
            #expect(try shardlab("learners", "list").output == "")
        }

        @Test("The printed resume command works in a shell, with any learner name and folder name")
        func comeBack() throws {
            let shardlab = try Shardlab()
            let names = ["--learner", "Ada O'Neil", "--data-dir", "my $data"]
            let first = try shardlab(
                ["run", "sample/shop", "--script", "-"] + names, input: "db.items.insertOne({ _id: 1 })\n")
            let call = try #require(first.output.split(separator: "Resume with: ").last)
            let result = try TestProcess.run(
                ["sh", "-c", call.trimmingCharacters(in: .newlines) + " --script -"], in: shardlab.folder,
                environment: ["PATH": Shardlab.binary.deletingLastPathComponent().path])
            #expect(result.output.contains("Resumed in step 1: 0 of 4 points."), "\(call)\(result.error)")
        }

        @Test("A second run on the same attempt is refused")
        func taken() throws {
            let shardlab = try Shardlab()
            let first = try shardlab.start(["run", "sample/shop", "--script", "-"])
            try eventually("the attempt's lock file") { shardlab.hasOpenAttempt }
            let second = try shardlab("run", "sample/shop", "--script", "-", input: solved)
            #expect(second.status == 2)
            #expect(second.error.hasPrefix("shardlab: sample/shop is already open in another run (process "))
            #expect(try first.finish().status == 0)
            #expect(try shardlab("run", "sample/shop", "--script", "-", input: solved).status == 0)
        }

        @Test("A learner cannot be deleted during a run, and is deleted completely afterwards")
        func forgotten() throws {
            let shardlab = try Shardlab()
            let open = try shardlab.start(["run", "sample/shop", "--learner", "ann", "--script", "-"])
            try eventually("the attempt's lock file") { shardlab.hasOpenAttempt }
            let refused = try shardlab("learners", "delete", "ann")
            #expect(refused.status == 2)
            #expect(refused.error.hasPrefix("shardlab: ann has sample/shop open in another run (process "))
            #expect(refused.error.hasSuffix("nothing was deleted. End that run with :quit, then try again.\n"))
            open.type(solved)
            #expect(try open.finish().status == 0)
            #expect(try shardlab("progress", "--plain").output.contains("learner ann"))
            #expect(try shardlab("learners", "delete", "ann").status == 0)
            #expect(!shardlab.hasOpenAttempt)
            let bob = try shardlab("run", "sample/shop", "--learner", "bob", "--script", "-", input: solved)
            #expect(bob.status == 0)
            #expect(bob.output.contains("The lab is done: 4 of 4 points."))
        }

        @Test("A damaged progress file is named and left as it is")
        func damaged() throws {
            let shardlab = try Shardlab()
            try shardlab.write(String(repeating: "noise\n", count: 1000), to: "d/progress.sqlite")
            let run = try shardlab("run", "sample/shop", "--script", "-", "--data-dir", "d", input: solved)
            #expect(run.status == 2)
            #expect(run.error.contains("is damaged or is not a progress file"))
            #expect(try shardlab.read("d/progress.sqlite").hasPrefix("noise\nnoise\n"))
        }
    }
}

extension Shardlab {
    /// Whether the data folder has the lock file of an attempt, signed by the run that took it.
    fileprivate var hasOpenAttempt: Bool {
        let data = "data/shardlab"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder.appending(path: data).path)) ?? []
        return names.contains { $0.hasSuffix(".lock") && (try? read("\(data)/\($0)"))?.isEmpty == false }
    }
}
