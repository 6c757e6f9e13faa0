import Classroom
import HTTPTypes
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("A class's labs, deadlines and settings")
struct ClassSettingsTests {
    private let site: ManagedSite

    /// 2026-10-23 18:00 in Berlin, two days before the clocks go back.
    private static let due: Int64 = 1_792_771_200

    init() throws { site = try ManagedSite() }

    @discardableResult
    private func save(_ labs: [String], _ deadlines: [(String, String)] = []) async throws -> Site.Answer {
        try await site.post(
            site.path("labs"), fields: [("do", "save")] + labs.map { ("lab", "sample/\($0)") } + deadlines)
    }

    @Test("Deadlines are in the class's time zone, and that of a course goes to its selected labs")
    func deadlines() async throws {
        try await save(["shop", "two", "nothing"], [("course-due-shops", "2026-10-23T18:00")])
        #expect(try site.schedule.deadlines == ["sample/shop": Self.due, "sample/two": Self.due])
        #expect(try !site.schedule.contains("sample/three") && site.schedule.labs.count == 2)
        #expect(try await site.get(site.path("labs")).body.contains(#"name="due-sample/two" value="2026-10-23T18:00""#))

        try await save([], [("due-sample/shop", "2026-10-23T18:00"), ("due-sample/extra", "2026-10-23T19:00")])
        #expect(try site.schedule.deadlines == ["sample/extra": Self.due + 3_600])
        try await save(["shop", "two", "three", "extra"])
        #expect(try site.schedule.labs.count == 4)
        #expect(try site.schedule.deadlines.isEmpty)
    }

    @Test("A time that the clocks skip is refused, and the form keeps what was entered")
    func skippedTime() async throws {
        let page = try await save(["shop"], [("due-sample/shop", "2027-03-28T02:30")])
        #expect(page.status == 400 && page.notice?.contains("“The Shop” does not exist in Europe/Berlin") == true)
        #expect(
            page.body.contains("2027-03-28T02:30")
                && page.body.matches(of: /name="lab" value="[^"]*" checked/).count == 1)
        #expect(try site.schedule.hasAllLabs)
    }

    @Test("A lab that the server does not list at the moment keeps its deadline")
    func unlistedLab() async throws {
        try site.classes.setAssignments(["sample/broken": Self.due], of: site.classID)
        try await save(["shop"])
        #expect(try site.schedule.deadlines == ["sample/broken": Self.due])
    }

    @Test("Several people get an extension at once, by days or until a date")
    func extensions() async throws {
        let (ada, bo, path) = (try site.add("Ada"), try site.add("Bo"), site.path("extensions"))
        try site.classes.setAssignments(["sample/shop": Self.due, "sample/two": Self.due], of: site.classID)
        try await site.post(path, ["do": "extend", "person": ada.id, "person": bo.id, "days": "3"])
        let later: Int64 = Self.due + 73 * 3_600
        #expect(try site.schedule.extensions[bo.person.id] == ["sample/shop": later, "sample/two": later])

        try await site.post(path, ["do": "extend", "person": ada.id, "lab": "sample/two", "due": "2026-10-23T19:00"])
        try await site.post(path, ["do": "remove", "extension": "\(ada.id) sample/shop"])
        #expect(try site.schedule.extensions[ada.person.id] == ["sample/two": Self.due + 3_600])

        let before = try site.schedule
        let refused: [KeyValuePairs<String, String>] = [
            ["days": "1"], ["person": ada.id], ["person": ada.id, "due": "2026-10-23T17:00"],
            ["person": ada.id, "days": "0"], ["person": ada.id, "days": "1", "lab": "sample/three"],
            ["person": ada.id, "person": site.administrator.id, "days": "1"],
        ]
        for fields in refused {
            let page = try await site.post(path, fields: [("do", "extend")] + fields.map { ($0.key, $0.value) })
            #expect(page.status >= 400 && page.notice != nil, "\(fields)")
        }
        #expect(try site.schedule == before)
    }

    @Test func settings() async throws {
        let path = site.path("settings")
        try await site.post(
            path,
            ["do": "save", "name": "Databases", "time-zone": "Asia/Tokyo", "admission": "closed", "home-work": "on"])
        let saved = try site.labClass
        #expect(saved.name == "Databases" && saved.timeZone == "Asia/Tokyo")
        #expect(saved.admission == .closed && saved.countsHomeWork)
        for zone in ["Mars/Olympus", "../UTC", ""] {
            #expect(try await site.post(path, ["do": "time-zone", "time-zone": zone]).status == 400)
        }

        let question = try await site.post(path, ["do": "new-code"])
        #expect(try site.labClass == saved)
        try await site.confirm(question)
        #expect(try site.classes.labClass(code: saved.code) == nil)
    }

    @Test("A class is exported, and only deleted after its name was typed")
    func deletion() async throws {
        try await site.site.finish("shop", headers: site.add("Ada").headers)
        #expect(try await site.get(site.path("export")).body.contains("insertOne"))
        let question = try await site.post(site.path("settings"), ["do": "delete"])
        #expect(question.body.contains("2 people, including you,"))
        #expect(try await site.confirm(question, typing: "Other").status == 400)
        #expect(try await site.confirm(question, typing: "my class").body.contains("Class deleted"))
        #expect(try site.classes.classes().isEmpty && site.site.storedLines().isEmpty)
        #expect(try await site.get("/classes", as: site.administrator).body.contains("no classes yet"))
    }
}
