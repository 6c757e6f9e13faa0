import Classroom
import Foundation
import LTI
import Storage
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
            "user_id": .string(subject), "name": .string(subject.capitalized), "roles": PlatformCourse.roles(role),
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
