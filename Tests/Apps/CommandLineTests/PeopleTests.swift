import Classroom
import Foundation
import Storage
import StoreTestSupport
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Renaming and merging learners, and their links")
    final class PeopleTests {
        private let shardlab: Shardlab

        init() throws { shardlab = try Shardlab() }

        @discardableResult
        private func play(_ name: String, _ input: String = "db.items.insertOne({ _id: 1 })\n:check\n") throws -> String
        {
            try shardlab("run", "sample/shop", "--learner", name, "--script", "-", input: input).output
        }

        private func submission(of name: String) throws -> String {
            let submit = try shardlab("submit", "sample/shop", "--learner", name, "-o", "work", "--force")
            try #require(submit.status == 0, "\(submit.error)")
            return try shardlab.read("work")
        }

        /// Turns the folder into a server's data folder, with all existing learners in its class.
        private func startClass() throws {
            try #require(try shardlab("learners", "link", "--instructor").status == 0)
        }

        @Test("Commands show the new name, and accept the old one unless they cannot be undone")
        func renamed() throws {
            try play("Luo")
            #expect(try shardlab("learners", "rename", "luo", "Lou Reed").output == "Renamed Luo to Lou Reed.\n")
            #expect(try shardlab("learners", "list").output == "Lou Reed  1 attempt\n")
            #expect(try shardlab("learners", "list", "--json").output.contains(#""id" : "Luo""#))
            for name in ["Luo", "Lou Reed"] {
                #expect(try play(name, "").contains("Done: 4 of 4 points."))
                #expect(
                    try shardlab("progress", "--learner", name, "--json").output.contains(#""learner" : "Lou Reed""#))
            }
            #expect(
                try shardlab("submit", "sample/shop", "--learner", "Luo").output == """
                    lou-reed-sample-shop.submission: sample/shop, 4 of 4 points, 1 of 1 steps passed.
                    This work was recorded as Luo, so verify shows that name.

                    """)
            #expect(try shardlab("verify", "lou-reed-sample-shop.submission").status == 0)
            #expect(try shardlab("report", "sample/shop", "--learner", "Luo", "--json").output.contains("Lou Reed"))
            try play("Bo")
            for command in [["delete", "Luo"], ["merge", "Luo", "Bo"], ["merge", "Bo", "Luo"]] {
                #expect(try shardlab(["learners"] + command).error.contains("is a former name of Lou Reed"))
            }
            #expect(
                try shardlab("learners", "delete", "lou reed").output == "Deleted Lou Reed and all of their work.\n")
        }

        @Test("After a merge the better attempt is submitted, and both can be continued")
        func merged() throws {
            try play("Laptop Lou 2")
            try play("Lou", ":hint\n")
            #expect(try shardlab("learners", "rename", "Laptop Lou 2", "lou").error.contains("already taken"))
            #expect(
                try shardlab("learners", "merge", "Laptop Lou 2", "Lou").output
                    == "Merged Laptop Lou 2 into Lou, who now has 2 attempts.\n")
            _ = try submission(of: "Lou")
            #expect(try shardlab("verify", "work").output.contains("4 of 4 points"))
            for (name, standing) in [("Laptop Lou 2", "Done: 4 of 4"), ("Lou", "Resumed in step 1")] {
                let run = try shardlab(
                    "run", "sample/shop", "--learner", name, "--attempt", "1", "--script", "-", input: "db\n")
                #expect(run.output.contains(standing), "\(run.output)\(run.error)")
            }
            #expect(try shardlab("learners", "list").output == "Lou  2 attempts\n")
        }

        @Test("In a server's folder a new attempt has a salt, and its submission cannot be relabelled")
        func salted() throws {
            try play("Lou", "")
            #expect(try !submission(of: "Lou").contains("salt"))
            try startClass()
            let classes = ClassStore(try DataStore(folder: shardlab.folder.appending(path: "data/shardlab")))
            try classes.setAssignments(["sample/shop": nil], of: classes.classes()[0].id)
            _ = try shardlab("run", "sample/shop", "--learner", "Lou", "--again", "--script", "-")
            try play("Lou")
            _ = try shardlab("learners", "rename", "Lou", "Lou Reed")
            let text = try submission(of: "Lou Reed")
            let salt = try #require(text.firstMatch(of: /"salt":"\w+",/)).output
            let edits: [(old: Substring, new: String)] = [
                (salt, String(salt)), (salt, #""salt":"00","#), (salt, ""), (#""learner":"Lou""#, #""learner":"Bo""#),
                (#""version":1"#, #""version":1,"name":"Bo""#),
            ]
            for edit in edits {
                let rows = text.replacing(edit.old, with: edit.new).split(separator: "\n").map(String.init)
                try shardlab.write(Shardlab.sealed(rows), to: "edited")
                let verify = try shardlab("verify", "edited")
                #expect(verify.output.contains("refused") == (edit.old != edit.new), "\(verify.output)")
            }
        }

        @Test("A file that an instructor writes for a learner lacks the lab's source")
        func source() throws {
            let text = "Insert one item."
            try play("Lou")
            #expect(try submission(of: "Lou").contains(text))
            _ = try shardlab("submit", "--all", "-o", "all/")
            #expect(try !shardlab.read("all/lou-sample-shop.submission").contains(text))
            #expect(try shardlab("verify", "all").status == 0)
            try startClass()
            #expect(try !submission(of: "Lou").contains(text))
        }

        @Test("The instructor does not count as a learner, so unnamed work still belongs to the only learner")
        func unnamed() throws {
            try play("me")
            try startClass()
            #expect(try shardlab("learners", "list").output == "me  1 attempt\n")
            #expect(try submission(of: "Bo").contains(#""name":"Bo""#))
            _ = try shardlab("learners", "rename", "me", "Lou")
            #expect(try submission(of: "Lou").contains(#""name":"Lou""#))
            #expect(try shardlab("submit", "sample/shop", "--learner", "Bo").error.contains("Bo has no work"))
        }

        @Test("Links have the server's address, and work until they are replaced")
        func links() throws {
            #expect(try shardlab("learners", "link", "--instructor").error.contains("has no progress file"))
            try play("Lou")
            let server = try shardlab.start(["serve", "--port", "0", "--host", "127.0.0.1"])
            defer {
                server.terminate()
                _ = try? server.wait()
            }
            let greeting = try server.greeting()
            let pages = try #require(PageReader(greeting: greeting))
            let path = { (link: Shardlab.Result) in
                String(link.output.trimmingPrefix("http://127.0.0.1:\(pages.port)").dropLast())
            }
            let links = try [shardlab("learners", "link", "Lou"), shardlab("learners", "link", "lou")].map(path)
            #expect(try links.map { try pages.get($0).status } == [200, 200])
            let new = try [
                shardlab("learners", "link", "Lou", "--replace"), shardlab("learners", "link", "--instructor"),
            ]
            #expect(try (links + new.map(path)).map { try pages.get($0).status } == [404, 404, 200, 303])
            let elsewhere = try shardlab("learners", "link", "Lou", "--public-url", "https://labs.example.org/")
            #expect(elsewhere.output.hasPrefix("https://labs.example.org/me/"))
        }
    }
}
