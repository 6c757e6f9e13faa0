import Foundation
import GRDB
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Unusable input is reported, and nothing is lost")
    struct BadInputTests {
        @Test("A newer version's progress file is refused and stays as it is")
        func newer() throws {
            let shardlab = try Shardlab()
            let begin = try shardlab(
                "run", "sample/shop", "--script", "-", "--data-dir", "d", input: "db.items.insertOne({ _id: 1 })\n")
            #expect(begin.status == 0)
            let file = shardlab.folder.appending(path: "d/progress.sqlite")
            let database = try DatabaseQueue(path: file.path)
            try database.write { try $0.execute(sql: "INSERT INTO grdb_migrations VALUES ('from the future')") }
            try database.close()
            let before = try Data(contentsOf: file)
            for arguments in [["progress"], ["run", "sample/shop", "--script", "-"], ["learners", "delete", "me"]] {
                let result = try shardlab(arguments + ["--data-dir", "d"])
                #expect(result.status == 2)
                #expect(
                    result.error.hasSuffix(
                        "was written by a newer version of shardlab. Use that version, or another --data-dir.\n"))
            }
            #expect(try Data(contentsOf: file) == before)
        }

        @Test("A backup that cannot be read is not reported as missing", .requires("setpriv"))
        func unreadableBackup() throws {
            let shardlab = try Shardlab()
            _ = try shardlab("run", "sample/shop", "--script", "-", "--data-dir", "backup")
            // Root reads any folder unless it gives up these capabilities.
            let user: String = geteuid() == 0 ? "setpriv --bounding-set -dac_override,-dac_read_search" : ""
            let result = try shardlab.startShell(
                "chmod 0 backup; \(user) \"$0\" store copy backup new; status=$?; chmod 700 backup; exit $status"
            ).finish()
            #expect(result.status == 2 && result.error.contains("Cannot read backup: permission denied."))
        }

        @Test("A run whose output is closed exits with 2, and keeps the earlier work")
        func closedOutput() throws {
            let shardlab = try Shardlab()
            _ = try shardlab("run", "sample/shop", "--script", "-", input: "db.items.insertOne({ _id: 1 })\n")
            try shardlab.write("db.items.deleteMany({})\n", to: "script.txt")
            let result = try shardlab.startShell("\"$0\" run sample/shop --script script.txt >&-").finish()
            #expect(result.status == 2)
            #expect(result.error.hasPrefix("shardlab: Cannot write to standard output:"))
            #expect(try shardlab("run", "sample/shop", "--script", "-", input: ":check\n").status == 0)
        }

        @Test("Rejects a lab that is too large, is not text, or is a folder")
        func unreadable() throws {
            let shardlab = try Shardlab()
            try shardlab.write(
                Shardlab.lab + "\n" + String(repeating: "word ", count: 40_000), to: "labs/sample/large.md")
            try Data([0x2D, 0x2D, 0x2D, 0x0A, 0xFF, 0xFE]).write(
                to: shardlab.folder.appending(path: "labs/sample/bytes.md"))
            try shardlab.folder.makeFolder("labs/sample/folder.md")
            for (name, reason) in [("large", "128 KiB"), ("bytes", "UTF-8"), ("folder", "Cannot read")] {
                let result = try shardlab("run", "sample/\(name)", "--script", "-")
                #expect(result.status == 2)
                #expect(result.output == "")
                #expect(result.error.hasPrefix("shardlab: "))
                #expect(result.error.contains(reason), "\(result.error)")
            }
            #expect(try shardlab("run", "sample/shop", "--script", "-", input: ":quit\n").status == 0)
        }

        @Test("bench version reports a duration")
        func version() throws {
            let shardlab = try Shardlab()
            let bench = try shardlab("bench", "version", "--json")
            #expect(bench.status == 0)
            #expect(bench.output.contains("\"unit\" : \"s\""))
        }
    }
}
