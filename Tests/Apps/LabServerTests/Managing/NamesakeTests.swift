import Classroom
import Grading
import Storage
import StoreTestSupport
import SystemIO
import Testing

@testable import LabServer

@Suite("Staff can tell namesakes from a platform apart")
struct NamesakeTests {
    @Test func listsShowTheIdentifiersOfNamesakesOnly() async throws {
        let site = try ManagedSite()
        let id = try site.launch("1", from: "Fall", name: "Ann Lee", idNumber: "S-100").labClass.id
        try site.launch("2", from: "Fall", name: "Ann Lee", idNumber: "<u>S-200")
        try site.launch("3", from: "Fall", name: "Bo Chen", idNumber: "S-300")
        for unusable: JSON in [.null, "", "$Person.sourcedId", "a\nb", .string(String(repeating: "é", count: 128))] {
            try site.launch("1", from: "Fall", name: "Ann Lee", idNumber: unusable)
        }
        try site.classes.setAssignments(["sample/two": 0], of: id)
        for part in ["/gradebook", "/extensions", "?lab=sample/two", "/people"] {
            let page = try await site.get("/classes/\(id)\(part)", as: site.administrator).body
            let shown = ["S-100", "&lt;u&gt;S-200", "<u>", "S-300"].map { page.contains($0) }
            #expect(shown == [true, true, false, part == "/people"], "\(part)")
        }
    }

    @Test func anExportIsMatchedByIdentifierUnlessTheNameContradictsIt() throws {
        let site = try ManagedSite()
        let id = try site.launch("1", from: "Fall", name: "Ann Lee", idNumber: "200").labClass.id
        for (name, number) in [("Ann Lee", "100"), ("Bo Chen", "100"), ("Cy Married", "400"), ("Di Fox", "999")] {
            try site.launch(name, from: "Fall", idNumber: .string(number))
        }
        let export = "First name,Last name,ID number\nAnn,Lee,100\nAnn,Lee,200\nBo,Chen,300\nCy,Born,400\nDi,Fox,500\n"
        let roster = try #require(IndexedRoster.of(RosterFile(name: "a.csv", bytes: Array(export.utf8), uploaded: 0)))
            .roster
        let matches = RosterMatching(roster, members: try site.classes.members(of: id)).matches
        #expect(matches.map { $0.entry?.identifiers.first } == ["200", "100", nil, "400", "500"])
    }

    @Test func aDroppedLearnerIsUnmatchedUntilTheirEntryReturns() async throws {
        let site = try ManagedSite()
        let id = try site.launch("1", from: "Fall", name: "Ann Lee", idNumber: "16").labClass.id
        for numbers in [[15, 16], [15], [15], [16, 15]] {
            let export = "First name,Last name,ID number\n" + numbers.map { "Ann,Lee,\($0)\n" }.joined()
            let file = RosterFile(name: "a.csv", bytes: Array(export.utf8), uploaded: 0)
            try site.classes.replaceRoster(with: file, of: id)
            let page = try await site.get("/classes/\(id)/people", as: site.administrator).body
            #expect(page.contains(numbers.contains(16) ? "Ann Lee (16)" : "No longer on the roster"))
        }
    }
}
