import Foundation
import LabEngine
import LabFormat
import TestSupport
import Testing

extension CommandLineTests {
    /// Thirty learners submit, and their files arrive re-saved, archived, truncated and mixed with other files.
    @Suite("A class from a folder of files to a gradebook")
    struct ClassTests {
        private static let solved: [Input] = [.command("db.items.insertOne({ _id: 1 })"), .check]
        /// 2026-09-28 08:00 UTC.
        private static let monday: Int64 = 1_790_582_400

        /// A submission as `submit` writes it, with a minute between the inputs.
        private static func submission(
            _ learner: String, _ inputs: [Input] = solved, at start: Int64 = monday, name: String? = nil
        ) throws -> String {
            let lab = try #require(parseLab(text: Shardlab.lab, path: "labs/sample/shop.md").lab)
            var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: learner))
            for (minute, input) in inputs.enumerated() { _ = session.handle(input, clock: start + Int64(minute) * 60) }
            return try Submission.text(of: session, name: name)
        }

        /// Packs files into archives, as a learning platform or a learner does.
        private func pack(_ script: String, in shardlab: Shardlab) throws {
            try TestProcess.output(
                of: ["python3", "-c", "import io, tarfile, zipfile\n" + script], in: shardlab.folder)
        }

        @Test("Each file gets its verdict, however it arrived, and other files are left out", .requires("python3"))
        func thirty() throws {
            let shardlab = try Shardlab()
            try shardlab.folder.makeFolder("in/late")
            try shardlab.folder.makeFolder("in/__MACOSX")
            let texts = try (1...30).map { try Self.submission("Learner \($0)", at: Self.monday + Int64($0)) }
            let saved: [(String) -> Data] = [
                { Data($0.utf8) }, { Data($0.replacing("\n", with: "\r\n").utf8) },
                { Data([0xEF, 0xBB, 0xBF] + Array($0.utf8)) }, { $0.data(using: .utf16) ?? Data() },
                { Data($0.dropLast().utf8) },
                { text in Data("Hello,\n\n\(text.split(separator: "\n").map { "> \($0)\n" }.joined())".utf8) },
            ]
            for (index, text) in texts.prefix(18).enumerated() {
                let folder = index % 5 == 0 ? "in/late" : "in"
                try shardlab.folder.write(saved[index % saved.count](text), to: "\(folder)/\(index + 1).submission")
            }
            for (index, text) in texts[18..<26].enumerated() { try shardlab.write(text, to: "\(index).txt") }
            try pack(
                """
                course = zipfile.ZipFile("in/course.zip", "w", zipfile.ZIP_DEFLATED)
                for i in range(4):
                    course.writestr(f"../Jürgen_{i}_assignsubmission_file_/my.submission", open(f"{i}.txt").read())
                inner = io.BytesIO()
                with zipfile.ZipFile(inner, "w") as own: own.write("4.txt", "mine.submission")
                course.writestr("learner4_LATE_12_34_work.zip", inner.getvalue())
                course.writestr("__MACOSX/._0.submission", "noise")
                course.writestr("onlinetext.html", "<p>See my file.</p>")
                course.close()
                with tarfile.open("in/rest.tar.gz", "w:gz") as rest:
                    for i in range(5, 8): rest.add(f"{i}.txt")
                with zipfile.ZipFile("in/essay.docx", "w") as essay: essay.writestr("[Content_Types].xml", "<Types/>")
                """, in: shardlab)
            try shardlab.write(String(texts[26].dropLast(40)), to: "in/cut.submission")
            try shardlab.write(texts[27].replacing("_id: 1", with: "_id: 2"), to: "in/altered.txt")
            try shardlab.write(texts[28].replacing("\"", with: "\u{201D}"), to: "in/marks.txt")
            try shardlab.write(
                texts[29].split(separator: "\n").dropFirst().joined(separator: "\n"), to: "in/beheaded.txt")
            try shardlab.write("", to: "in/empty.submission")
            try shardlab.write("Hand in your shardlab submission here.\n", to: "in/README.md")
            try shardlab.write("noise", to: "in/.DS_Store")
            try shardlab.write("noise", to: "in/__MACOSX/._1.submission")

            let result = try shardlab("verify", "in")
            #expect(result.status == 1)
            let lines = result.output.split(separator: "\n").map(String.init)
            #expect(lines.count { $0.contains(": 4 of 4 points, 1 of 1 steps passed.") } == 26, "\(result.output)")
            for number in 1...26 { #expect(lines.count { $0.contains(": Learner \(number), sample/shop") } == 1) }
            for line in [
                "in/altered.txt: refused. It was altered: its digest does not match. Hand in the file as shardlab submit wrote it.",
                "in/beheaded.txt: refused. It is truncated: its first line is missing. Hand in the whole file.",
                "in/cut.submission: refused. It is truncated: its last line is missing. Hand in the whole file.",
                "in/empty.submission: refused. It is empty. Hand in the file that shardlab submit wrote.",
                "in/marks.txt: refused. Its quotation marks were changed, as word processors and web pages do. Attach the file instead of pasting its text.",
                "Skipped 3 files that are not submissions: in/README.md, in/course.zip/onlinetext.html, in/essay.docx.",
            ] { #expect(lines.contains(line), "\(line)\n\(result.output)") }
            #expect(lines.count == 32)
            #expect(result.output.contains("in/course.zip/learner4_LATE_12_34_work.zip/mine.submission: Learner 23,"))
            #expect(
                result.output.contains("in/course.zip/../Jürgen_0_assignsubmission_file_/my.submission: Learner 19,"))
        }

        @Test("Stray files do not change the exit code, a folder without submissions does")
        func strays() throws {
            let shardlab = try Shardlab()
            try shardlab.write("Read me.\n", to: "in/README.md")
            let none = try shardlab("verify", "in")
            #expect(none.status == 2)
            #expect(none.error == "shardlab: No submissions found in in.\n")
            try shardlab.write(Self.submission("ann"), to: "in/ann.submission")
            #expect(try shardlab("verify", "in").status == 0)
            #expect(try shardlab("verify", "in/README.md", "in/ann.submission").status == 1)
            let json = try shardlab("verify", "in", "--json")
            #expect(json.status == 0)
            #expect(json.error == "shardlab: Skipped 1 file that is not a submission: in/README.md.\n")
            let list = try #require(try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [[String: Any]])
            #expect(list.compactMap { $0["file"] as? String } == ["in/ann.submission"])
        }

        @Test("A truncated archive is reported with the cause, and its readable files are graded", .requires("python3"))
        func cutArchive() throws {
            let shardlab = try Shardlab()
            try shardlab.write(Self.submission("ann"), to: "ann.submission")
            try pack(
                """
                with tarfile.open("all.tar", "w") as all:
                    for name in ["a", "b"]: all.add("ann.submission", name + ".submission")
                open("cut.tar", "wb").write(open("all.tar", "rb").read()[:3000])
                """, in: shardlab)
            let result = try shardlab("verify", "cut.tar")
            #expect(result.status == 1)
            #expect(result.output.contains("cut.tar/a.submission: ann, sample/shop (lab): 4 of 4 points"))
            #expect(result.output.contains("cut.tar: refused. Part of the archive cannot be read:"))
        }

        @Test("Reports identical inputs: copies of a file, and long sequences of typed commands")
        func equal() throws {
            let shardlab = try Shardlab()
            try shardlab.folder.makeFolder("in")
            let own: [Input] = (1...5).map { .command("db.items.find({ _id: \($0) })") } + Self.solved
            let shown: [Input] = Array(repeating: .check, count: 6) + Self.solved
            let files = [
                "ann": try Self.submission("ann", own), "ann2": try Self.submission("ann", own),
                "bob": try Self.submission("bob", own, at: Self.monday + 5_000),
                "cid": try Self.submission("cid", shown), "dee": try Self.submission("dee", shown, at: 1_790_000_000),
            ]
            for (name, text) in files { try shardlab.write(text, to: "in/\(name).submission") }
            let output = try shardlab("verify", "in").output.split(separator: "\n").suffix(2)
            #expect(
                output == [
                    "The same 7 inputs at the same times, probably copies of one file: in/ann.submission (ann), in/ann2.submission (ann).",
                    "The same 7 inputs in the same order, at different times: in/ann.submission (ann), in/ann2.submission (ann), in/bob.submission (bob).",
                ])
        }

        @Test("Points count until the due date, by the learner's clock, and a clock that is ahead is named")
        func due() throws {
            let shardlab = try Shardlab()
            // The hint's point is deducted before the due date; all other points are earned a minute after it.
            try shardlab.write(Self.submission("ann"), to: "ann.submission")
            try shardlab.write(Self.submission("bob", at: 4_000_000_000), to: "bob.submission")
            let inTime = try shardlab("verify", "ann.submission", "--due", "2026-09-28 10:01 +02:00")
            #expect(inTime.output.contains("Reached on 2026-09-28 08:01:00 UTC.\n"))
            #expect(
                inTime.output.hasSuffix("Deadline: 2026-09-28 08:01:00 UTC (time zone +02:00).\n"),
                "\(inTime.output)")
            let late = try shardlab("verify", "ann.submission", "--due", "2026-09-28 07:59:59Z", "--csv", "points.csv")
            #expect(late.output.contains("08:01:00 UTC. All points were reached after the deadline, so none count.\n"))
            #expect(try shardlab.read("points.csv") == "learner,sample/shop\nann,0\n")
            #expect(
                try shardlab("verify", "bob.submission").output.contains(
                    "UTC (the learner's clock is ahead of this machine's).\n"))
            for text in ["tomorrow", "2026-02-30 18:00", "2026-10-01 18:00 Mars/Olympus"] {
                let wrong = try shardlab("verify", "ann.submission", "--due", text)
                #expect(wrong.status == 2)
                #expect(wrong.error.hasPrefix("shardlab: --due \"\(text)\" "), "\(wrong.error)")
            }
            #expect(
                try shardlab("verify", "ann.submission", "--due", "2026-10-01").output.contains(
                    "23:59:59 UTC (local time zone "))
        }

        @Test("class and verify read a data folder, and a roster shows who has not started")
        func dataFolder() throws {
            let shardlab = try Shardlab()
            try shardlab.write(":check\n", to: "script")
            try shardlab.write("Student,ID,Section\n\"Lee, Ann\",1,A\n\"Roy, Al\",2,A\n", to: "list.csv")
            _ = try shardlab("run", "sample/shop", "--learner", "Ann Lee", "--script", "script", "--data-dir", "room")
            let verified = try shardlab("verify", "room", "--csv", "-", "--spreadsheet")
            #expect(verified.status == 0 && verified.output.hasSuffix("\nPoints possible,4,4\nAnn Lee,0,0\n"))
            let report = try shardlab("class", "room", "--roster", "list.csv", "--plain").output
            #expect(report.hasSuffix("Not started\nAl Roy\n"), "\(report)")
            #expect(try shardlab("verify", "room", "--csv", "room/progress.sqlite").error.contains("Refusing"))
        }

        @Test("The report on a class names who is stuck, and the checks that fail")
        func report() throws {
            let shardlab = try Shardlab()
            try shardlab.write(Self.submission("ann", [.hint, .check] + Self.solved), to: "in/ann.submission")
            try shardlab.write(
                Self.submission("bob", [.check] + Array(repeating: .command("nope"), count: 5)), to: "in/bob.submission"
            )
            let text = try shardlab("class", "in", "--plain")
            #expect(text.status == 0)
            #expect(
                text.output == """
                    2 learners, 1 lab, 1 stuck.

                    lab sample/shop, learners 2, done 1, median points 1 of 4, median time 4 min, took help 1

                    Most frequently failed checks
                    lab sample/shop, step 1, check An item, learners 2, still failing 1

                    Stuck
                    bob, sample/shop, step 1: 6 inputs in 5 min, 5 errors in a row
                      [ ] An item

                    All learners
                    learner ann, lab sample/shop, steps 1 of 1, points 3 of 4, time 3 min, help taken 1 hint
                    learner bob, lab sample/shop, steps 0 of 1, points 0 of 4, time 5 min

                    """)
            let json = try shardlab("class", "in", "--json")
            let report = try #require(try JSONSerialization.jsonObject(with: Data(json.output.utf8)) as? [String: Any])
            #expect(report["learners"] as? Int == 2)
            #expect((report["work"] as? [[String: Any]])?.count == 2)
        }
    }
}
