import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Commands write into the named output file instead of replacing it")
    struct OutputFileTests {
        private func played() throws -> Shardlab {
            let shardlab = try Shardlab()
            _ = try shardlab(
                "run", "sample/shop", "--learner", "ann", "--script", "-",
                input: "db.items.insertOne({ _id: 1 })\n:check\n")
            return shardlab
        }

        private func mode(of name: String, in shardlab: Shardlab) throws -> Int? {
            try FileManager.default.attributesOfItem(atPath: shardlab.folder.appending(path: name).path)[
                .posixPermissions]
                as? Int
        }

        @Test("A file keeps its mode and its links")
        func files() throws {
            let shardlab = try played()
            try shardlab.write("old", to: "mine.txt")
            let file = shardlab.folder.appending(path: "mine.txt").path
            try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: file)
            try FileManager.default.createSymbolicLink(
                atPath: shardlab.folder.appending(path: "link.txt").path, withDestinationPath: "mine.txt")
            #expect(try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "link.txt", "--force").status == 0)
            #expect(try shardlab.read("mine.txt").hasPrefix("{"))
            #expect(try mode(of: "mine.txt", in: shardlab) == 0o600)
            #expect(
                try FileManager.default.destinationOfSymbolicLink(
                    atPath: shardlab.folder.appending(path: "link.txt").path) == "mine.txt")
            try FileManager.default.linkItem(
                atPath: file, toPath: shardlab.folder.appending(path: "second.txt").path)
            #expect(try shardlab("test", "labs/sample/shop.md", "--junit", "mine.txt").status == 0)
            #expect(try shardlab.read("second.txt").hasPrefix("<?xml"))
            #expect(try shardlab("submit", "sample/shop", "--learner", "ann", "-o", "nowhere/x.txt").status == 2)
        }

        @Test("A pipe receives the text, and is still a pipe")
        func pipe() throws {
            let shardlab = try played()
            let path = shardlab.folder.appending(path: "pipe").path
            #expect(mkfifo(path, 0o600) == 0)
            let submit = try shardlab.start(["submit", "sample/shop", "--learner", "ann", "-o", "pipe"])
            let text = try TestProcess.output(of: ["cat", path])
            #expect(try submit.wait().status == 0)
            #expect(text.hasPrefix("{") && text.hasSuffix("}\n"))
            #expect(
                try FileManager.default.attributesOfItem(atPath: path)[.type] as? FileAttributeType
                    != .typeRegular)
        }
    }

    @Suite("The data folder")
    struct DataFolderTests {
        @Test("It is in HOME, and read-only commands do not create it")
        func home() throws {
            let shardlab = try Shardlab()
            let result = try TestProcess.run(
                [Shardlab.binary.path, "run", "sample/shop", "--learner", "ann", "--script", "-"], in: shardlab.folder,
                environment: ["HOME": shardlab.folder.appending(path: "home").path])
            #expect(result.status == 0)
            let file = shardlab.folder.appending(path: "home/.local/share/shardlab/progress.sqlite")
            #expect(FileManager.default.fileExists(atPath: file.path))
            for call in [
                ["progress"], ["learners", "list"], ["learners", "export", "me"],
                ["submit", "sample/shop", "--learner", "ann", "-o", "x"],
            ] {
                _ = try shardlab(call + ["--data-dir", "none"])
            }
            #expect(!FileManager.default.fileExists(atPath: shardlab.folder.appending(path: "none").path))
            let unnamed = try shardlab("progress", "--data-dir", "")
            #expect(unnamed.status == 2)
            #expect(unnamed.error.contains("--data-dir must not be empty"))
        }

        @Test("An emptied progress file is reported with a remedy")
        func emptied() throws {
            let shardlab = try Shardlab()
            _ = try shardlab(
                "run", "sample/shop", "--learner", "ann", "--script", "-", "--data-dir", "d", input: ":hint\n")
            try shardlab.write("", to: "d/progress.sqlite")
            let result = try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-", "--data-dir", "d")
            #expect(result.status == 2)
            #expect(
                result.error.hasSuffix(
                    "is damaged or is not a progress file (it is empty). Delete progress.sqlite-journal and restore a backup, or move both files away to start over.\n"
                ))
        }
    }

    @Suite("Lint finds what run would refuse")
    struct UnplayableLabTests {
        @Test(arguments: [
            ("shards: 2", "shards: 1000000", "sandbox: shards must be a whole number from 0 to 20. [value]"),
            ("shards: 2", "shards: -1", "sandbox: shards must be a whole number from 0 to 20. [value]"),
            (
                "db.items.insertOne({ _id: {{1 | a number}} })",
                "db.items.insertOne({ _id: {{1 | a number}}, x: \"\(String(repeating: "x", count: 66_000))\" })",
                "This is longer than 64 KiB."
            ),
        ]) func found(_ old: String, _ new: String, _ message: String) throws {
            let shardlab = try Shardlab()
            try shardlab.write(Shardlab.lab.replacing(old, with: new), to: "labs/sample/shop.md")
            let lint = try shardlab("lint", "labs/sample/shop.md")
            #expect(lint.status == 1)
            #expect(lint.output.contains(message), "\(lint.output)")
            #expect(try shardlab("run", "sample/shop", "--learner", "ann", "--script", "-").status == 2)
        }
    }
}
