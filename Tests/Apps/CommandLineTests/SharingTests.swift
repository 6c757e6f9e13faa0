import Foundation
import SystemIO
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Handing labs out: pack, add, --labs, submit --all")
    struct SharingTests {
        private static let one = "db.items.insertOne({ _id: 1 })\n"

        /// The lab is in `project/labs`, where no command finds it by itself.
        private func project() throws -> Shardlab {
            let shardlab = try Shardlab()
            let project = shardlab.folder.appending(path: "project")
            try FileManager.default.createDirectory(at: project, withIntermediateDirectories: true)
            try FileManager.default.moveItem(
                at: shardlab.folder.appending(path: "labs"), to: project.appending(path: "labs"))
            return shardlab
        }

        @Test(
            "pack replaces a pack, but no other archive, not even one of labs", arguments: ["ann.txt", "labs/a/b.md"])
        func replacing(entry: String) throws {
            let shardlab = try Shardlab()
            for _ in 1...2 { #expect(try shardlab("pack", "-o", "pack.zip").status == 0) }
            let file = shardlab.folder.appending(path: "other.zip")
            let other = Data(try ZipWriter.archive { try $0.add(entry, Array(Shardlab.lab.utf8)) })
            try other.write(to: file)
            #expect(try shardlab("pack", "-o", "other.zip").error.contains("is not a pack"))
            #expect(try Data(contentsOf: file) == other)
        }

        private func play(_ shardlab: Shardlab, _ learner: String, _ input: String) throws -> String {
            let result = try shardlab("run", "sample/shop", "--learner", learner, "--script", "-", input: input)
            return result.output + result.error
        }

        @Test("Work that began before a pack was updated continues in its edition, and is collected and verified")
        func updating() throws {
            let shardlab = try project()
            #expect(try shardlab("pack", "project", "-o", "out/v1.labs").status == 0)
            #expect(try shardlab("add", "out/v1.labs").output.hasPrefix("Added the pack sample, with 1 lab.\n"))
            _ = try play(shardlab, "Ann", Self.one + ":check\n")

            try shardlab.write(Shardlab.lab.replacing("== 1", with: "== 3"), to: "project/labs/sample/shop.md")
            #expect(try shardlab("pack", "project", "-o", "v2.labs").status == 0)
            #expect(
                try shardlab("add", "v2.labs").output.hasPrefix("Updated the pack sample.\n  changed  sample/shop\n"))
            #expect(try play(shardlab, "Ann", ":status\n").contains("4 of 4 points"))
            _ = try play(shardlab, "Bo", Self.one + ":check\n")

            #expect(
                try shardlab("submit", "--all", "-o", "work").output.hasSuffix("Wrote 2 submissions for 2 learners.\n"))
            let verdicts = try shardlab("verify", "work").output.split(separator: "\n")
            try #require(verdicts.count >= 2)
            #expect(
                verdicts[0].contains("4 of 4 points") && verdicts[0].contains("an earlier version of the pack sample"))
            #expect(verdicts[1].contains("0 of 4 points") && verdicts[1].contains("sample/shop of the pack sample"))
            // With --labs, neither installed packs nor their earlier versions count.
            #expect(try shardlab("verify", "work", "--labs", "v2.labs").status == 1)

            #expect(try shardlab("remove", "sample").status == 0)
            #expect(try shardlab("show", "sample/shop").status == 2)
        }

        @Test("A pack of format 1 is installed, and one with lint errors changes nothing")
        func adding() throws {
            let shardlab = try project()
            let fixture = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Packs/format-1.labs")
                .path
            let added = try shardlab("add", fixture, "--data-dir", "class")
            #expect(added.output.contains("Start with: shardlab run --course ops --data-dir class\n"))
            #expect(try shardlab("show", "ops").status == 2)
            let listed = try shardlab("list", "--plain", "--data-dir", "class").output
            #expect(listed.hasPrefix("\nOps (course ops, pack ops)\nlab ops/first, title First, from pack ops, "))
            #expect(try shardlab("test", fixture).status == 0)

            try shardlab.write(Shardlab.lab.replacing("title:", with: "titel:"), to: "project/labs/sample/shop.md")
            #expect(try shardlab("pack", "project", "-o", "bad.labs").status == 1)
            #expect(!FileManager.default.fileExists(atPath: shardlab.folder.appending(path: "bad.labs").path))
            let broken = try ZipWriter.archive { try $0.add("labs/ops/first.md", Array("Unfinished.".utf8)) }
            try Data(broken).write(to: shardlab.folder.appending(path: "bad.zip"))
            #expect(try shardlab("add", "bad.zip", "--data-dir", "class").status == 1)
            #expect(try shardlab("list", "--plain", "--data-dir", "class").output == listed)
        }

        @Test("The server's workers and the suggested commands get --labs, and add warns of hidden labs")
        func labsOption() throws {
            let shardlab = try project()
            let run = try shardlab("run", "sample/shop", "--labs", "project", "--script", "-")
            #expect(run.output.contains("Resume with: shardlab run sample/shop --labs project\n"))
            let server = try shardlab.start(["serve", "--port", "0", "--workers", "1", "--labs", "project"])
            defer {
                server.terminate()
                _ = try? server.wait()
            }
            let greeting = try server.greeting()
            let pages = try #require(PageReader(greeting: greeting))
            #expect(try pages.get("/labs/sample/shop").text.contains("Insert one item."))

            #expect(try shardlab("new", "scale-out/setup", "--labs", "project").error.contains("hides the bundled"))
            #expect(try shardlab("pack", "--labs", "project").output.hasPrefix("Wrote project.labs "))
            #expect(
                try shardlab("add", "project.labs", "--labs", "project").error == """
                    shardlab: warning: Your own labs (project/labs) hide sample/shop and scale-out/setup of this pack.
                    shardlab: warning: This pack hides the bundled scale-out/setup.

                    """)
        }
    }
}
