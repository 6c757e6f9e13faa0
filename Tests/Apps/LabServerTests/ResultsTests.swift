import Classroom
import DataFiles
import Foundation
import LabEngine
import LabHosting
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Grading
@testable import LabServer
@testable import Storage

@Suite("Results name what a class should be taught again")
struct ResultsTests {
    private static func lab(_ title: String, _ steps: [String]) -> String {
        "---\ntitle: \(title)\ndifficulty: beginner\nminutes: 5\nmodes: [lab, demo]\nsandbox: { shards: 1 }\n---\n"
            + steps.joined()
    }

    private static func step(_ fruit: String, asking question: String) -> String {
        """
        ## Add the \(fruit)
        ```quiz points=1
        ask: \(question)
        text: yes
        ```
        ```check points=2 "One \(fruit)"
        db.\(fruit).countDocuments() >= 1   // There is no \(fruit).
        db.\(fruit).countDocuments({ ripe: false }) == 0   // The \(fruit) is not ripe.
        ```
        ```check points=1 "A box for the \(fruit)"
        db.boxes.countDocuments({ _id: "\(fruit)" }) == 1   // There is no box.
        ```
        ```shell solution
        db.\(fruit).insertOne({}); db.boxes.insertOne({ _id: "\(fruit)" })
        ```

        """
    }

    private let site: ManagedSite

    init() throws {
        let orchard = [Self.step("pear", asking: "Is it green?"), Self.step("plum", asking: "Is it blue?")]
        site = try ManagedSite(files: [
            "own/orchard.md": Self.lab("Orchard", orchard),
            "own/market.md": Self.lab("Market", [Self.step("fig", asking: "Is it sweet?")]),
        ])
    }

    /// The rows of the CSV file by their tasks.
    private func rows() async throws -> [String: [String: String]] {
        let lines = try await site.get(site.path("results.csv")).body.split(whereSeparator: \.isNewline)
        let cells = lines.map { $0.split(separator: ",", omittingEmptySubsequences: false).map(String.init) }
        let rows = cells.dropFirst().map { Dictionary(uniqueKeysWithValues: zip(cells[0], $0)) }
        return Dictionary(uniqueKeysWithValues: rows.map { ($0["task"] ?? "", $0) })
    }

    @Test("Three planted weaknesses come first, and every figure equals a separate count", .slow)
    func classOfForty() async throws {
        var counts: [String: [String: Int]] = [:]
        /// Everybody checks too early, and repairs their mistakes. Neither changes a first try.
        func inputs(_ fruit: String, _ question: String, missesQuiz: Bool, missesTask: Bool) -> [String] {
            counts[question, default: [:]][missesQuiz ? "wrong" : "right", default: 0] += 1
            counts["One \(fruit)", default: [:]][missesTask ? "wrong" : "right", default: 0] += 1
            counts["A box for the \(fruit)", default: [:]]["right", default: 0] += 1
            let mistakes =
                (missesQuiz ? [":answer 1 <b>no"] : [])
                + (missesTask ? ["db.\(fruit).insertOne({ ripe: false })", ":check", ":undo"] : [])
            let solution = "db.\(fruit).insertOne({}); db.boxes.insertOne({ _id: '\(fruit)' })"
            return [":check"] + mistakes + [":answer 1 yes", solution, ":check"]
        }
        for number in 0..<40 {
            var orchard = inputs("pear", "Is it green?", missesQuiz: number < 26, missesTask: number % 5 == 0)
            if number % 2 == 0 {
                orchard += [":next"] + inputs("plum", "Is it blue?", missesQuiz: number < 6, missesTask: number < 32)
            } else {
                for task in ["Is it blue?", "One plum", "A box for the plum"] {
                    counts[task, default: [:]]["not reached", default: 0] += 1
                }
            }
            // More learners miss this question than the plum, but a smaller share of those who saw it.
            let market = inputs("fig", "Is it sweet?", missesQuiz: number < 17, missesTask: number >= 10)
            let headers = try site.add("Learner \(number)").headers
            for (path, lines) in [("/labs/own/orchard", orchard), ("/labs/own/market", market)] {
                var page = try await site.site.get(path, headers: headers)
                for line in lines {
                    let fields = ["do": "line", "line": line, "n": page.version]
                    page = try await site.site.post(path, fields, headers: headers)
                }
            }
        }

        let page = try await site.get(site.path("results"))
        let entries = page.body.matches(of: /<div><h2>([^<]*)/).map { String($0.1) }
        #expect(entries == ["One fig", "One plum", "Is it green?", "Is it sweet?", "One pear"])
        #expect(page.body.contains("16 learners</span> The plum is not ripe."))
        #expect(page.body.contains("4 right, 16 wrong, 20 not reached"))
        let links = page.body.matches(of: /href="([^"]*)"[^>]*>(?:Play the mistake|Present the step)/)
        #expect(links.count == 10)
        let replay = try await site.get(String(links[2].1).replacing("&amp;", with: "&"))
        #expect(replay.body.contains("db.plum.insertOne({ ripe: false })"))

        let rows = try await rows()
        #expect(Set(rows.keys) == Set(counts.keys))
        for (task, expected) in counts {
            for outcome in TaskTally.Outcome.shownOrder.map(\.text) {
                #expect(rows[task]?[outcome] == "\(expected[outcome] ?? 0)", "\(task): \(outcome)")
            }
        }
        let stored = try StoredClass(
            site.labClass, in: site.classes, at: .folder(site.site.folder.path), library: site.site.labs.library)
        #expect(try stored.weakTasks()?.map(\.task) == entries)

        let orchard = try await site.get(site.path("results/own/orchard"))
        let bins = orchard.text(after: "Learners by grade. ", until: "\"")?.split(separator: ", ") ?? []
        #expect(bins.compactMap { $0.split(separator: " ").last.flatMap { Int($0) } }.reduce(0, +) == 40)
        #expect(orchard.body.contains("&lt;b&gt;no"))
        #expect(!orchard.body.contains("<b>no"))
    }

    @Test("An empty class and a single learner get a sentence, and earlier work is not recorded")
    func littleWork() async throws {
        #expect(try await site.get(site.path("results")).body.contains("Results appear here once"))
        #expect(try await site.get(site.path("results/own/market")).body.contains("Nobody has started it."))
        #expect(try await site.get(site.path("results/own/none")).status == 404)
        let headers = try site.add("Learner A").headers
        _ = try await site.site.type(
            ":answer 1 no", ":solution run", ":check", at: "/labs/own/market", headers: headers)
        let page = try await site.get(site.path("results/own/market")).body
        #expect(page.contains("Only one learner has a grade."))
        #expect(!page.contains("<rect class=\"outcome"))
        #expect(try await rows()["Is it sweet?"]?["wrong"] == "1")
        #expect(try await rows()["One fig"]?["unanswered"] == "1")

        var work = try #require(try site.classes.attempts(in: site.classID).first)
        work.status.results = nil
        try site.classes.progress.write { try DataStore.store(work.status, of: work.attempt.id, $0) }
        #expect(try await rows()["Is it sweet?"]?["wrong"] == "0")
        #expect(try await rows()["Is it sweet?"]?["not recorded"] == "1")
    }

    @Test("An exam counts final answers and those who never opened a part, and stays off the projector")
    func exam() async throws {
        let midterm = try await Midterm()
        let site = midterm.site
        for (number, answers) in [["tea", "secret-answer"], ["secret-answer", "tea"], ["tea"], []].enumerated() {
            let user = try site.add("Classmate \(number)")
            try await midterm.start(as: user)
            for answer in answers {
                _ = try await site.site.type(":answer 1 \(answer)", at: "/labs/own/first", headers: user.headers)
            }
        }
        let page = try await site.get(site.path("results/\(midterm.exam.id)")).body
        #expect(page.contains("1 right, 2 wrong, 1 not reached"))
        #expect(page.contains("3 unanswered, 1 not reached"))
        #expect(page.contains("1 of 3 correct at the end"))
        #expect(page.contains("<b>3.33</b> mean"))
        #expect(page.contains("<b>0</b> median"))
        #expect(try await site.get(site.path("results")).body.contains("Which one?"))
        let projected = try await site.get(site.path("results?names=hidden")).body
        #expect(!projected.contains("Which one?"))
        #expect(!projected.contains("% right"))
    }

    @Test("A part that is first opened in the review was not reached")
    func review() async throws {
        let midterm = try await Midterm()
        let site = midterm.site
        try await midterm.start()
        try await site.post("\(midterm.path)/hand-in", [:], as: midterm.learner)
        TestClock.tick()
        try await site.post(midterm.room, ["do": "release", "confirmed": "1"])
        #expect(try await site.get("/labs/own/first", as: midterm.learner).status == 200)
        let page = try await site.get(site.path("results/\(midterm.exam.id)")).body
        #expect(page.contains("1 not reached"))
        #expect(!page.contains("1 unanswered"))
    }

    @Test("After a retake, a question's bar and its list of answers both show the last sitting")
    func retake() async throws {
        let midterm = try await Midterm()
        let site = midterm.site
        let headers = midterm.learner.headers
        try await midterm.start()
        _ = try await site.site.type(":answer 1 tea", at: "/labs/own/first", headers: headers)
        try await site.post("\(midterm.path)/hand-in", [:], as: midterm.learner)
        TestClock.tick()
        try await site.post(midterm.gradePath(), ["do": "retake", "due": "2097-01-01T11:00", "confirmed": "1"])
        try await midterm.start()
        _ = try await site.site.type(":answer 1 secret-answer", at: "/labs/own/first", headers: headers)
        let page = try await site.get(site.path("results/\(midterm.exam.id)")).body
        #expect(page.contains(">1 right<"))
        #expect(page.contains("1 of 1 correct at the end"))
    }
}
