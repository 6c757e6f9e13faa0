import Classroom
import Foundation
import Grading
import LabFormat
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Decisions of staff are previewed, recorded, and never overwrite a newer change")
struct DecisionTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    @Test func aStaleListOfLabsKeepsANewerExam() async throws {
        try site.classes.setAssignments([:], of: site.classID, hasAllLabs: false)
        let (path, page) = (site.path("labs"), try await site.get(site.path("labs")))
        try lab.assign(.exam)
        #expect(try await lab.save(page, at: path, ["lab": "sample/shop"]).status == 303)
        #expect(try site.schedule.labs == ["sample/shop", AssignedLab.id] && lab.rules?.isExam == true)
        let rules = try lab.rules
        try await lab.save(page, at: path, ["due-\(AssignedLab.id)": "2098-01-01T00:00"])
        #expect(try lab.rules == rules)
    }

    @Test func staleRulesSaveOnlyWhatWasEdited() async throws {
        let page = try await site.get(lab.rulesPath)
        try await lab.saveRules(["hints": "", "attempts": "2"])
        #expect(try await lab.save(page, at: lab.rulesPath, ["attempts": "3"]).status == 409)
        try await lab.save(page, at: lab.rulesPath, ["solutions": "withheld"])
        let rules = try #require(try lab.rules)
        #expect(!rules.hasHints && rules.maxAttempts == 2 && rules.solutions == .withheld)
        #expect(try await site.get(lab.rulesPath).body.contains("Homework preset in attempts, hints and solutions."))
    }

    @Test func theOtherFormsRefuseToOverwrite() async throws {
        try lab.assign(.homework)
        for (path, fields, name) in [
            (lab.gradePath, ["do": "set", "reason": "r"], "points"),
            (site.path(of: lab.learner), ["do": "allowance"], "extra-days"),
            (site.path("extensions"), ["do": "extend", "person": lab.learner.id], "days"),
            (site.path("settings"), [:], "name"),
        ] {
            let page = try await site.get(path)
            for (value, status) in [("1", 303), ("2", 409)] {
                #expect(
                    try await lab.save(page, at: path, fields.merging([name: value]) { $1 }).status == status, "\(path)"
                )
            }
        }
    }

    @Test func anOutdatedPreviewIsShownAgain() async throws {
        try await lab.insert()
        let first = try await lab.saveRules(["max-points": "16"])
        try await lab.type(":answer secret-answer", ":check")
        let second = try await site.confirm(first)
        #expect(second.body.contains("16 of 16") && second.notice?.contains("since your preview") == true)
        #expect(try lab.grade() == "8 of 8")
        try await site.confirm(second)
        #expect(try lab.grade() == "16 of 16")
    }

    @Test func theHistoryOutlastsTheMembership() async throws {
        try await site.post(lab.gradePath, ["do": "set", "points": "4", "reason": "r"])
        try await site.confirm(lab.saveRules(["max-points": "20"]))
        try await site.confirm(site.post(site.path(of: lab.learner), ["do": "remove"]))
        let history = try site.classes.history(of: AssignedLab.id, for: lab.learner.person.id, in: site.classID)
        #expect(history.map(\.change.new) == ["no grade", "10 of 20", "4 of 8"])
    }

    @Test func anExcusedLabIsLeftOutOfTheTotal() async throws {
        try await lab.insert()
        try await site.post(
            site.path("people/\(lab.learner.id)/grades/sample/shop"), ["do": "excuse", "reason": "Ill"])
        #expect(try await site.get(site.path("gradebook")).body.contains("6 <small>of 8</small>"))
        #expect(try await site.get(site.path("grades.csv")).body.hasSuffix(",6,8\n"))
    }

    @Test(arguments: [true, false])
    func aFirstDueDateLimitsTheModesToThoseOfTheCourse(onRulesPage: Bool) async throws {
        try await lab.save(site.get(site.path("labs")), at: site.path("labs"), [:])
        let challenge = "/labs/sample/extra?mode=challenge"
        #expect(try await site.get(challenge, as: lab.learner).status == 200)
        let (path, field) =
            onRulesPage ? (site.path("labs/sample/extra"), "due") : (site.path("labs"), "due-sample/extra")
        try await lab.save(site.get(path), at: path, [field: "2098-01-01T00:00"])
        #expect(try await site.get(challenge, as: lab.learner).status == 403)
    }

    @Test func aCopyWithholdsTheSolutionsOfHomework() throws {
        try lab.assign(.homework) { $0.solutions = .open }
        let copy = try site.classes.copy(site.labClass, named: "Next", days: 364, clock: 0)
        #expect(try site.classes.schedule(of: copy).assignments[AssignedLab.id]?.solutions == .afterClose)
    }
}
