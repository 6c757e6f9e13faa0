import Classroom
import Foundation
import Grading
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("An exam of several labs has one form, one clock and one grade")
struct ExamFormTests {
    private let midterm: Midterm
    private var site: ManagedSite { midterm.site }

    init() async throws { midterm = try await Midterm() }

    @Test func itsPartsAddUpToOneColumn() async throws {
        try await midterm.start()
        #expect(try midterm.grade() == nil)
        try await midterm.insert(in: "own/second")
        #expect(try await site.get("/labs/own/second", as: midterm.learner).body.contains("Worth 10 points"))
        try await midterm.insert(in: "own/first")
        #expect(try midterm.grade() == "37.5 of 50")
        #expect(try midterm.grades().labs.map(\.title) == ["Midterm"])
        #expect(
            try await site.get(site.path("grades.csv?form=plain")).body.contains("learner,\(midterm.exam.id),total"))
        let details = try midterm.grades().details(roster: nil).rows.dropFirst().map { Array($0[3...5]) }
        #expect(
            details == [
                ["Midterm", "37.5", "50"], ["Midterm: The Vault", "30", "40"], ["Midterm: The Vault", "7.5", "10"],
            ])

        try await site.post(midterm.gradePath(), ["do": "set", "points": "45", "reason": "Oral exam"])
        #expect(try midterm.grade() == "45 of 50")
        #expect(try await site.get(midterm.gradePath()).body.contains("Grade: 37.5 of 50 \u{2192} 45 of 50"))
    }

    @Test func oneClockEndsEveryPart() async throws {
        try await midterm.start()
        try midterm.pass(minutes: 61)
        for lab in Midterm.labs { #expect(try await site.get("/labs/\(lab)", as: midterm.learner).status == 403) }
        #expect(try midterm.grade() == "0 of 50")
        try await midterm.start()
        #expect(try await site.get("/labs/own/first", as: midterm.learner).status == 403)
    }

    @Test func removingALabOrShorteningItAsksFirst() async throws {
        try await midterm.start()
        try await midterm.insert(in: "own/first")
        try midterm.pass(minutes: 20)
        let shorter = try await midterm.save(["minutes": "10"]).body
        #expect(shorter.contains("1 learner is sitting “Midterm”, and will lose time."))
        #expect(shorter.contains("Lowered: 1."))
        let question = try await midterm.save(labs: ["own/second"], [:])
        #expect(question.body.contains("will not count"))
        #expect(question.body.contains("30 of 50"))
        #expect(try midterm.grade() == "30 of 50")
        try await midterm.confirm(question)
        #expect(try midterm.grades().labs.map(\.maxPoints) == [10])
        try await midterm.confirm(midterm.save([:]))
        #expect(try midterm.grade() == "30 of 50")
    }

    @Test func aDeletedExamLeavesNoClockAndNoWork() async throws {
        try await midterm.start()
        try await midterm.insert(in: "own/first")
        try midterm.pass(minutes: 61)
        try await midterm.confirm(site.post(midterm.room + "/rules", ["do": "delete"]), with: "Delete")
        #expect(try midterm.grades().labs.isEmpty)
        try await midterm.save([:], at: site.path("new-exam"))
        try await midterm.start()
        #expect(try await site.get("/labs/own/first", as: midterm.learner).version == "\(1 << 44)")
    }

    @Test func badInputSavesNothingAndKeepsTheForm() async throws {
        let before = try site.schedule
        for (labs, change, message) in [
            ([], [:], "Tick at least one lab"), (["own/none"], [:], "no such lab"),
            (Midterm.labs, ["title": " "], "Enter a title"),
            (Midterm.labs, ["minutes": ""], "Enter a time limit"), (Midterm.labs, ["minutes": "0"], "1 to 10080"),
            (Midterm.labs, ["checks": "100"], "0 to 99 Checks"),
            (Midterm.labs, ["opens": ""], "needs an opening date"),
            (Midterm.labs, ["due": "2019-01-01T00:00"], "after the opening"),
            (Midterm.labs, ["due": "2030-03-31T02:30"], "clocks go forward"),
            (Midterm.labs, ["worth-own/first": "0"], "positive"),
            (Midterm.labs, ["worth-own/first": "many"], "must be a number"),
        ] as [([String], [String: String], String)] {
            let page = try await midterm.save(labs: labs, change.merging(["worth-own/second": "12"]) { $1 })
            #expect(try #require(page.notice).contains(message))
            #expect(page.body.contains("value=\"12\""))
        }
        #expect(
            try await midterm.save([:], at: site.path("new-exam")).notice == "“The Vault”: It is part of another exam.")
        #expect(try site.schedule == before)
    }

    @Test func itsTitleStaysText() async throws {
        try await midterm.save(["title": ManagedSite.hostileName, "start-code": "on"])
        var pages = [try await site.get("/", as: midterm.learner).body]
        try await midterm.start(code: #require(try midterm.exam.startCode).characters)
        for path in try [midterm.path, "/labs/own/first"] {
            pages.append(try await site.get(path, as: midterm.learner).body)
        }
        let staff =
            try ["", "/rules", "/code"].map { try midterm.room + $0 }
            + ["", "labs", "rules", "gradebook"].map(site.path)
        for path in try staff + [midterm.gradePath()] { pages.append(try await site.get(path).body) }
        for page in pages {
            #expect(page.contains("&lt;img src=x"))
            #expect(!page.contains("<img src=x"))
        }
    }

    @Test func theListOfLabsAndHomeworkLeniencyLeaveItAlone() async throws {
        let before = try midterm.sitting()
        try await site.post(site.path("labs"), ["do": "save", "due-sample/shop": "2098-01-01T00:00"])
        try await site.post(site.path("extensions"), ["do": "extend", "person": midterm.learner.id, "days": "7"])
        try await site.post(site.path(of: midterm.learner), ["do": "allowance", "extra-days": "3"])
        #expect(try site.schedule.extensions.values.flatMap(\.keys) == ["sample/shop"])
        #expect(try midterm.sitting() == before)
    }

    @Test func aMergeKeepsTheClockAndTheWorkOfOneAccount() async throws {
        let second = try site.add("Learner 7")
        try await midterm.start()
        try await midterm.insert(in: "own/second")
        try midterm.pass(minutes: 61)
        try await midterm.start(as: second)
        try await midterm.insert(in: "own/first", as: second)
        let merge = [("do", "merge"), ("into", midterm.learner.id)]
        #expect(try await site.post(site.path(of: second), fields: merge).body.contains("Whose attempt counts?"))
        try await midterm.confirm(
            site.post(site.path(of: second), fields: merge + [("counts-\(midterm.exam.id)", second.id)]), with: "Merge")
        #expect(try midterm.grade() == "30 of 50")
    }
}
