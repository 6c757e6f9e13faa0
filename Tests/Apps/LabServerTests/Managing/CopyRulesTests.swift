import Classroom
import Storage
import StoreTestSupport
import SystemIO
import Testing

@Suite("A copied course takes the packs and rules of an earlier class")
struct CopyRulesTests {
    private static let link: JSON = ["lab": "mine/first"]

    private let site: ManagedSite
    private let teacher: ManagedSite.User
    private let earlier: LabClass
    private let due = WallTime.now() - 86_400

    /// The earlier class has had an exam on an uploaded lab, and has released its solutions.
    init() async throws {
        site = try ManagedSite()
        (teacher, earlier) = try site.launch("Grace", as: "Instructor", from: "Fall", custom: Self.link)
        try site.classes.changeClass(earlier.id) { $0.timeZone = "Asia/Tokyo" }
        try await site.upload(pack: ManagedSite.pack(), to: earlier.id, as: teacher, isHidden: true)
        var exam = Assignment(due: due)
        exam.exam = "exams/1"
        exam.opens = due - 3_600
        exam.solutions = .open
        try site.classes.changeSchedule(of: earlier.id) {
            $0.assignments["mine/first"] = exam
            $0.exams["exams/1"] = Exam(id: "exams/1", number: 1)
        }
    }

    private func preview(in labClass: LabClass, days: String = "7", as user: ManagedSite.User? = nil) async throws
        -> Site.Answer
    {
        try await site.post(
            "/classes/\(labClass.id)/copy-rules", ["do": "copy", "source": "\(earlier.id)", "days": days],
            as: user ?? teacher)
    }

    @Test func learnersWaitUntilTheCopyIsConfirmed() async throws {
        let (learner, copy) = try site.launch("Ada", from: "Spring", custom: Self.link)
        try site.launch("Grace", as: "Instructor", from: "Spring")
        #expect(try await site.get("/classes/\(copy.id)", as: teacher).body.contains("Set up the class"))
        #expect(try await preview(in: copy, days: "0").body.contains("1 due date would be in the past"))
        #expect(try await preview(in: copy, days: "9999").status == 400)
        try site.classes.assign(["sample/two": Assignment()], to: copy)
        #expect(try await site.get("/labs/sample/two", as: learner).status == 403)
        #expect(try site.classes.packs(in: copy.id).isEmpty)

        // Copying twice adds the pack once.
        for _ in 1...2 { #expect(try await site.confirm(preview(in: copy), as: teacher).status == 303) }
        let rules = try #require(try site.classes.schedule(of: copy).assignments["mine/first"])
        #expect(rules.isExam && rules.solutions == .withheld && rules.due == due + 7 * 86_400)
        #expect(rules.maxPoints != 0)
        #expect(try site.classes.packs(in: copy.id).count == 1)
        #expect(try site.classes.labClass(id: copy.id)?.timeZone == "Asia/Tokyo")
        #expect(try await [403, 404].contains(site.get("/labs/mine/first", as: learner).status))
        #expect(try await site.get("/", as: learner).body.contains("1 part. Opens "))
        #expect(try await site.get("/labs/sample/two", as: learner).status == 200)
    }

    @Test func anotherInstructorCanOpenTheClassButNotCopy() async throws {
        let (other, copy) = try site.launch("Alan", as: "Instructor", from: "Spring", custom: ["copied_from": "x,Fall"])
        try site.launch("Alan", from: "Fall")
        let (learner, path) = (try site.launch("Ada", from: "Spring").user, "/classes/\(copy.id)/copy-rules")
        #expect(try await !site.get(path, as: other).body.contains("Fall"))
        #expect(try await preview(in: copy, as: other).notice == "Choose a class that you teach.")
        try site.classes.assign(["sample/two": Assignment()], to: copy)
        #expect(try await site.get("/labs/sample/two", as: learner).status == 403)
        try await site.post(path, ["do": "open"], as: other)
        #expect(try await site.get("/labs/sample/two", as: learner).status == 200)
    }

    @Test func otherNewCoursesDoNotWait() throws {
        let links: [JSON] = [
            ["lab": "sample/two"], ["copied_from": "$Context.id.history"],
            ["lab": "mine/first", "copied_from": "Course 0"],
        ]
        for (number, link) in links.enumerated() {
            #expect(try !site.launch("Ada", from: "Course \(number)", custom: link).labClass.awaitsRules)
        }
    }

    @Test func aDueDateFromThePlatformFollowsTheNewCourse() async throws {
        try site.classes.changeSchedule(of: earlier.id) { $0.assignments["mine/first"]?.followsPlatform = true }
        let copy = try site.launch("Grace", as: "Instructor", from: "Spring", custom: Self.link).labClass
        try await site.confirm(preview(in: copy), as: teacher)
        var schedule = try site.classes.schedule(of: copy)
        schedule.setPlatformDue(due + 8 * 86_400, of: schedule.column(of: "mine/first"), now: 0)
        #expect(schedule.deadlines == ["mine/first": due + 8 * 86_400])
    }
}
