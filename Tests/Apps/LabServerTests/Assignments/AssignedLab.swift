import Classroom
import Grading
import LabEngine
import LabHosting
import LabLibrary
import SQLDatabase
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer
@testable import LabSites

/// A class with one learner, and a lab whose hints, solutions and answers all contain "secret".
final class AssignedLab {
    enum Kind {
        case practice, homework, exam
    }

    static let id = "sample/vault"
    static let path = "/labs/\(id)"
    static let text = """
        ---
        title: The Vault
        difficulty: beginner
        minutes: 5
        modes: [lab, demo, challenge]
        sandbox: { shards: 1 }
        ---
        ## Fill it
        ```step
        minutes: 5
        points: 8
        ```
        ```shell
        db.items.insertOne({ _id: {{"secret-blank" | a name}} })
        ```
        ```quiz points=2
        ask: Which one?
        text: secret-answer
        ```
        ```check points=6 "An item"
        db.items.countDocuments() == 1   // There is no item.
        ```
        ```hint
        Use the secret-hint.
        ```
        ```shell solution
        db.items.insertOne({ _id: "secret-solution" })
        ```
        """

    let managed: ManagedSite
    let learner: ManagedSite.User

    init(_ text: String = AssignedLab.text, adding step: String = "") throws {
        let course = "---\ntitle: Vaults\nlabs: [\(Self.id)]\nmodes: [lab, challenge, demo]\n---\n"
        managed = try ManagedSite(files: ["\(Self.id).md": text + step, "courses/vaults.md": course])
        learner = try managed.add("Learner 07")
    }

    var rulesPath: String { managed.path("labs/\(Self.id)") }
    var gradePath: String { managed.path("people/\(learner.id)/grades/\(Self.id)") }

    /// The learner's page, if the lab is an exam.
    var examPath: String { "/exams/\(managed.classID)/1" }

    /// By default it opened an hour ago, and is due in a week. An exam has the id of the lab, and takes ten minutes.
    func assign(_ kind: Kind, in classID: ClassID? = nil, _ change: (inout Assignment) -> Void = { _ in }) throws {
        let lab = try managed.site.labs.edition(of: Self.id).lab
        let exam = kind == .exam ? Exam(id: Self.id, number: 1) : nil
        let preset: Assignment.Preset = kind == .practice ? .practice : .homework
        var rules = exam?.rules(for: lab, courses: []) ?? Assignment().applying(preset, to: lab, courses: [])
        rules.opens = WallTime.now() - 3_600
        rules.due = WallTime.now() + 7 * 86_400
        rules.minutes = exam.map { _ in 10 }
        change(&rules)
        try managed.classes.changeSchedule(of: classID ?? managed.classID) {
            $0.assignments[Self.id] = rules
            $0.exams[Self.id] = exam
        }
    }

    /// Leaves the class without assignments, and the lab open to the learner.
    func unassign(in classID: ClassID? = nil) throws {
        try managed.classes.setAssignments([:], of: classID ?? managed.classID, hasAllLabs: false)
        try managed.classes.keepOpen(Self.id, for: learner.person.id, in: classID ?? managed.classID)
    }

    var rules: Assignment? { get throws { try managed.schedule.assignments[Self.id] } }

    /// Sends the form of a staff page as it was loaded, with some fields changed. An empty value unticks a box.
    @discardableResult
    func save(_ page: Site.Answer, at path: String, _ changes: [String: String]) async throws -> Site.Answer {
        let shown = page.hidden("shown")
        let kept = FormFields(shown).pairs.filter { changes[$0.name] == nil }.map { ($0.name, $0.value) }
        let edited = changes.filter { !$0.value.isEmpty }.map { ($0.key, $0.value) }
        return try await managed.post(
            path, fields: kept + edited + [("do", "save"), ("preview", "1"), ("shown", shown)])
    }

    @discardableResult
    func saveRules(_ changes: [String: String]) async throws -> Site.Answer {
        try await save(managed.get(rulesPath), at: rulesPath, changes)
    }

    /// Another class of the learner, which has all labs.
    func joinSecondClass() throws -> ClassID {
        let other = try managed.classes.addClass(named: "Spring", labs: managed.site.labs.library.ids()).id
        try managed.classes.set(.learner, of: learner.person.id, in: other, clock: 0)
        return other
    }

    func get(_ suffix: String = "") async throws -> Site.Answer {
        try await managed.get(Self.path + suffix, as: learner)
    }

    /// Sends a form of the page as it is now.
    @discardableResult
    func send(_ fields: [String: String], _ query: String = "") async throws -> Site.Answer {
        if fields["do"] == "start", try rules?.isExam ?? false {
            let answer = try await managed.post(examPath, [:], as: learner)
            _ = try await get(query)
            return answer
        }
        let version = try await get(query).version
        return try await managed.site.post(
            Self.path + query, fields.merging(["n": version]) { $1 }, headers: learner.headers,
            isFetched: fields["do"] != "start")
    }

    func type(_ lines: String..., query: String = "") async throws {
        for line in lines { try #require(try await send(["do": "line", "line": line], query).status == 200) }
    }

    /// Earns 6 of 8 points.
    func insert(query: String = "") async throws { try await type("db.items.insertOne({})", ":check", query: query) }

    /// Such as "6 of 8".
    func grade(in classID: ClassID? = nil) throws -> String? {
        let labClass = try #require(try managed.classes.labClass(id: classID ?? managed.classID))
        return try managed.site.labs.grader(of: labClass).grades(of: labClass).rows.first?.grades[Self.id]?.text
    }

    /// Ends the ten minutes of the learner's exam. Their work so far is in time.
    func endExamTime() throws {
        try managed.site.host.store.write {
            try $0.execute(sql: "UPDATE exam_start SET started = ?", arguments: [WallTime.now() - 600])
            try DataStore.markSchedulesChanged($0)
        }
        TestClock.tick()
    }

    /// Makes the learner's attempts and the start of their exam this much older.
    func age(by seconds: Int64) throws {
        try managed.site.host.store.write {
            try $0.execute(
                sql: "UPDATE attempt SET began = began - ?1; UPDATE exam_start SET started = started - ?1",
                arguments: [seconds])
            try DataStore.markSchedulesChanged($0)
        }
    }
}
