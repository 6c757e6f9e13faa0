import Foundation
import GRDB
import Testing

extension CommandLineTests {
    /// Files that released versions wrote, with what they said of them.
    ///
    /// The second version's learners rely on rules that have changed since: they undo a read and a failed command, improve
    /// a step that has passed, type a word where a number is wanted, and fill a blank with what cannot be read.
    @Suite("Work that a released version stored opens whole")
    struct ReleasedTests {
        private typealias Record = [String: NSObject]

        private static let data = "data/shardlab"
        private static let first = "0.1.0"
        private static let versions = [first, "0.1.0+202612230745"]

        private func file(_ name: String, of version: String) -> URL {
            Recording.folder.appending(path: "Released/\(version)/\(name)")
        }

        /// A folder with all labs as they are now, and the released version's data and submissions.
        private func shardlab(_ version: String) throws -> Shardlab {
            let shardlab = try Shardlab()
            try shardlab.copyLabs("labs")
            try FileManager.default.createDirectory(
                at: shardlab.folder.appending(path: Self.data), withIntermediateDirectories: true)
            try copy(file("progress.sqlite", of: version), to: Self.data, of: shardlab)
            return shardlab
        }

        private func copy(_ file: URL, to place: String, of shardlab: Shardlab) throws {
            try FileManager.default.copyItem(
                at: file, to: shardlab.folder.appending(path: place).appending(path: file.lastPathComponent))
        }

        private func records(_ json: Data) throws -> [Record] {
            try #require(try JSONSerialization.jsonObject(with: json) as? [Record])
        }

        private func recorded(_ name: String, of version: String) throws -> [Record] {
            try records(Data(contentsOf: file(name, of: version)))
        }

        /// Later versions may say more of a record, but nothing else.
        private func expect(_ record: Record, toHold recorded: Record) {
            for (key, value) in recorded { #expect(record[key] == value, "\(key)") }
        }

        @Test(
            "Each learner has the same steps passed and the same points, and continues where the attempt stood",
            arguments: versions)
        func progress(version: String) throws {
            let shardlab = try shardlab(version)
            defer { shardlab.remove() }
            let recorded = try recorded("progress.json", of: version)
            let records = try records(Data(shardlab("progress", "--json").output.utf8))
            try #require(records.count == recorded.count)
            for (record, recorded) in zip(records, recorded) { expect(record, toHold: recorded) }
            for row in recorded {
                let text = { (key: String) in "\(row[key] ?? NSNull())" }
                let run = try shardlab(
                    "run", text("lab"), "--learner", text("learner"), "--mode", text("mode"), "--script", "-",
                    input: ":undo\n")
                let place =
                    row["passed"] == row["steps"]
                    ? "Done" : text("passed") == "0" ? "Resumed in step 1" : "Resumed after step \(text("passed"))"
                // The lab's title stands before it.
                let standing = run.output.split(separator: "\n").dropFirst().first ?? ""
                #expect(
                    standing.contains("\(place): \(text("points")) of \(text("of")) points."),
                    "\(standing)\(run.error)")
            }
            let after = try self.records(Data(shardlab("progress", "--json").output.utf8))
            #expect(after.map { $0["points"] } == recorded.map { $0["points"] })
            #expect(
                after.map { $0["inputs"] as? Int } == recorded.map { ($0["inputs"] as? Int).map { $0 + 1 } },
                "what is typed now is added to the same journals")
        }

        @Test("Its submissions verify with the same points, step by step", arguments: versions)
        func submissions(version: String) throws {
            let shardlab = try shardlab(version)
            defer { shardlab.remove() }
            try FileManager.default.createDirectory(
                at: shardlab.folder.appending(path: "submissions"), withIntermediateDirectories: true)
            let recorded = try recorded("verify.json", of: version)
            let files = recorded.compactMap { $0["file"] as? String }
            for path in files {
                try copy(
                    file(String(path.dropFirst("submissions/".count)), of: version), to: "submissions", of: shardlab)
            }
            let verify = try shardlab("verify", "submissions", "--json")
            #expect(verify.status == 0)
            let records = try records(Data(verify.output.utf8))
            for recorded in recorded {
                let record = try #require(records.first { $0["file"] == recorded["file"] })
                expect(try #require(record["result"] as? Record), toHold: try #require(recorded["result"] as? Record))
            }
        }

        @Test("Work on a lab that decides points in another way since is graded by the released edition")
        func olderEdition() throws {
            let shardlab = try shardlab(Self.first)
            defer { shardlab.remove() }
            try copy(file("eve-tier.submission", of: Self.first), to: ".", of: shardlab)
            let verify = try shardlab("verify", "eve-tier.submission")
            #expect(verify.status == 0)
            #expect(
                verify.output.hasPrefix(
                    "eve-tier.submission: eve, scale-up/overview (lab): 5 of 25 points, 1 of 3 steps passed. Graded by scale-up/overview of shardlab 0.1.0."
                ), "\(verify.output)")
        }

        @Test("Once opened, its file has the tables of a new one", arguments: versions)
        func tables(version: String) throws {
            let shardlab = try shardlab(version)
            defer { shardlab.remove() }
            #expect(try shardlab("learners", "list").output == "cam  3 attempts\ndee  3 attempts\n")
            #expect(try shardlab("run", "scale-out/overview", "--script", "-", "--data-dir", "new").status == 0)
            let tables = try [Self.data, "new"].map { folder in
                let file = shardlab.folder.appending(path: folder).appending(path: "progress.sqlite")
                return try DatabaseQueue(path: file.path).read { db in
                    try String.fetchAll(db, sql: "SELECT sql FROM sqlite_master WHERE sql NOT NULL ORDER BY name")
                        + String.fetchAll(db, sql: "SELECT identifier FROM grdb_migrations ORDER BY identifier")
                }
            }
            #expect(tables[0] == tables[1])
        }
    }
}
