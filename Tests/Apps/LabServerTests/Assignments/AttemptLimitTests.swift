import Classroom
import Grading
import LabEngine
import LabFormat
import LabHosting
import SimKernel
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("A limit on attempts that changes while a learner works")
struct AttemptLimitTests {
    private static let notice: String = "This attempt does not count"

    private static func lab(isPuzzle: Bool) throws -> AssignedLab {
        let cases =
            "kind: puzzle\ncases: [{ id: a, title: A }, { id: b, title: B }, { id: c, title: C }]"
        let lab = try AssignedLab(
            """
            ---
            title: The Vault
            difficulty: beginner
            minutes: 5
            modes: \(isPuzzle ? "[lab]\n" + cases : "[lab, challenge]")
            sandbox: { shards: 1 }
            ---
            ## Fill it
            ```step
            minutes: 5
            ```
            Insert an item.
            ```check points=10 "An item"
            db.items.countDocuments() >= 1   // There is no item.
            ```
            ```shell solution
            db.items.insertOne({})
            ```
            """)
        // A server does this when it starts.
        let site = lab.managed.site
        try site.host.store.recordPuzzles(among: [site.labs.edition(of: AssignedLab.id).lab])
        if isPuzzle { try lab.unassign() }
        return lab
    }

    @Test(arguments: [(true, "10 of 10"), (false, "no grade")])
    func onlyAPuzzleCanBeSkippedForFree(isPuzzle: Bool, grade: String) async throws {
        let lab = try Self.lab(isPuzzle: isPuzzle)
        try await lab.send(["do": "again"])
        try lab.assign(.homework) { $0.maxAttempts = 1 }
        let counts = grade != "no grade"
        #expect(try await lab.get().body.contains(Self.notice) != counts)
        try await lab.insert()
        #expect(try lab.grade() == grade)
        #expect(try await lab.get("/finish").body.contains("already handed in") == counts)
    }

    @Test func aSkippedCaseCannotDisplaceTheAttemptThatCounts() async throws {
        let lab = try Self.lab(isPuzzle: true)
        try await lab.send(["do": "again"])
        try lab.assign(.homework) { $0.maxAttempts = 1 }
        try await lab.insert()
        let skipped = try #require(try lab.attempts.first).attempt.id
        #expect(try await lab.send(["do": "resume", "attempt": "\(skipped)"]).body.contains("allows 1 attempt"))
        try await lab.type("1")
        #expect(try lab.grade() == "10 of 10")
    }

    @Test func aSkippedCaseThatIsOpenGivesWayWhenTheLimitIsSet() async throws {
        let lab = try Self.lab(isPuzzle: true)
        try lab.assign(.homework) { $0.maxAttempts = nil }
        try await lab.send(["do": "again"])
        try await lab.insert()
        let skipped = try #require(try lab.attempts.first).attempt.id
        try await lab.send(["do": "resume", "attempt": "\(skipped)"])
        try #require(try lab.attempts.map(\.isCurrent) == [true, false])
        try lab.assign(.homework) { $0.maxAttempts = 1 }
        try await lab.type("1")
        #expect(try lab.attempts.first?.inputs == 0)
        #expect(try lab.grade() == "10 of 10")
    }

    @Test func practiceIsNeverOverTheLimit() async throws {
        let lab = try Self.lab(isPuzzle: false)
        try await lab.insert()
        try lab.assign(.homework) { ($0.maxAttempts, $0.solutions) = (1, .open) }
        try await lab.insert(query: "?seed=7")
        let submitted = try await lab.send(["do": "line", "line": ":submit"], "?seed=7")
        for page in [submitted, try await lab.get("?seed=7"), try await lab.get("/finish?seed=7")] {
            #expect(page.status == 200)
            #expect(!page.body.contains(Self.notice))
            #expect(!page.body.contains("not counted"))
        }
    }

    @Test func aWrittenAnswerSaysThatItsAttemptIsOverTheLimit() async throws {
        let lab = try AssignedLab(adding: "\n```quiz points=2\nask: Why?\nmodel: It was empty.\n```\n")
        try lab.assign(.homework) { $0.maxAttempts = nil }
        try await lab.type("1")
        try await lab.send(["do": "again"])
        #expect(try await lab.get().body.contains("data-note=\"\""))
        try lab.assign(.homework) { $0.maxAttempts = 1 }
        #expect(try await lab.get().body.contains("data-note=\"\(Self.notice)"))
    }

    @Test func everyPageSaysThatAnAttemptIsOverTheLimitUntilItIsAccepted() async throws {
        let lab = try Self.lab(isPuzzle: false)
        try await lab.type("1")
        try await lab.send(["do": "again"])
        try lab.assign(.homework) { $0.maxAttempts = 1 }
        #expect(try await lab.get().body.contains("Over the attempt limit: points do not count"))
        try await lab.insert()
        #expect(try await !lab.send(["do": "line", "line": ":submit"]).body.contains("already handed in"))
        #expect(try await lab.get("/finish").body.contains(Self.notice))
        #expect(try await lab.home.contains("Grade: 0 of 10, without work over the attempt limit"))
        try await lab.accept(#require(try lab.attempts.last).attempt.id)
        #expect(try await !lab.get().body.contains(Self.notice))
        #expect(try await lab.home.contains("\u{2713} 10 of 10 points"))
    }

    @Test(arguments: [true, false], UInt64(1)...sampled(2, full: 20))
    func thePagesAgreeWithTheGrade(isPuzzle: Bool, seed: UInt64) async throws {
        let lab = try Self.lab(isPuzzle: isPuzzle)
        var random = Generator(seed: seed)
        var query = ""
        var history: [String] = []
        // Random actions alone may never exceed a limit.
        var actions = ["type", "again", "limit", "solve"]
        for _ in 1...24 {
            actions.append(
                random.pick("again", "again", "again", "type", "solve", "resume", "mode", "rules", "rules", "accept"))
        }
        for action in actions {
            history.append(action)
            let attempts = try lab.attempts
            let chosen = attempts.isEmpty ? 0 : attempts[Int(random.below(UInt64(attempts.count)))].attempt.id
            switch action {
            case "again": try await lab.send(["do": "again"], query)
            case "resume": try await lab.send(["do": "resume", "attempt": "\(chosen)"], query)
            case "type": try await lab.send(["do": "line", "line": "1"], query)
            case "solve":
                for line in ["db.items.insertOne({})", ":check"] {
                    try await lab.send(["do": "line", "line": line], query)
                }
            case "mode":
                query = isPuzzle ? "" : random.pick("", "?mode=challenge")
                try await lab.send(["do": "start"], query)
            case "limit": try lab.assign(.homework) { $0.maxAttempts = 1 }
            case "rules":
                try lab.assign(random.pick(.homework, .homework, .homework, .exam)) { rules in
                    rules.maxAttempts = random.pick(nil, 1, 1, 2, 3)
                    rules.minutes = random.pick(nil, nil, 600)
                    if !isPuzzle { rules.modes = random.pick([.lab], [.lab, .challenge]) }
                }
            default: try await lab.accept(chosen)
            }
            if let rules = try lab.rules { try await compare(lab, query: query, "\(history) \(rules)") }
        }
    }

    private func compare(_ lab: AssignedLab, query: String, _ comment: Comment) async throws {
        let grade = try lab.fullGrade
        let home = try await lab.home
        let shown = home.firstMatch(of: /(?:✓|Grade(?: so far)?:) (\d+) of 10/).flatMap { Double($0.1) }
        let schedule = try lab.managed.schedule
        if let exam = try lab.rules?.exam, schedule.examStarts.values.contains(where: { $0[exam] != nil }) {
            // An exam shows no points from its start until its release.
            try #require(shown == nil, comment)
        } else {
            try #require((shown ?? 0) == grade?.points ?? 0, comment)
        }

        let page = try await lab.get(query)
        guard page.status == 200, let number = page.body.firstMatch(of: /data-attempt="(\d+)"/)?.1 else { return }
        let mode = query.isEmpty ? "lab" : "challenge"
        let open = try #require(
            try lab.attempts.first { $0.attempt.header.mode == mode && "\($0.attempt.header.number)" == number })
        let isWarned = page.body.contains(Self.notice)
        if try lab.rules?.isExam == false {
            let end = try await lab.get("/finish" + query).body
            try #require(end.contains(Self.notice) == isWarned, comment)
            try #require(end.contains("already handed in") != isWarned, comment)
        }
        if !isWarned { try #require(grade?.points ?? 0 >= Double(open.status.points), comment) }
        guard open.inputs > 0 else { return }
        let isOmitted = grade?.omissions.contains(.attempt(open.attempt.id, .tooManyAttempts)) ?? false
        try #require(isOmitted == isWarned, comment)
    }
}

extension AssignedLab {
    fileprivate var attempts: [AttemptSummary] {
        get throws { try managed.site.host.store.summaries().sorted { $0.attempt.id < $1.attempt.id } }
    }

    fileprivate var home: String { get async throws { try await managed.get("/", as: learner).body } }

    fileprivate var fullGrade: LabGrade? {
        get throws {
            let labClass = try managed.labClass
            return try managed.site.labs.grader(of: labClass).grades(of: labClass).rows.first?.grades[Self.id]
        }
    }

    fileprivate func accept(_ attempt: Int64) async throws {
        try await managed.post(gradePath, ["do": "accept", "attempt": "\(attempt)"])
    }
}

extension Generator {
    fileprivate mutating func pick<Value>(_ values: Value...) -> Value { values[Int(below(UInt64(values.count)))] }
}
