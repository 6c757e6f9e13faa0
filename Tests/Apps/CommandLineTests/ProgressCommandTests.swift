import Foundation
import Storage
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("progress shows where learners are")
    struct ProgressCommandTests {
        @Test("The current step, its open task, the last input, and who has not started")
        func learnerProgress() throws {
            let shardlab = try Shardlab()
            _ = try shardlab(
                "run", "sample/shop", "--learner", "ann", "--script", "-", "--data-dir", "room", input: "1\n")
            _ = try DataStore(folder: shardlab.folder.appending(path: "room")).addedPerson(learner: "bob", clock: 0)

            let text = try shardlab("progress", "--plain", "--data-dir", "room").output
            #expect(text.contains("learner ann, lab sample/shop, step 1, last input just now, open task An item\n"))
            #expect(text.hasSuffix("Not started: bob\n"))

            let rows = try records(shardlab("progress", "--json", "--data-dir", "room").output)
            #expect(rows.count == 1 && rows[0]["step"] as? Int == 1 && rows[0]["lastInput"] is Int)
            #expect(rows[0]["openTasks"] as? [String] == ["An item"])
            let waiting = try records(shardlab("progress", "--not-started", "--json", "--data-dir", "room").output)
            #expect(waiting.map { $0["learner"] as? String } == ["bob"])
        }

        private func records(_ json: String) throws -> [[String: Any]] {
            try #require(try JSONSerialization.jsonObject(with: Data(json.utf8)) as? [[String: Any]])
        }
    }
}
