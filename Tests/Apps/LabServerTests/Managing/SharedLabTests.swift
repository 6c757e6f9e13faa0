import Classroom
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("A lab that is in two courses")
struct SharedLabTests {
    private static let shared = "sample/two"
    private static let early = "2090-10-02T18:00"
    private static let late = "2090-11-06T18:00"

    private let site: ManagedSite

    init() throws {
        let extras = "---\ntitle: Extras\nplace: 2\nlabs: [sample/two, sample/extra]\nmodes: [lab]\n---\n"
        site = try ManagedSite(files: ["courses/extras.md": extras])
    }

    /// Sends the page's form without its script.
    @discardableResult
    private func save(_ changes: [String: String]) async throws -> Site.Answer {
        try await site.site.press(
            "Save", on: site.get(site.path("labs")), filling: changes, headers: site.instructor.headers)
    }

    private func due(of lab: String) throws -> String? {
        try site.schedule.deadlines[lab].map(ClassDate(timeZone: "Europe/Berlin").fieldValue)
    }

    @Test(
        "It keeps the date of the course that has assigned it",
        arguments: [("shops", "extras", "sample/extra"), ("extras", "shops", "sample/shop")], [true, false])
    func secondCourse(order: (first: String, second: String, ownLab: String), hasAllLabs: Bool) async throws {
        try site.classes.setAssignments([:], of: site.classID, hasAllLabs: hasAllLabs)
        try await save(["course-due-\(order.first)": Self.early])
        try await save(["course-due-\(order.second)": Self.late])
        #expect(try due(of: Self.shared) == Self.early)
        #expect(try due(of: order.ownLab) == Self.late)
        #expect(try await site.get(site.path("labs")).body.contains("Due Mon 2 Oct 2090, 18:00"))

        try await save(["course-due-\(order.first)": "2090-12-04T18:00"])
        #expect(try due(of: Self.shared) == "2090-12-04T18:00")
    }

    @Test func itsOwnDateWinsInTheSameForm() async throws {
        try await save(["due-\(Self.shared)": Self.early, "course-due-extras": Self.late])
        #expect(try due(of: Self.shared) == Self.early)
    }

    @Test("One date for a course asks before it replaces weekly dates", arguments: [false, true])
    func weeklyDates(hasScript: Bool) async throws {
        let common = "2090-12-04T18:00"
        try await save(["due-sample/shop": Self.early, "due-\(Self.shared)": Self.late])
        let copied: [String: String] = ["due-sample/shop": common, "due-\(Self.shared)": common]
        let question = try await save(hasScript ? copied : ["course-due-shops": common])
        #expect(question.body.contains("replaces the saved dates of “The Shop” (Mon 2 Oct 2090, 18:00) and “Lab two”"))
        #expect(try due(of: Self.shared) == Self.late)
        try await site.site.confirm(question, headers: site.instructor.headers)
        #expect(try due(of: Self.shared) == common)
    }

    @Test func deletingADueDateAsksFirst() async throws {
        try await save(["course-due-shops": Self.early])
        let question = try await save(["lab": "sample/shop"])
        #expect(question.body.contains("This deletes the dates and rules of “Lab two” and “Lab three”."))
        #expect(try due(of: Self.shared) == Self.early)
        try await site.site.confirm(question, headers: site.instructor.headers)
        #expect(try site.schedule.labs == ["sample/shop"])
    }
}
