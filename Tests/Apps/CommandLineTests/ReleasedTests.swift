import Foundation
import GRDB
import LabEngine
import LabLibrary
import TestSupport
import Testing

extension CommandLineTests {
    /// Files that released versions wrote, with the results that they reported. The learners of 0.1.0+202612230745 rely
    /// on rules that have changed since: they undo a read and a failed command, improve a step that has passed, type a
    /// word where a number is expected, and fill a blank with text that cannot be parsed.
    @Suite("Work that a released version stored opens without loss")
    struct ReleasedTests {
        private typealias Record = [String: NSObject]

        private static let data = "data/shardlab"
        /// The folders with submissions and a progress file from real use.
        private static let versions = ["0.1.0", "0.1.0+202612230745", "0.2.0"]
        /// The folders that `Tests/EndToEnd/release/record.py` wrote; builds between releases have none.
        private static let typed = Release.earlier.map(\.version).filter { !$0.contains("+") }.map { "\($0)/typed" }
        /// The gate replays all work of these, and only `legacySamples` of the other `typed` folders.
        private static let newest = Array(typed.suffix(2))
        /// The typed solutions that need a rule in a `Legacy` folder, which names them.
        private static let legacySamples: [String: [String]] = [
            "0.1.0/typed": ["scale-up/overview", "scale-out/setup", "scale-out/execute"],
            "0.2.0/typed": ["elastic/multi-region", "mongodb/regional-reads", "scale-out/setup", "scale-out/execute"],
            "0.3.0/typed": ["scale-out/setup", "scale-out/execute"],
            "0.4.0/typed": ["scale-out/setup", "scale-out/execute"],
            "0.5.0/typed": ["scale-out/setup", "scale-out/execute"],
            "0.6.0/typed": ["on-call/full-disk"],
            "0.10.0/typed": ["operations/restore"],
            "0.11.0/typed": ["operations/restore"],
        ]

        private func file(_ name: String, of version: String) -> URL {
            Checkout.released.appending(path: "\(version)/\(name)")
        }

        /// A folder with all labs as they are now, and the released version's data and submissions.
        private func shardlab(_ version: String) throws -> Shardlab {
            let shardlab = try Shardlab()
            try shardlab.copyLabs("labs")
            try shardlab.folder.makeFolder(Self.data)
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

        /// Later versions may add fields to a record, but not change any.
        private func expect(_ record: Record, toHold recorded: Record) {
            for (key, value) in recorded {
                if let inner = value as? Record, let found = record[key] as? Record {
                    expect(found, toHold: inner)
                } else if let inner = value as? [Record], let found = record[key] as? [Record],
                    found.count == inner.count
                {
                    for (new, old) in zip(found, inner) { expect(new, toHold: old) }
                } else {
                    #expect(record[key] == value, "\(key)")
                }
            }
        }

        /// The attempts that `run` continues: no practice, and the last of each learner, course, lab and mode.
        private func resumable(_ rows: [Record]) -> [Int] {
            rows.indices.filter { index in
                let keys = ["learner", "course", "lab", "mode", "practice"]
                let last = rows.lastIndex { other in keys.allSatisfy { other[$0] == rows[index][$0] } }
                return last == index && rows[index]["practice"] as? Bool != true
            }
        }

        @Test("A personal link of 0.2.0 still signs its learner in")
        func links() throws {
            let shardlab = try shardlab("0.2.0")
            let running = try shardlab.start(["serve", "--port", "0", "--host", "127.0.0.1"])
            defer {
                running.terminate()
                _ = try? running.wait()
            }
            let greeting = try running.greeting()
            var pages = try #require(PageReader(greeting: greeting))
            let token = "4EJUH39k-VcJBo7gn93p4g"
            let link = try pages.get("/me/\(token)")
            #expect(link.status == 303)
            #expect(try !pages.get("/").text.contains("Zoë Müller"))
            pages.cookie = String(try #require(link.text.firstMatch(of: /shardlab-\d+=[\w-]+/)).output)
            #expect(try pages.get("/").text.contains("Zoë Müller"))
        }

        @Test(
            "Each learner has the same passed steps and points, and resumes where they stopped",
            arguments: versions + typed)
        func progress(version: String) throws {
            let shardlab = try shardlab(version)
            let recorded = try recorded("progress.json", of: version)
            let records = try records(Data(shardlab("progress", "--json").output.utf8))
            try #require(records.count == recorded.count)
            for (record, recorded) in zip(records, recorded) { expect(record, toHold: recorded) }
            let isReplayed = sampled((Self.versions + Self.newest).contains(version), full: true)
            let resumed = isReplayed ? resumable(recorded) : []
            for row in resumed.map({ recorded[$0] }) {
                let text = { (key: String) in "\(row[key] ?? NSNull())" }
                let run = try shardlab(
                    "run", text("lab"), "--learner", text("learner"), "--mode", text("mode"), "--course",
                    text("course"),
                    "--script", "-",
                    input: ":undo\n")
                let place =
                    row["passed"] == row["steps"]
                    ? "Done" : text("passed") == "0" ? "Resumed in step 1" : "Resumed after step \(text("passed"))"
                #expect(!run.output.contains("Since the upgrade"), "\(run.output)")
                // The first line is the lab's title.
                let standing = run.output.split(separator: "\n").dropFirst().first ?? ""
                #expect(
                    standing.contains("\(place): \(text("points")) of \(text("of")) points."),
                    "\(standing)\(run.error)")
            }
            let after = try self.records(Data(shardlab("progress", "--json").output.utf8))
            #expect(after.map { $0["points"] } == recorded.map { $0["points"] })
            #expect(
                resumed.map { after[$0]["inputs"] as? Int }
                    == resumed.map { (recorded[$0]["inputs"] as? Int).map { $0 + 1 } },
                "what is typed now is added to the same journals")
        }

        @Test("Its submissions verify with the same points, step by step", arguments: versions)
        func submissions(version: String) throws {
            let shardlab = try shardlab(version)
            try shardlab.folder.makeFolder("submissions")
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

        @Test(
            "A typed solution of every lab verifies with the same points, step by step",
            arguments: sampled(typed.filter { newest.contains($0) || legacySamples[$0] != nil }, full: typed))
        func typedSolutions(folder: String) throws {
            let shardlab = try shardlab(folder)
            let archive = file("submissions.tar.xz", of: folder).path
            try TestProcess.output(of: ["python3", "-m", "tarfile", "--extract", archive], in: shardlab.folder)
            let json = try Data(contentsOf: file("points.json", of: folder))
            let recorded = try JSONDecoder().decode([String: [Int]].self, from: json)
            let samples = Self.newest.contains(folder) ? nil : Self.legacySamples[folder]
            let labs = sampled(samples, full: nil) ?? recorded.keys.sorted()
            let files = labs.map { $0.replacing("/", with: "-") + ".submission" }
            var points: [String: [Int]] = [:]
            for record in try records(Data(shardlab(["verify", "--json"] + files).output.utf8)) {
                let result = try #require(record["result"] as? Record)
                #expect(result["reason"] == nil, "\(record["file"] ?? NSNull())")
                points[try #require(result["lab"] as? String)] =
                    (result["steps"] as? [Record])?.compactMap { $0["points"] as? Int }
            }
            #expect(!points.isEmpty)
            #expect(points == recorded.filter { labs.contains($0.key) })
        }

        @Test(
            "Unfinished work verifies with the same points, before and after it is continued",
            arguments: sampled(newest, full: typed))
        func unfinished(folder: String) throws {
            let shardlab = try shardlab(folder)
            for row in try recorded("progress.json", of: folder) {
                let (lab, learner) = (try #require(row["lab"] as? String), try #require(row["learner"] as? String))
                for _ in 1...2 {
                    #expect(try verified(lab, learner, shardlab)["points"] == row["points"])
                    _ = try shardlab("run", lab, "--learner", learner, "--script", "-", input: "db\n")
                }
            }
        }

        @Test("An attempt of 0.1.0 on scale-up/overview can be finished with the cache sizes that its text describes")
        func finishing() throws {
            let shardlab = try shardlab("0.1.0/typed")
            let rest = "cluster.tiers()[2].cacheGB\n:solution run\n:check\n:next\n:solution run\n:check\n"
            let run = try shardlab("run", "scale-up/overview", "--learner", "one-step", "--script", "-", input: rest)
            #expect(run.output.contains("\n3.5\n"), "\(run.output)\(run.error)")
            let steps = try verified("scale-up/overview", "one-step", shardlab)["steps"] as? [Record]
            #expect(steps?.map { $0["passed"] as? Bool } == [true, true, true])
        }

        @Test("Work that 0.1.0 began and 0.2.0 continued is accepted")
        func continued() throws {
            let shardlab = try shardlab("0.2.0")
            try copy(file("one-step-continued.submission", of: "0.2.0"), to: ".", of: shardlab)
            let verify = try shardlab("verify", "one-step-continued.submission")
            #expect(verify.output.contains("25 of 25 points, 3 of 3 steps passed."), "\(verify.output)")
        }

        /// Submits a learner's work, and returns the result of verifying it.
        private func verified(_ lab: String, _ learner: String, _ shardlab: Shardlab) throws -> Record {
            let name = "\(UUID().uuidString).submission"
            #expect(try shardlab("submit", lab, "--learner", learner, "-o", name).status == 0)
            let verify = try shardlab("verify", name, "--json")
            #expect(verify.status == 0, "\(verify.output)")
            return try #require(try records(Data(verify.output.utf8)).first?["result"] as? Record)
        }

        @Test("Work on a lab whose scoring has changed since is graded by the released edition")
        func olderEdition() throws {
            let shardlab = try shardlab("0.1.0")
            try copy(file("eve-tier.submission", of: "0.1.0"), to: ".", of: shardlab)
            let verify = try shardlab("verify", "eve-tier.submission")
            #expect(verify.status == 0)
            #expect(
                verify.output.hasPrefix(
                    "eve-tier.submission: eve, scale-up/overview (lab): 5 of 25 points, 1 of 3 steps passed. Graded by scale-up/overview of shardlab 0.1.0."
                ), "\(verify.output)")
        }

        @Test("After a write, a released progress file has the same tables as a new one", arguments: versions)
        func tables(version: String) throws {
            let shardlab = try shardlab(version)
            let listed = try shardlab("learners", "list").output
            for row in try recorded("progress.json", of: version) {
                #expect(listed.contains(try #require(row["learner"] as? String)))
            }
            #expect(try shardlab("learners", "link", "--instructor").error.contains("Migrated the store"))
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
