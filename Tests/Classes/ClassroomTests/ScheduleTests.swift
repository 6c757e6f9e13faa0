import Classroom
import Storage
import StoreTestSupport
import TestSupport
import Testing

@Suite struct ScheduleTests {
    private let classes: ClassStore
    private let id: ClassID
    private let ada: Person

    init() throws {
        classes = ClassStore(try TestStore.open())
        id = try classes.addClass(named: "Databases", clock: 1).id
        ada = try #require(try classes.addMember(named: "Ada", to: id, clock: 1))
    }

    private func schedule() throws -> Schedule { try classes.schedule(of: #require(try classes.labClass(id: id))) }

    @Test("A new class has no labs, until some are chosen")
    func labs() throws {
        #expect(try schedule().labs.isEmpty)
        try classes.setAssignments(["t/a": nil, "t/b": 100], of: id, hasAllLabs: false)
        #expect(try schedule().contains("t/a") && !schedule().contains("t/any"))
        #expect(try schedule().deadlines == ["t/b": 100])
    }

    @Test("An extension is for one person, and never shortens the time")
    func extensions() throws {
        try classes.setAssignments(["t/a": 100, "t/b": 300, "t/c": nil], of: id)
        try classes.changeSchedule(of: id) { $0.extensions[ada.id] = ["t/a": 200, "t/b": 200, "t/c": 200] }
        #expect(try ["t/a", "t/b", "t/c"].map { try schedule().deadline(of: $0, for: ada.id) } == [200, 300, nil])
        #expect(try schedule().deadline(of: "t/a", for: PersonID(number: ada.id.number + 1)) == 100)
        try classes.setExtension(nil, of: "t/a", for: ada.id, in: id)
        #expect(try schedule().deadline(of: "t/a", for: ada.id) == 100)
    }

    @Test("An assignment has closed for everybody after the last extension, extra day and platform date")
    func lastClose() throws {
        let day: Int64 = 86_400
        var schedule = try schedule()
        var rules = Assignment(due: 10 * day)
        rules.followsPlatform = true
        (schedule.assignments["t/a"], schedule.labClass.timeZone) = (rules, "UTC")
        schedule.allowances = [1: Allowance(extraDays: 5), 2: Allowance(extraDays: 3)]
        schedule.platformDues = [1: ["t/a": 3 * day]]
        #expect(schedule.lastClose(of: "t/a") == 13 * day)
        schedule.extensions = [3: ["t/a": 14 * day], 4: ["t/b": 20 * day]]
        #expect(schedule.lastClose(of: "t/a") == 14 * day)
    }

    @Test("A person works on a lab for the newest of their classes that has it")
    func enrolment() throws {
        let newer = try classes.addClass(named: "Advanced", clock: 2).id
        try classes.set(.learner, of: ada.id, in: newer, clock: 2)
        try classes.setAssignments(["t/a": 100, "t/b": 100], of: id, hasAllLabs: false)
        try classes.setAssignments(["t/b": nil], of: newer, hasAllLabs: false)
        try classes.setExtension(150, of: "t/a", for: ada.id, in: id)
        let found: [Enrolment?] = try ["t/a", "t/b", "t/c"].map { try classes.enrolment(of: ada, lab: $0) }
        #expect(found.map { $0?.classID } == [id, newer, nil])
        #expect(found.map { $0?.cutoffs.due } == [150, nil, nil])
    }

    @Test("A salt depends on the class, the person and the lab, and survives a rename and a new join code")
    func salt() throws {
        let (first, second) = (try #require(try classes.labClass(id: id)), try classes.addClass(named: "B", clock: 2))
        let salt = first.salt(learner: "Ada", lab: "t/a")
        let others = [
            second.salt(learner: "Ada", lab: "t/a"), first.salt(learner: "Bo", lab: "t/a"),
            first.salt(learner: "Ada", lab: "t/b"),
        ]
        #expect(!others.contains(salt))
        try classes.progress.rename(person: ada.id, to: "Ada L")
        try classes.replaceCode(of: id)
        try classes.setAssignments(["t/a": nil], of: id)
        #expect(try classes.enrolment(of: #require(try classes.progress.person(id: ada.id)), lab: "t/a")?.salt == salt)
    }
}
