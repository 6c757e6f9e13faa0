import Classroom
import Grading
import LabEngine
import LabFormat
import LabLibrary
import Storage
import Testing

@Suite("Whose work is submitted, and which files it may replace")
struct SubmittingTests {
    private let room: Classroom

    init() throws { room = try Classroom() }

    @Test("Work outside a course is submitted for it, unless it breaks the course's rules")
    func course() throws {
        try room.play("Bo")
        try room.play("Bo", lab: "t/more", mode: .challenge)
        let work = try LearnerWork(of: "Bo", store: room.store, library: room.library, course: "both")
        #expect(try work.courseLabs() == ["t/base"])
        #expect(failure { try work.attempts(on: "t/more") }.contains("the course requires lab mode"))
    }

    @Test("Work without a name can be submitted under one if there are no named learners")
    func alone() throws {
        try room.play("me")
        #expect(try room.prepare("Bo").session.points == 3)
    }

    @Test("Among named learners it has to be claimed, and only one of them can claim it")
    func claimed() throws {
        try room.play("me")
        try room.play("Bo", lab: "t/more")
        for name in ["Nobody", "Bo"] { #expect(failure { try room.prepare(name) }.hasSuffix("with --claim.")) }
        #expect(try room.prepare("Ann", unnamed: .claim(clock: 1)).session.points == 3)
        #expect(failure { try room.prepare("Bo", unnamed: .claim(clock: 1)) }.hasSuffix("already been claimed by Ann."))
        #expect(failure { try room.prepare("Bo") }.hasPrefix("Bo has no work on t/base. Start with"))
        let path = try room.submit("Ann").path
        let table = try GradebookExport(room.verify(), roster: nil, options: GradebookOptions())
        #expect(table.remarks == ["Counted, but recorded without a name: Ann (\(path))."])
    }

    @Test("Merged work counts for a course, and its file has only attempts that verify under the same name")
    func merged() throws {
        try room.play("Lou", [.hint] + Classroom.solved)
        try room.play("Laptop", clock: Classroom.monday + 60)
        let people = try ["Laptop", "Lou"].map(room.store.existingPerson(named:))
        try room.store.merge(person: people[0].id, into: people[1].id)
        let courses = try ProgressReport(store: room.store, library: room.library).courses()
        #expect(courses.map { "\($0.learner) \($0.points)" } == ["Lou 3"])
        let submission = try room.prepare("Lou", course: "both")
        #expect(submission.remarks(dataOptions: []).last?.hasPrefix("1 other attempt could not be included") == true)
        #expect(try room.submit("Lou").path == room.path("in/lou-t-base.submission"))
        let file = try #require(room.verify().first)
        #expect(file.verification.learner == "Laptop" && file.points == 3 && file.otherAttempts == nil)
        #expect(file.otherHelp?.map(\.hints) == [1])
    }

    @Test("Learners with similar names get a file each, every time")
    func similarNames() throws {
        for name in ["Jo Ann", "Jo-Ann"] { try room.play(name) }
        let paths = try ["Jo Ann", "Jo-Ann", "Jo-Ann", "Jo Ann"].map { try room.submit($0).path }
        #expect(paths == ["", "-2", "-2", ""].map { room.path("in/jo-ann-t-base\($0).submission") })
        #expect(
            try SubmissionTarget.folder(room.path("in/")).write(room.prepare("Jo-Ann"), force: true).path == paths[1])
        #expect(try Set(room.verify().map(\.verification.learner)) == ["Jo Ann", "Jo-Ann"])
    }

    @Test("Worse work is written beside better work")
    func worse() throws {
        try room.play("Bo")
        try room.play("Bo", [.check], mode: .challenge)
        try room.submit("Bo")
        #expect(try room.submit("Bo", mode: .challenge).remark?.hasSuffix("is a better submission (3 points).") == true)
        #expect(try room.verify().map(\.points).sorted() == [0, 3])
    }

    @Test("A named file is only replaced by the same learner's work that is at least as good, or by force")
    func namedFile() throws {
        try room.play("Bo")
        try room.play("Bo", [.check], mode: .challenge)
        try room.play("Bo", lab: "t/more")
        try room.play("Ann")
        let target = SubmissionTarget.file(room.path("work"))
        for _ in 1...2 { _ = try target.write(room.prepare("Bo")) }
        #expect(failure { try target.write(room.prepare("Ann")) }.contains("is a submission by Bo."))
        #expect(failure { try target.write(room.prepare("Bo", lab: "t/more")) }.contains("is a submission for t/base."))
        #expect(failure { try target.write(room.prepare("Bo", mode: .challenge)) }.contains("is a better submission"))
        #expect(try room.read("work") == room.prepare("Bo").text)
        _ = try target.write(room.prepare("Ann"), force: true)
        #expect(try room.read("work") == room.prepare("Ann").text)
    }
}
