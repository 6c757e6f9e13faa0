import Classroom
import Foundation
import Grading
import LabHosting
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Work for a whole class does not hold the store's write lock")
struct WriteLockTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    /// Doubles the maximum. `meanwhile` runs once, between grading and saving.
    private func doubleMaximum(meanwhile: () throws -> Void) throws {
        var isFirst = true
        try site.site.labs.grader(of: site.labClass).recordingChanges(
            in: site.classID, by: nil, reason: "Rules", now: 0
        ) {
            try site.classes.changeSchedule(of: site.classID) { $0.assignments[AssignedLab.id]?.maxPoints = 16 }
        } review: { _ in
            if isFirst { try meanwhile() }
            isFirst = false
        }
    }

    private func history() throws -> [[String]] {
        try site.classes.history(of: AssignedLab.id, for: lab.learner.person.id, in: site.classID).reversed()
            .map { [$0.change.old, $0.change.new] }
    }

    @Test func anotherClassWritesWhileADecisionIsGraded() async throws {
        try await lab.insert()
        let (classes, written) = (site.classes, DispatchSemaphore(value: 0))
        try doubleMaximum {
            Thread.detachNewThread { if (try? classes.addClass(named: "Other", clock: 0)) != nil { written.signal() } }
            #expect(written.wait(timeout: .now() + .seconds(testTimeoutSeconds)) == .success)
        }
        #expect(try history() == [["6 of 8", "12 of 16"]])
    }

    @Test func theHistoryAccountsForADecisionInBetween() async throws {
        try await lab.insert()
        try doubleMaximum {
            try site.site.labs.grader(of: site.labClass).setOverride(
                GradeOverride(share: 0.5, reason: "Oral exam"), of: AssignedLab.id, for: lab.learner.person.id,
                in: site.labClass, by: site.instructor.person.id, now: 0)
        }
        #expect(try history() == [["6 of 8", "4 of 8"], ["4 of 8", "8 of 16"]])
    }

    @Test func aClassIsDeletedAFewLearnersAtATime() async throws {
        for number in 1...2 * DataStore.peoplePerTransaction { try site.add("Learner \(100 + number)") }
        // This reference makes the last transaction fail.
        try site.classes.progress.write {
            try $0.execute(
                sql: "CREATE TABLE pin (class BIGINT REFERENCES class(id)); INSERT INTO pin SELECT id FROM class")
        }
        #expect(throws: StoreError.self) { try site.classes.deleteClass(site.classID) }
        #expect(try site.names == ["Teacher"])
        #expect(try await site.get(site.path("gradebook")).body.contains("deletion of this class has not finished"))
        #expect(try await site.get("/classes").body.contains("Partly deleted"))
        #expect(try site.classes.labClass(id: site.classID)?.admission == .closed)
        try site.classes.progress.write { try $0.execute(sql: "DROP TABLE pin") }
        #expect(try site.classes.deleteClass(site.classID).map(\.name) == ["Teacher"])
    }
}
