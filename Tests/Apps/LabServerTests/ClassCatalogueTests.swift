import Classroom
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("The class on a learner's catalogue")
struct ClassCatalogueTests {
    /// 2 October 2020 and 2099, 18:00 in Berlin.
    private static let (past, future): (Int64, Int64) = (1_601_654_400, 4_094_640_000)

    @Test("Its labs come first, with each learner's deadlines; the server's other labs are hidden")
    func deadlines() async throws {
        let site = try Site.shared()
        let labClass = try site.changeFirstClass { $0.timeZone = "Europe/Berlin" }
        try site.classStore.setAssignments([:], of: labClass.id, hasAllLabs: false)
        let (ann, bo) = (try site.newMember("Ann", of: labClass), try site.newMember("Bo", of: labClass))
        let labs: [String: Int64?] = ["sample/two": Self.past, "sample/three": Self.future + 60, "sample/extra": nil]
        try site.classStore.setAssignments(labs, of: labClass.id)
        try site.classStore.setExtension(Self.future, of: "sample/two", for: bo.id, in: labClass.id)

        let headers = try site.session(of: ann)
        let page = try await site.get("/", headers: headers)
        let titles = page.body.matches(of: /<h3><a [^>]*>([^<]*)/).map(\.1)
        #expect(titles.prefix(3) == ["Lab two", "Lab three", "Lab extra"])
        #expect(!titles.contains("The Shop"))
        #expect(page.body.contains("Overdue: Fri 2 Oct 2020, 18:00") && page.body.contains("1 overdue"))
        #expect(page.body.contains("<h1>My class") && page.link("Dashboard") == nil)
        // Its prerequisite is not in the class.
        #expect(page.link("Start") == "/labs/sample/three" && !page.body.contains("locked"))
        #expect(try await site.get("/labs/sample/shop", headers: headers).status == 404)

        let extended = try await site.get("/", headers: site.session(of: bo)).body
        #expect(extended.contains("Extended to Fri 2 Oct 2099") && !extended.contains("Overdue"))

        try await site.finish("two", headers: headers)
        #expect(try await !site.get("/", headers: headers).body.contains("Overdue"))
        #expect(try await site.get("/labs/sample/two/finish", headers: headers).link("Open") == "/labs/sample/three")
    }

    @Test("Staff get a link to the dashboard, where their personal link leads too")
    func staff() async throws {
        let site = try Site.shared()
        let labClass = try site.changeFirstClass()
        let assistant = try site.newMember("Kim", .assistant, of: labClass)
        let dashboard = "/classes/\(labClass.id)"
        #expect(try await site.get("/", headers: site.session(of: assistant)).link("Dashboard") == dashboard)
        #expect(try await site.get("/me/\(site.link(of: "Kim"))").headers[.location] == dashboard)
    }
}
