import Classroom
import Foundation
import LTI
import Storage
import StoreTestSupport
import Synchronization
import SystemIO
import Testing

@Suite("The roster comes from the platform")
struct PlatformRosterTests {
    private let course: PlatformCourse

    init() throws { course = try PlatformCourse() }

    private var roles: [String: Role] {
        get throws {
            Dictionary(
                uniqueKeysWithValues: try course.classes.members(of: course.id).map { ($0.person.name, $0.role) })
        }
    }

    private func member(_ subject: String, as role: String = "Learner", status: String = "Active") -> JSON {
        [
            "user_id": .string(subject), "name": .string(subject.capitalized), "roles": SimulatedPlatform.roles(role),
            "status": .string(status),
        ]
    }

    private func update(_ members: [JSON]) throws {
        course.platform.state.withLock { $0.members = members }
        try course.classes.request(.roster, of: course.id)
        try course.run()
    }

    @Test func allPagesArriveAfterALaunchAndThenHourly() throws {
        course.platform.state.withLock { $0.members = (1...120).map { member("u\($0)") } + [["name": "No id"]] }
        try course.launch("grace", as: "Instructor")
        try course.run()
        #expect(try roles.count == 121 && course.report.lists[.roster]?.length == 120)
        #expect(course.platform.scores.isEmpty)
        course.platform.state.withLock { $0.members[0] = member("u1", as: "Instructor") }
        try course.launch("u120")
        try course.run()
        #expect(try roles["U1"] == .learner)
        try course.run(after: 3_600)
        #expect(try roles.count == 121 && roles["U1"] == .instructor)
    }

    @Test func somebodyWhoLeavesKeepsTheirWorkButNotTheirRole() throws {
        try course.launch("grace", as: "Instructor")
        let (ada, alan): (Person, Person) = (try course.launch("ada"), try course.launch("alan", as: "Instructor"))
        try course.solve(as: alan)
        try update([member("ada"), member("bo"), member("cy"), member("alan", as: "Instructor")])
        try course.solve(as: ada)
        try course.run()
        try update([member("ada", status: "Inactive"), member("cy")])
        #expect(try roles == ["Grace": .instructor, "Ada": .learner, "Cy": .learner, "Alan": .learner])
        #expect(try course.report.left == [ada.id, alan.id] && course.classes.peopleWithoutClass().isEmpty)
        try course.solve(as: ada)
        try course.run()
        #expect(course.platform.scores.count == 1)
        try update([member("ada"), member("cy")])
        #expect(course.platform.percent(of: "ada") == 50)
    }

    @Test(
        "Moodle's launch and roster are combined, and a change of enrolment still takes effect",
        arguments: [
            // A non-editing teacher, who later becomes a student.
            (
                ["launch Instructor", "roster Learner", "launch Instructor", "roster Learner", "launch Learner"],
                "aaaal"
            ),
            // A teacher uses "Switch role to Student".
            (["roster Instructor", "launch Learner", "roster Instructor", "launch Instructor"], "iiii"),
            // A teacher becomes a student, and then a teacher again.
            (["launch Instructor", "roster Instructor", "roster Learner", "roster Learner"], "aill"),
            (["roster Learner", "launch Learner", "launch Instructor", "roster Instructor"], "llai"),
            (["roster Instructor", "roster fails", "launch Learner"], "iil"),
            // Without a roster, only a promotion makes another instructor.
            (["launch Instructor", "promote", "launch Instructor", "launch Learner"], "aiil"),
            (["roster Learner", "launch Instructor", "demote", "roster Learner"], "lall"),
        ])
    func moodleRoles(events: [String], initials: String) throws {
        let moodle = try PlatformCourse(.moodle)
        try moodle.launch("grace", as: "Instructor")
        let roles: [Role?] = try events.map { event in
            let role = String(event.dropFirst("launch ".count))
            if event.hasPrefix("launch") {
                try moodle.launch("ada", as: role)
            } else if event == "demote" || event == "promote" {
                try moodle.classes.set(
                    event == "demote" ? .learner : .instructor, of: moodle.classes.members(of: moodle.id)[0].person.id,
                    in: moodle.id, clock: 0)
            } else {
                moodle.platform.state.withLock { $0.members = role == "fails" ? [] : [member("ada", as: role)] }
                try moodle.classes.request(.roster, of: moodle.id)
                try moodle.run()
            }
            return try moodle.classes.members(of: moodle.id).first?.role
        }
        #expect(String(roles.compactMap { $0?.rawValue.first }) == initials)
    }

    @Test func onOtherPlatformsTheLatestRoleCounts() throws {
        try course.launch("ada", as: "Instructor")
        try update([member("ada")])
        #expect(try roles == ["Ada": .learner])
        try course.launch("ada", as: "Instructor")
        #expect(try roles == ["Ada": .instructor])
    }

    @Test func anEmptyOrIncompleteAnswerRemovesNobody() throws {
        try course.launch("grace", as: "Instructor")
        let members: [JSON] = (1...60).map { member("u\($0)") }
        try update(members)
        try update([])
        #expect(try roles.count == 61 && course.report.lists[.roster]?.problem != nil)
        for answer in [SimulatedPlatform.reply(500), SimulatedPlatform.reply(200, "Please sign in")] {
            course.platform.setFault { $0.url.hasSuffix("page=1") ? answer : $1() }
            try update(members)
            #expect(try roles.count == 61 && course.report.lists[.roster]?.problem != nil)
        }
        course.platform.setFault(nil)
        try course.run(after: 60)
        #expect(try course.report.lists[.roster]?.problem == nil)
    }
}
