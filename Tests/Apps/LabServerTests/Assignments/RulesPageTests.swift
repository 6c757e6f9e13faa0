import Classroom
import Storage
import TestSupport
import Testing

@testable import LabServer

@Suite("An instructor changes rules and grades")
struct RulesPageTests {
    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }

    init() throws { lab = try AssignedLab() }

    private func save(_ fields: [String: String]) async throws -> Site.Answer {
        let all = ["do": "save", "graded": "on", "hints": "on", "mode": "lab", "preview": "1"].merging(fields) { $1 }
        return try await site.post(lab.rulesPath, fields: all.map { ($0, $1) })
    }

    @Test(arguments: [
        (["opens": "2030-01-02T00:00", "due": "2030-01-01T00:00"], "due", "after the opening date"),
        (["due": "2030-01-02T00:00", "closes": "2030-01-01T00:00"], "closes", "not be before the due date"),
        (["closes": "2030-01-01T00:00"], "due", "needs a due date"),
        (["due": "2030-03-31T02:30"], "due", "clocks go forward"),
        (["due": "2030-01-01T00:00", "late-percent": "50"], "closes", "Set a closing date"),
        (["late-percent": "101"], "late-percent", "0 to 100"),
        (["late-percent": "half"], "late-percent", "whole number"),
        (["attempts": "0"], "attempts", "1 to 100"),
        (["max-points": "-1"], "max-points", "positive"), (["mode": "demo"], "mode", "at least one mode"),
    ])
    func aMistakeIsRefusedAtItsField(fields: [String: String], field: String, cause: String) async throws {
        let before = try site.schedule.assignments
        let page = try await save(fields)
        let message = page.body.firstMatch(of: try Regex("id=\"\(field)-problem\">[^<]*"))?[0].substring
        #expect(page.status == 400 && message?.contains(cause) == true)
        #expect(try site.schedule.assignments == before)
    }

    @Test func aPresetOnlyFillsInTheForm() async throws {
        let before = try site.schedule.assignments
        let page = try await save(["preset": "practice", "due": "2030-01-01T00:00"])
        for text in ["not graded", "value=\"2030-01-01T00:00\"", "Not saved yet"] {
            #expect(page.body.contains(text))
        }
        #expect(try site.schedule.assignments == before)
    }

    @Test func aChangeOfGradesIsPreviewedAndRecorded() async throws {
        try await lab.insert()
        #expect(try await save(["due": "2099-01-01T00:00"]).status == 303)
        let preview = try await save(["due": "2020-01-01T00:00", "closes": "2099-01-01T00:00", "late-percent": "50"])
        #expect(preview.body.contains("Raised: 0. Lowered: 1.") && preview.body.contains("3 of 8"))
        #expect(try lab.grade() == "6 of 8")
        try await site.confirm(preview)
        #expect(try lab.grade() == "3 of 8")
        let history = try site.classes.history(of: AssignedLab.id, for: lab.learner.person.id, in: site.classID)
        #expect(history.map { [$0.change.old, $0.change.new, $0.author] } == [["6 of 8", "3 of 8", "Teacher"]])
    }

    @Test func anOverrideSurvivesLaterWorkAndItsReasonIsEscaped() async throws {
        for fields in [[("points", "9"), ("reason", "r")], [("points", "1"), ("reason", " ")]] {
            #expect(try await site.post(lab.gradePath, fields: [("do", "set")] + fields).status == 400)
        }
        try await site.post(lab.gradePath, ["do": "set", "points": "1,5", "reason": "=1" + ManagedSite.hostileName])
        try await lab.insert()
        #expect(try lab.grade() == "1.5 of 8")
        for page in [try await site.get(lab.gradePath), try await lab.get("/assignment")] {
            #expect(page.body.contains("&lt;img") && !page.body.contains("<img src=x"))
        }
        #expect(try await site.get(site.path("grades.csv?form=details")).body.contains("'=1"))
        try await site.post(lab.gradePath, ["do": "clear"])
        #expect(try await site.get(lab.gradePath).body.contains("1.5 of 8 \u{2192} 6 of 8"))
    }

    @Test func aGradeThatWasSetOnThePlatformIsKeptInEitherDirection() async throws {
        func download(from cell: String?) async throws -> Substring? {
            let head = "Student,ID,SIS Login ID,Section,The Vault (1)\n    Points Possible,,,,8\n"
            if let cell { try await site.upload(Multipart.file("\(head)Learner 07,7,l07,A,\(cell)\n")) }
            return try await site.get(site.path("grades.csv")).body.split(separator: "\n").last?.split(separator: ",")
                .last
        }
        try await lab.insert()
        #expect(try await download(from: "") == "6")
        try await lab.type(":answer secret-answer", ":check")
        #expect(try await [download(from: "6.00"), download(from: nil)] == ["8", "8"])
        // 6 is no longer what was written last.
        #expect(try await [download(from: "0"), download(from: "6")] == ["0", "6"])
        #expect(try await site.get(site.path("grades")).body.contains("1 differs and is kept"))
        try await site.post(lab.gradePath, ["do": "excuse", "reason": "Ill"])
        #expect(try await download(from: "8") == "EX")
    }

    @Test func anEndedClassIsReadOnly() async throws {
        try await lab.insert()
        try await site.post(site.path("settings"), ["do": "end", "confirmed": "1"])
        for path in [lab.gradePath, lab.rulesPath, site.path("labs"), site.path("settings"), site.path("verify")] {
            #expect(try await site.post(path, ["do": "save"]).status == 409, "\(path)")
        }
        #expect(try await lab.get("?class=\(site.classID)").body.contains("has ended"))
        #expect(try await site.get(site.path("grades.csv")).status == 200 && site.labClass.admission == .closed)
        #expect(try await site.post(site.path("settings"), ["do": "reopen"]).status == 303)
    }

    @Test func aCopyMovesTheDatesAndWithholdsAnExamsSolutionsAgain() async throws {
        let dates = ClassDate(timeZone: "Europe/Berlin")
        let (opens, due) = (
            try dates.seconds(fieldValue: "2030-01-01T09:00"), try dates.seconds(fieldValue: "2030-01-01T18:00")
        )
        try lab.assign(.exam) { ($0.opens, $0.due, $0.solutions) = (opens, due, .open) }
        let form: KeyValuePairs = ["do": "copy", "name": "Summer", "days": "182"]
        #expect(try await site.post(site.path("settings"), form).status == 403)
        try await site.post(site.path("settings"), form, as: site.administrator)
        let copy = try #require(try site.classes.classes().last)
        let rules = try #require(try site.classes.schedule(of: copy).assignments[AssignedLab.id])
        #expect([rules.opens, rules.due].map { $0.map(dates.fieldValue) } == ["2030-07-02T09:00", "2030-07-02T18:00"])
        #expect(rules.isExam && rules.solutions == .withheld)
        #expect(try site.classes.members(of: copy.id).map(\.person.name) == ["Teacher"])
    }
}
