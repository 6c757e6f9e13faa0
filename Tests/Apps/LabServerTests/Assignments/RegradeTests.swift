import Classroom
import Foundation
import Grading
import LabEngine
import LabFormat
import LabHosting
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

@Suite("A corrected lab changes grades only through a confirmed regrade")
struct RegradeTests {
    private static let id = "mine/first"
    private static let page = "/labs/\(id)"
    private static let insertTwo = "db.items.insertMany([{}, {}])"
    static let secondStep = """

        ## More

        ```step
        minutes: 1
        ```

        ```check points=4 "An order"
        db.orders.countDocuments() == 1   // There is no order.
        ```

        ```shell solution
        db.orders.insertOne({})
        ```

        """

    private let site: ManagedSite
    private var path: String { site.path("regrade/\(Self.id)") }

    init() throws { site = try ManagedSite() }

    /// The first step needs `count` items.
    @discardableResult
    private func upload(count: Int, adding step: String = "") async throws -> Site.Answer {
        let text = ManagedSite.lab("Items", count: count).replacing(
            "minutes: 5", with: "minutes: \(step.isEmpty ? 5 : 6)", maxReplacements: 1)
        return try await site.upload(pack: ManagedSite.pack(["\(Self.id).md": text + step]))
    }

    @discardableResult
    private func learner(_ name: String, _ lines: String...) async throws -> ManagedSite.User {
        let user = try site.add(name)
        for line in lines { try await site.site.type(line, at: Self.page, headers: user.headers) }
        return user
    }

    private func grades() throws -> [String?] {
        try site.site.labs.grader(of: site.labClass).grades(of: site.labClass).rows.map { $0.grades[Self.id]?.text }
    }

    private func preview() async throws -> Site.Answer {
        try await site.post(path, ["do": "replay"])
        try await eventually("the replays to end") { try site.classes.pendingRegrades().isEmpty }
        return try await site.get(path)
    }

    @discardableResult
    private func confirm(_ preview: Site.Answer) async throws -> Site.Answer {
        try await site.site.press("Confirm regrade", on: preview, headers: site.instructor.headers)
    }

    @Test func anAnswerThatAnEarlierReleaseRefusedStaysRefused() throws {
        let text: String = AssignedLab.text + "\n```quiz points=4\nask: Why?\nmodel: Because.\n```"
        let lab: Lab = try #require(parseLab(text: text, path: "\(AssignedLab.id).md").lab)
        var session = try Session(lab, identity: SessionIdentity(lab: AssignedLab.id, learner: "A"))
        for count in [4_001, 4_000] {
            _ = session.handle(.write(QuestionID(step: 1, number: 1), String(repeating: "a", count: count)))
        }
        var (header, lines) = (session.journal.header, session.journal.lines)
        (header.behaviour, lines[0].record.refused) = (14, true)
        #expect(try RegradedJournal(header, lines, from: lab, in: lab, logic: "").status.written.count == 1)
    }

    @Test func pointsAreGivenAtTheTimeOfTheInputAndNobodyLoses() async throws {
        try await upload(count: 1)
        let hit = try await learner("A", Self.insertTwo, ":check")
        try await learner("B", "db.items.insertOne({})", ":check")
        let unchecked = try await learner("C", Self.insertTwo)
        let due = WallTime.now()
        try site.classes.changeSchedule(of: site.classID) { $0.assignments[Self.id, default: Assignment()].due = due }
        TestClock.tick()

        #expect(try await upload(count: 2).body.contains("3 attempts are"))
        for user in [hit, unchecked] {
            #expect(try await site.get(Self.page, as: user).body.contains("old edition in this attempt"))
            try await site.post(Self.page, ["do": "new-edition"], as: user)
        }
        let preview = try await preview()
        #expect(preview.body.contains("Step 1 would no longer pass."))
        #expect(try grades() == ["0 of 4", "4 of 4", "0 of 4"])

        try await confirm(preview)
        #expect(try grades() == ["4 of 4", "4 of 4", "4 of 4"])
        let history = try site.classes.history(of: Self.id, for: hit.person.id, in: site.classID)
        #expect(history.map { [$0.change.old, $0.change.new, $0.author] } == [["0 of 4", "4 of 4", "Teacher"]])
        #expect(try await site.get(Self.page, as: hit).body.contains("4 of 4 points"))
        #expect(try await !site.get(site.path("gradebook")).body.contains("earlier edition"))
        let dashboard = try await site.get(site.path("")).body
        #expect(dashboard.contains("1 learner has an earlier"))
        #expect(dashboard.contains("differs in step 1."))

        try site.classes.progress.write { try $0.execute(sql: "UPDATE attempt SET status = NULL") }
        #expect(try grades() == ["4 of 4", "4 of 4", "4 of 4"], "A rebuilt status keeps the unchecked points.")
    }

    @Test func anAddedStepChangesNoGrade() async throws {
        try await upload(count: 1)
        let first = try await learner("A", "db.items.insertOne({})", ":check")
        try await learner("B", "db.items.insertOne({})", ":check")
        try await upload(count: 1, adding: Self.secondStep)
        _ = try await site.get(Self.page, as: first)
        let preview = try await preview()
        #expect(preview.body.contains("It would have 4 of 8 points instead of 4 of 4."))
        try await confirm(preview)
        #expect(try grades() == ["4 of 4", "4 of 4"])
    }

    @Test func inputsAfterARefusedNextStayInTheirStep() async throws {
        try await upload(count: 1, adding: Self.secondStep)
        let user = try await learner("A", Self.insertTwo, ":check", ":next", "db.orders.insertOne({})", ":check")
        try await upload(count: 2, adding: Self.secondStep)
        try await confirm(preview())
        #expect(try grades() == ["4 of 8"])
        for line in [":next", ":check"] { try await site.site.type(line, at: Self.page, headers: user.headers) }
        #expect(try grades() == ["8 of 8"])
    }

    @Test func aStepThatWasGivenUpCanPassInARegrade() async throws {
        try await upload(count: 1, adding: Self.secondStep)
        let user = try await learner("A", Self.insertTwo, ":give-up yes", ":undo", "db.orders.insertOne({})", ":check")
        #expect(try grades() == ["4 of 8"])
        for part in ["", "?step=1", "/submission"] {
            #expect(try await !site.get(Self.page + part, as: user).body.contains("items.insertOne"))
        }
        try await upload(count: 2, adding: Self.secondStep)
        try await confirm(preview())
        #expect(try grades() == ["8 of 8"])
        #expect(try await !site.get(site.path("gradebook")).body.contains("given-up"))
    }

    @Test func anOutdatedPreviewIsShownAgain() async throws {
        try await upload(count: 1)
        let user = try await learner("A", Self.insertTwo, ":check")
        try await upload(count: 2)
        let first = try await preview()
        try await site.site.type("6 * 7", at: Self.page, headers: user.headers)
        #expect(try await confirm(first).notice?.contains("since your preview") == true)
        #expect(try grades() == ["0 of 4"])
        try await confirm(preview())
        #expect(try grades() == ["4 of 4"] && site.site.storedLines().last?.input == .command("6 * 7"))
    }

    @Test func eachBatchIsSavedWithItsHistoryAndTheRestCanBeConfirmedLater() async throws {
        try await upload(count: 1)
        var users: [ManagedSite.User] = []
        for number in 0...DataStore.peoplePerTransaction {
            users.append(try await learner("Learner \(100 + number)", Self.insertTwo, ":check"))
        }
        try await upload(count: 2)
        _ = try await preview()
        let labs = try site.site.labs.includingPacks(of: site.labClass)
        let (edition, texts) = try labs.editionWithTexts(of: Self.id)
        let regrade = try LabRegrade(
            to: edition, in: site.labClass, grader: labs.grader(of: site.labClass), now: WallTime.now())
        try await site.site.type("6 * 7", at: Self.page, headers: #require(users.last).headers)
        func history() throws -> [[String]] {
            try users.map {
                try site.classes.history(of: Self.id, for: $0.person.id, in: site.classID).map(\.change.new)
            }
        }

        #expect(try !regrade.confirm(texts: texts, by: site.instructor.person.id))
        #expect(try grades() == users.dropLast().map { _ in "4 of 4" } + ["0 of 4"])
        #expect(try history() == users.dropLast().map { _ in ["4 of 4"] } + [[]])
        #expect(try await confirm(preview()).status == 303)
        #expect(
            try !regrade.confirm(texts: texts, by: site.instructor.person.id), "A second confirmation does nothing.")
        #expect(try history() == users.map { _ in ["4 of 4"] })
    }

    @Test func theReplaysContinueAfterARestart() async throws {
        try await upload(count: 1)
        try await learner("A", Self.insertTwo, ":check")
        try await upload(count: 2)
        site.site.site.jobs.stop()
        try await site.post(path, ["do": "replay"])
        #expect(try await site.get(path).body.contains("0 of 1 done"))
        let restarted = site.site.second()
        try await eventually("the replays to end") { try site.classes.pendingRegrades().isEmpty }
        #expect(try await restarted.get(path, headers: site.instructor.headers).body.contains("4 of 4"))
    }

    @Test func outsideAClassTheLearnerIsOfferedTheMove() async throws {
        try site.classes.setAssignments([:], of: site.classID, hasAllLabs: false)
        try await upload(count: 1)
        let user = try site.add("A")
        try site.classes.keepOpen(Self.id, for: user.person.id, in: site.classID)
        try await site.site.type(Self.insertTwo, ":check", at: Self.page, headers: user.headers)
        try await upload(count: 2)
        let offer = try await site.get(Self.page, as: user)
        #expect(offer.body.contains("would have 4 of 4 in the new edition"))
        try await site.site.press("Move to the new edition", on: offer, headers: user.headers)
        #expect(try await site.get(Self.page, as: user).body.contains("4 of 4 points"))
    }

    @Test func fullPointsGetNoOfferUnlessTheyWereLate() async throws {
        try await upload(count: 1)
        try await learner("A", "db.items.insertOne({})", ":check")
        #expect(try await !upload(count: 2).body.contains("earlier edition"))
        try site.classes.changeSchedule(of: site.classID) { $0.assignments[Self.id, default: Assignment()].due = 1 }
        #expect(try await site.get(site.path("gradebook")).body.contains("earlier edition"))
    }

    @Test func severalChangedLabsShareOneNotice() async throws {
        let ids = [Self.id, "mine/second"]
        func upload(count: Int) async throws {
            let text = ManagedSite.lab("Items", count: count)
            try await site.upload(pack: ManagedSite.pack(["\(ids[0]).md": text, "\(ids[1]).md": text]))
        }
        try await upload(count: 1)
        let user = try site.add("A")
        for id in ids { try await site.site.type(Self.insertTwo, at: "/labs/\(id)", headers: user.headers) }
        try await upload(count: 2)
        let page = try await site.get(site.path("gradebook")).body
        #expect(page.contains("<details class=\"notice\"><summary>2 labs have changed."))
        #expect(page.ranges(of: ">Regrade</a></li>").count == 2)
    }
}
