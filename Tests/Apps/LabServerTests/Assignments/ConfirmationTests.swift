import Classroom
import Grading
import LabHosting
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("A preview of changed grades is saved by its own button")
struct ConfirmationTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    /// Presses a button that must lead to a confirmation, and confirms it.
    private func change(
        _ button: String, on path: String, _ fields: [String: String] = [:], confirming: String = "Save"
    ) async throws {
        let headers: [String: String] = site.administrator.headers
        let page = try await site.site.get(path, headers: headers)
        let question = try await site.site.press(button, on: page, filling: fields, headers: headers)
        try await site.site.confirm(question, with: confirming, headers: headers)
    }

    @Test func dueDatesAndExtraDays() async throws {
        try await lab.insert()
        try lab.assign(.homework) { $0.due = WallTime.now() - 600 }
        try await change("Extend", on: site.path("extensions"), ["person": lab.learner.id, "days": "1"])
        #expect(try lab.grade() == "6 of 8")
        try await change("Remove", on: site.path("extensions"))
        #expect(try lab.grade() == "0 of 8")
        try await change("Save", on: site.path(of: lab.learner), ["extra-days": "1"])
        #expect(try lab.grade() == "6 of 8")
        try lab.assign(.homework) { $0.opens = nil }
        try await change("Save", on: site.path("labs"), ["due-\(AssignedLab.id)": "2020-01-01T00:00"])
        #expect(try lab.grade() == "0 of 8")
    }

    @Test func aRetakeWhileTheClockRuns() async throws {
        try lab.assign(.exam)
        try await lab.send(["do": "start"])
        try await lab.insert()
        try await change("Allow a retake", on: lab.gradePath, ["due": "2098-01-01T00:00"])
        #expect(try lab.grade() == "6 of 8")
    }

    @Test func workFromAnotherClass() async throws {
        try await lab.insert()
        let other: ClassID = try lab.joinSecondClass()
        let path = "/classes/\(other)/people/\(lab.learner.id)/grades/\(AssignedLab.id)"
        try await change("Accept", on: path)
        #expect(try lab.grade(in: other) == "6 of 8")
        try await change("Stop accepting", on: path)
        #expect(try lab.grade(in: other) == "no grade")
    }

    @Test func endingAndReopening() async throws {
        try await lab.insert()
        try await change("End class", on: site.path("settings"), confirming: "End class")
        #expect(try site.labClass.ended != nil)
        try site.classes.setEnded(WallTime.now() - 600, of: site.classID)
        try await change("Reopen class", on: site.path("settings"))
        #expect(try lab.grade() == "6 of 8")
    }

    @Test func endingWarnsOfWorkThatWillBeMissed() async throws {
        try lab.assign(.homework) { $0.due = nil }
        #expect(try await site.post(site.path("settings"), ["do": "end"]).body.contains("No grade changes."))
        try lab.assign(.homework) { $0.due = WallTime.now() + 600 }
        let question = try await site.post(site.path("settings"), ["do": "end"])
        #expect(question.body.contains("will close early, and 1 learner without a grade will get 0."))
    }

    @Test func assigningAPack() async throws {
        try site.classes.setAssignments([:], of: site.classID, hasAllLabs: false)
        try await site.upload(pack: ManagedSite.pack())
        try site.classes.keepOpen("mine/first", for: lab.learner.person.id, in: site.classID)
        try await site.site.type(
            "db.items.insertOne({ _id: 1 })", ":check", at: "/labs/mine/first", headers: lab.learner.headers)
        try await change("Assign all as Homework", on: site.latestPack)
        #expect(try site.schedule.labs.contains("mine/first"))
    }
}
