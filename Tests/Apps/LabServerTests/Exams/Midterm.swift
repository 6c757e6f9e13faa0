import Classroom
import Grading
import SQLDatabase
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

/// An exam of 60 minutes on two of the server's own labs, which are worth 40 and 10 points. It is open.
final class Midterm {
    static let labs = ["own/first", "own/second"]
    static let rules = [
        "title": "Midterm", "opens": "2020-01-01T09:00", "due": "2098-01-01T11:00", "minutes": "60",
        "worth-own/first": "40", "worth-own/second": "10",
    ]

    let site: ManagedSite
    let learner: ManagedSite.User
    let assistant: ManagedSite.User

    init(labs: [String] = Midterm.labs, _ changes: [String: String] = [:], listsShippedLabs: Bool = false) async throws
    {
        site = try ManagedSite(
            files: Dictionary(uniqueKeysWithValues: Self.labs.map { ("\($0).md", AssignedLab.text) }),
            listsShippedLabs: listsShippedLabs)
        try site.classes.changeSchedule(of: site.classID) { $0.assignments = [:] }
        learner = try site.add("Learner 07")
        assistant = try site.add("Assistant", as: .assistant)
        let answer = try await save(labs: labs, changes, at: site.path("new-exam"))
        try #require(answer.status == 303, "\(answer.notice ?? "")")
    }

    var exam: Exam { get throws { try #require(try site.schedule.orderedExams.first) } }
    var path: String { get throws { try "/exams/\(site.classID)/\(exam.number)" } }
    var room: String { get throws { try site.path("exams/\(exam.number)") } }

    func gradePath(of user: ManagedSite.User? = nil) throws -> String {
        try site.path(of: user ?? learner) + "/grades/\(exam.id)"
    }

    func sitting(of user: ManagedSite.User? = nil) throws -> ExamSitting {
        try ExamSitting(exam, of: (user ?? learner).person.id, in: site.schedule)
    }

    /// Sends the exam's form.
    @discardableResult
    func save(labs: [String] = Midterm.labs, _ changes: [String: String], at path: String? = nil) async throws
        -> Site.Answer
    {
        let fields = Self.rules.merging(changes) { $1 }.map { ($0, $1) } + labs.map { ("lab", $0) }
        return try await site.post(path ?? "\(room)/rules", fields: fields + [("do", "save"), ("preview", "1")])
    }

    func confirm(_ question: Site.Answer, with button: String = "Save") async throws {
        try await site.site.confirm(question, with: button, headers: site.instructor.headers)
    }

    @discardableResult
    func start(code: String = "", as user: ManagedSite.User? = nil) async throws -> Site.Answer {
        try await site.post(path, ["start-code": code], as: user ?? learner)
    }

    /// Earns three quarters of a part.
    func insert(in lab: String, as user: ManagedSite.User? = nil) async throws {
        _ = try await site.site.type(
            "db.items.insertOne({})", ":check", at: "/labs/\(lab)", headers: (user ?? learner).headers)
    }

    func grades() throws -> ClassGrades { try site.site.labs.grader(of: site.labClass).grades(of: site.labClass) }

    func grade(of user: ManagedSite.User? = nil) throws -> String? {
        try grades().rows.first { $0.member.person.id == (user ?? learner).person.id }?.grades[exam.id]?.text
    }

    /// Moves everybody's start and adjustments into the past.
    func pass(minutes: Int64) throws {
        try site.classes.progress.write { db in
            try db.execute(
                sql: """
                    UPDATE attempt SET began = began - ?1; UPDATE exam_start SET started = started - ?1;
                    UPDATE exam_adjustment SET made = made - ?1, earliest_end = earliest_end - ?1
                    """,
                arguments: [minutes * 60])
            try DataStore.markSchedulesChanged(db)
        }
    }

    /// Closes the exam's window, but no learner's own.
    func close() throws {
        let id = try exam.id
        try site.classes.changeSchedule(of: site.classID) { $0.changeRules(of: id) { $0.due = WallTime.now() - 1 } }
    }
}
