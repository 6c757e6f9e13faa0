import Classroom
import Foundation
import SQLDatabase
import SimKernel
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("The dates of an assignment move together, on the calendar of its class")
struct MovedDatesTests {
    enum Route: CaseIterable {
        case list, rules, newDate, days, platform, extendedByDays, extendedToDate, ownPlatformDate
    }

    private let lab: AssignedLab
    private var site: ManagedSite { lab.managed }
    private var dates: ClassDate { get throws { ClassDate(timeZone: try site.labClass.timeZone) } }

    init() throws { lab = try AssignedLab() }

    /// The value of a field, some days after 1 January 2090. Foundation is the calendar.
    private func field(day: Int, _ time: String) -> String {
        "\(Date(timeIntervalSince1970: 3_786_912_000 + Double(day) * 86_400).ISO8601Format().prefix(10))T\(time)"
    }

    private func assign(_ preset: AssignedLab.Kind = .homework, opens: String, due: String, closes: String?) throws {
        let times = try [opens, due, closes].map { try $0.map(dates.seconds(fieldValue:)) }
        try lab.assign(preset) {
            $0.opens = times[0]
            $0.due = times[1]
            $0.platformDue = times[1]
            $0.followsPlatform = true
            $0.closes = times[2]
            $0.latePercent = closes == nil ? 0 : 50
        }
    }

    /// The opening date, and the learner's due and closing dates.
    private func shownDates() throws -> [String?] {
        let cutoffs = try site.schedule.cutoffs(of: AssignedLab.id, for: lab.learner.person.id)
        return try [lab.rules?.opens, cutoffs.due, cutoffs.closes].map { try $0.map(dates.fieldValue) }
    }

    /// Nil for a route without a page.
    @discardableResult
    private func move(to due: String, days: Int, by route: Route) async throws -> Site.Answer? {
        let several = [("lab", AssignedLab.id), ("confirmed", "1")]
        let extending = [("do", "extend"), ("person", lab.learner.id)]
        let seconds = try? dates.seconds(fieldValue: due)
        switch route {
        case .list:
            return try await lab.save(
                site.get(site.path("labs")), at: site.path("labs"), ["due-\(AssignedLab.id)": due])
        case .rules: return try await lab.saveRules(["due": due])
        case .newDate: return try await site.post(site.path("rules"), fields: several + [("due", due)])
        case .days: return try await site.post(site.path("rules"), fields: several + [("move", "\(days)")])
        case .extendedByDays:
            return try await site.post(site.path("extensions"), fields: extending + [("days", "\(days)")])
        case .extendedToDate: return try await site.post(site.path("extensions"), fields: extending + [("due", due)])
        case .platform:
            try site.classes.changeSchedule(of: site.classID) {
                $0.setPlatformDue(seconds, of: AssignedLab.id, now: WallTime.now())
            }
        case .ownPlatformDate:
            try site.classes.changeSchedule(of: site.classID) {
                $0.setPlatformDue(seconds, of: AssignedLab.id, for: lab.learner.person.id)
            }
        }
        return nil
    }

    @Test(arguments: Route.allCases)
    func acrossChangesOfTheClocks(route: Route) async throws {
        var generator = Generator(seed: 7)
        for zone in ["America/New_York", "Europe/Berlin", "Australia/Lord_Howe", "America/Santiago", "Asia/Kolkata"] {
            try site.classes.changeClass(site.classID) { $0.timeZone = zone }
            // The clocks change between days 70 and 100, and between 245 and 310.
            for (first, span) in [(60, 45), (235, 80)] {
                let day = first + Int(generator.next() % 10)
                let days = 1 + Int(generator.next() % UInt64(span))
                try assign(
                    opens: field(day: day - 4, "09:00"), due: field(day: day, "18:00"),
                    closes: field(day: day + 2, "18:00"))
                try site.classes.changeSchedule(of: site.classID) { $0.extensions = [:] }
                try await move(to: field(day: day + days, "18:00"), days: days, by: route)
                let isPersonal = [.extendedByDays, .extendedToDate, .ownPlatformDate].contains(route)
                let expected = [
                    field(day: day - 4 + (isPersonal ? 0 : days), "09:00"), field(day: day + days, "18:00"),
                    field(day: day + days + 2, "18:00"),
                ]
                #expect(try shownDates() == expected, "\(zone), by \(days) days")
            }
        }
    }

    @Test(arguments: [Route.list, .rules, .newDate, .days])
    func aSkippedHourSavesNothing(route: Route) async throws {
        try assign(opens: "2090-03-13T09:00", due: "2090-03-17T18:00", closes: "2090-03-19T02:30")
        let before = try lab.rules
        let page = try #require(try await move(to: "2090-03-24T18:00", days: 7, by: route))
        #expect(page.status == 400)
        #expect(page.body.contains("The closing date does not exist in Europe/Berlin"))
        #expect(page.body.contains(route == .days ? "value=\"7\"" : "value=\"2090-03-24T18:00\""))
        #expect(route == .rules || page.notice?.hasPrefix("“The Vault”: ") ?? false)
        #expect(try lab.rules == before)
    }

    @Test func anExamMovesAsAWholeAndOpenHomeworkStaysOpen() async throws {
        try assign(.exam, opens: "2020-05-04T09:00", due: "2020-05-04T11:00", closes: nil)
        let site = lab.managed
        try await site.site.confirm(
            site.post(site.path("rules"), ["exam": AssignedLab.id, "move": "7"]), headers: site.instructor.headers)
        #expect(try shownDates() == ["2020-05-11T09:00", "2020-05-11T11:00", "2020-05-11T11:00"])

        try assign(opens: "2020-05-04T09:00", due: "2090-05-05T18:00", closes: "2090-05-07T18:00")
        try await move(to: "2090-05-12T20:00", days: 0, by: .list)
        #expect(try shownDates() == ["2020-05-04T09:00", "2090-05-12T20:00", "2090-05-14T20:00"])
        let refusal = try await move(to: "2020-05-01T18:00", days: 0, by: .newDate)
        #expect(refusal?.notice == "“The Vault”: The due date must be after the opening date.")
    }

    @Test func theRulesCanExtendAWindowPastMidnight() async throws {
        try assign(opens: "2090-05-04T21:00", due: "2090-05-04T23:30", closes: nil)
        try await move(to: "2090-05-05T00:30", days: 0, by: .rules)
        #expect(try shownDates() == ["2090-05-04T21:00", "2090-05-05T00:30", "2090-05-05T00:30"])
    }

    @Test(arguments: [Route.list, .rules, .newDate, .days])
    func anExtensionOnThePlatformIsKept(route: Route) async throws {
        try assign(opens: "2090-05-01T09:00", due: "2090-05-05T18:00", closes: "2090-05-07T18:00")
        try await move(to: "2090-05-20T18:00", days: 0, by: .ownPlatformDate)
        try await move(to: "2090-05-12T18:00", days: 7, by: route)
        #expect(try shownDates() == ["2090-05-08T09:00", "2090-05-20T18:00", "2090-05-22T18:00"])
    }

    @Test func anExtensionOfAnEarlierReleaseKeepsItsClosingDate() async throws {
        try assign(opens: "2090-05-01T09:00", due: "2090-05-05T18:00", closes: "2090-05-07T18:00")
        try await move(to: "2090-05-20T18:00", days: 0, by: .extendedToDate)
        try site.classes.progress.write { try $0.execute(sql: "UPDATE extension SET moves_closing = FALSE") }
        #expect(try shownDates().last == "2090-05-20T18:00")
        try await move(to: "2090-05-21T18:00", days: 0, by: .extendedToDate)
        #expect(try shownDates().last == "2090-05-23T18:00")
    }
}
