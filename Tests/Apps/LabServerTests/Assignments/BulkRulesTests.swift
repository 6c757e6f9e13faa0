import Classroom
import HTTPTypes
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("The rules of several labs at once")
struct BulkRulesTests {
    private let site: ManagedSite

    init() throws { site = try ManagedSite() }

    private func preview(_ labs: [String], _ fields: [String: String]) async throws -> Site.Answer {
        try await site.post(site.path("rules"), fields: labs.map { ("lab", "sample/\($0)") } + fields.map { ($0, $1) })
    }

    private func save(_ labs: [String], _ fields: [String: String]) async throws {
        try await site.site.confirm(preview(labs, fields), headers: site.instructor.headers)
    }

    private func dates(_ date: KeyPath<Assignment, Int64?>, of labs: String...) throws -> [String?] {
        let assignments = try site.schedule.assignments
        return labs.map {
            assignments["sample/\($0)"]?[keyPath: date].map(ClassDate(timeZone: "Europe/Berlin").fieldValue)
        }
    }

    @Test("An interval keeps the time of day when the clocks change, and the gradebook follows it")
    func weeks() async throws {
        let fields = [
            "due": "2090-10-20T18:00", "interval": "7", "late-percent": "50", "late-days": "2",
            "position-sample/shop": "3", "position-sample/three": "1", "position-sample/extra": "1",
        ]
        let labs = ["shop", "two", "three", "extra"]
        let page = try await preview(labs, fields)
        #expect(page.body.contains("50% until Sun 5 Nov 2090, 18:00"))
        #expect(page.body.contains("Solutions, demo and practice, until it closes."))
        #expect(try site.schedule.deadlines.isEmpty)
        #expect(try await site.get(#require(page.link("Cancel"))).body.contains("value=\"2090-10-20T18:00\""))

        try await save(labs, fields)
        #expect(
            try dates(\.due, of: "three", "shop", "two") == [
                "2090-10-20T18:00", "2090-11-03T18:00", "2090-11-10T18:00",
            ])
        try await site.site.finish("shop", headers: site.add("Learner 07").headers)
        let headings = try await site.get(site.path("gradebook")).body.matches(of: /<th scope="col">([^<]*)<small>/)
        #expect(headings.map(\.1) == ["Lab three", "Lab extra", "The Shop", "Lab two"])
        let download = try await site.get(site.path("grades.csv?form=plain")).body
        #expect(download.contains("learner,sample/shop,sample/two,sample/three,sample/extra,total"))

        try await save(["shop"], ["due": "2090-12-01T18:00"])
        #expect(try dates(\.closes, of: "shop", "three") == ["2090-12-03T18:00", "2090-10-22T18:00"])
        #expect(try site.schedule.assignments["sample/shop"]?.latePercent == 50)

        let moving = ["move": "-7", "max-points": "2,5"]
        #expect(try await preview(["shop", "two"], moving).body.contains("Homework, 2.5 points"))
        try await save(["shop", "two"], moving)
        #expect(try dates(\.due, of: "shop", "two") == ["2090-11-24T18:00", "2090-11-03T18:00"])
        #expect(try site.schedule.assignments["sample/two"]?.maxPoints == 2.5)
    }

    @Test func gradedWorkIsPreviewed() async throws {
        try await save(["shop"], [:])
        try await site.site.finish("shop", headers: site.add("Learner 07").headers)
        #expect(try await preview(["shop"], ["due": "2020-01-01T00:00"]).body.contains("Lowered: 1."))
        #expect(try site.schedule.deadlines.isEmpty)
    }

    @Test(
        "Bad input saves nothing",
        arguments: [
            (["interval": "7"], "needs a first date"),
            (["due": "2090-10-02T11:00", "interval": "0"], "from 1 to 365"), (["due": "soon"], "not a valid date"),
            (["due": "2099-12-30T11:00", "interval": "7"], "from 2000 to 2099"),
            (["due": "2090-10-02T11:00", "move": "7"], "Either move"), (["move": "366"], "from -365 to 365"),
            (["max-points": "ten"], "must be a number"), (["max-points": "0"], "a positive number"),
            (["due": "2090-10-02T11:00", "opens": "2090-10-03T11:00"], "after the opening date"),
            (["late-percent": "50"], "Set a closing date"), (["late-days": "2"], "needs a due date"),
            (["position-sample/two": "-1"], "from 1 to 200"),
            (["lab": "sample/none"], "no such lab"),
        ])
    func badInput(fields: [String: String], reason: String) async throws {
        let before = try site.schedule.assignments
        let page = try await preview(["shop", "two"], fields.merging(["confirmed": "1"]) { $1 })
        #expect(try #require(page.notice).contains(reason))
        #expect(page.body.contains("value=\"sample/two\" checked"))
        #expect(try site.schedule.assignments == before)
    }
}
