import Classroom
import Grading
import HTTPTypes
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("The people of a class")
struct PeoplePageTests {
    private let site: ManagedSite
    private var people: String { site.path("people") }

    private static let roster = """
        Student,ID,SIS Login ID,Section,Lab (11)
            Points Possible,,,,4.00
        "Lovelace, Ada",1,ada,A,
        "Smith, Robert",2,rsmith,A,
        "<img src=x>, Grace",3,grace,A,
        """

    init() throws { site = try ManagedSite() }

    @Test("An added person gets a link, and a taken name is refused")
    func adding() async throws {
        let page = try await site.post(people, ["do": "add", "name": " Ada  L ", "role": "assistant"])
        let person = try #require(try site.owner(ofLinkOn: page))
        #expect(try person.name == "Ada L" && site.classes.member(person.id, of: site.classID)?.role == .assistant)
        let again = try await site.post(people, ["do": "add", "name": "ada l", "role": "learner"])
        #expect(again.status == 409 && again.notice == "The name ada l is already taken in this class.")
        #expect(try await site.post(people, ["do": "add", "name": "Bo", "role": "instructor"]).status == 403)
        #expect(try site.names == ["Ada L", "Teacher"])
    }

    @Test("The list has the last activity and a search, and a person's page their attempts")
    func listing() async throws {
        let (ada, _) = (try site.add("Adá"), try site.add("Bo"))
        try await site.site.finish("shop", headers: ada.headers)
        let found = try await site.get(people + "?q=ADA")
        #expect(found.link("Adá") == site.path(of: ada) && found.link("Bo") == nil && found.body.contains("just now"))
        let assistant = try site.add("Helper", as: .assistant)
        let page = try await site.get(site.path(of: ada), as: assistant)
        #expect(page.body.contains("Finished") && !page.body.contains("<form"))
        #expect(try await site.get(#require(page.link("The Shop")), as: assistant).status == 200)
    }

    @Test("A roster shows who has not joined and who matches nobody, and a suggestion can be confirmed")
    func matching() async throws {
        let (_, bob, _) = (try site.add("Ada Lovelace"), try site.add("Robret Smith"), try site.add("Zed"))
        #expect(try await site.upload(Multipart.file(Self.roster)).status == 303)
        let unmatched = try await site.get(people + "?show=unmatched")
        #expect(unmatched.link("Ada Lovelace") == nil && unmatched.link("Zed") != nil)
        let key = String(try #require(unmatched.body.firstMatch(of: /name="entry" value="(.*?)"/)).1)
        try await site.post(people, ["do": "match", "person": bob.id, "entry": key])
        #expect(try await site.get(people + "?show=unmatched").link("Robret Smith") == nil)

        let absent = try await site.get(people + "?show=absent").body
        let keys = absent.matches(of: /name="entry" value="(.*?)"/).map { String($0.1) }
        try #require(keys.count == 1 && !absent.contains("<img"))
        let page = try await site.post(people, ["do": "add-entry", "entry": keys[0]])
        #expect(try site.owner(ofLinkOn: page)?.name == "Grace <img src=x>")
        #expect(try await site.post(people, ["do": "add-entry", "entry": keys[0]]).status == 409)

        try await site.post(site.path(of: bob), ["do": "match", "entry": Roster.nobody])
        #expect(try await site.get(people + "?show=absent").body.contains("Robert Smith"))
        let assistant = try site.add("Helper", as: .assistant)
        #expect(try await !site.get(people + "?show=absent", as: assistant).body.contains("rsmith"))
    }

    @Test("A learner who resembles one that is already matched is offered a merge")
    func joinedTwice() async throws {
        let (ada, _) = (try site.add("Ada Lovelace"), try site.add("Ada Lovelace laptop"))
        try await site.upload(Multipart.file(Self.roster))
        let page = try await site.get(people).body
        #expect(page.contains("name=\"into\" value=\"\(ada.id)\"") && !page.contains("Confirm"))
    }

    @Test("A bad upload keeps the roster, and removing it forgets the matches")
    func replacing() async throws {
        let bob = try site.add("Bob")
        try await site.upload(Multipart.file(Self.roster))
        let wrong = try await site.upload(Multipart.file("%PDF-1.7", named: "list.pdf"))
        #expect(wrong.status == 400 && wrong.notice?.contains("list.pdf") == true)
        let large = try await site.upload([], headers: ["Content-Length": "99999999"])
        #expect(large.status == 413 && large.notice == "The upload is too large. The limit is 4 MiB.")
        #expect(try site.classes.roster(of: site.classID)?.name == "roster.csv")

        try site.classes.setRosterKey("rsmith", of: bob.person.id, in: site.classID)
        let question = try await site.post(people, ["do": "remove-roster"])
        #expect(try site.classes.roster(of: site.classID) != nil)
        try await site.confirm(question)
        #expect(try site.classes.roster(of: site.classID) == nil)
        #expect(try site.classes.member(bob.person.id, of: site.classID)?.rosterKey == nil)
    }

    @Test("A merge shows its result first, and moves the work")
    func merging() async throws {
        let (lou, twin) = (try site.add("Lou"), try site.add("Lou 2"))
        try await site.site.finish("shop", headers: twin.headers)
        let preview = try await site.post(site.path(of: twin), ["do": "merge", "into": lou.id])
        #expect(preview.body.matches(of: /<td class="number">([^<]+)</).map(\.1) == ["4 of 4", "–", "4 of 4"])
        #expect(try site.names.count == 3)
        let location = try #require(await site.confirm(preview).headers[.location])
        let page = try await site.get(location)
        #expect(page.notice?.hasPrefix("Merged") == true && page.link("The Shop") != nil)
        #expect(try site.names == ["Lou", "Teacher"])
    }

    @Test func renaming() async throws {
        let (ada, _) = (try site.add("Ada"), try site.add("Bo"))
        #expect(try await site.post(site.path(of: ada), ["do": "rename", "name": "bo"]).status == 409)
        try await site.post(site.path(of: ada), ["do": "rename", "name": "Ada L"])
        #expect(try site.names == ["Ada L", "Bo", "Teacher"])
    }

    @Test("A new link works until all are revoked")
    func links() async throws {
        let ada = try site.add("Ada")
        let page = try await site.post(site.path(of: ada), ["do": "link"])
        let question = try await site.post(site.path(of: ada), ["do": "revoke"])
        #expect(try await site.isSignedIn(ada) && site.owner(ofLinkOn: page) == ada.person)
        try await site.confirm(question)
        #expect(try await !site.isSignedIn(ada) && site.owner(ofLinkOn: page) == nil)
    }

    @Test("Removal keeps a person's work, and deletion does not", arguments: ["remove", "delete"])
    func leaving(action: String) async throws {
        let ada = try site.add("Ada Ö")
        try await site.site.finish("shop", headers: ada.headers)
        let export = try await site.get(site.path(of: ada) + "/export")
        #expect(export.body.contains("insertOne") && export.headers[.contentDisposition]?.contains("ada-") == true)
        let question = try await site.post(site.path(of: ada), ["do": action])
        #expect(try site.names.count == 2)
        try await site.confirm(question)
        #expect(try site.names == ["Teacher"])
        #expect(try site.site.storedLines().isEmpty == (action == "delete"))
    }

    @Test("Names stay text on every page")
    func hostileNames() async throws {
        let name = ManagedSite.hostileName
        let (eve, bo) = (try site.add(name), try site.add("Bo"))
        try site.classes.changeClass(site.classID) { $0.name = name }
        try site.classes.setAssignments(["sample/shop": 1_800_000_000], of: site.classID)
        try site.classes.setExtension(1_900_000_000, of: "sample/shop", for: eve.person.id, in: site.classID)
        try await site.upload(Multipart.file(Self.roster, named: "<img src=x>.csv"))
        var pages: [Site.Answer] = []
        for path in [
            "/classes", people, people + "?q=\(LabAddress.encoded(name + "x"))", site.path(of: eve), site.path(of: bo),
            site.path("extensions"), site.path("settings"),
        ] { pages.append(try await site.get(path)) }
        for action in ["link", "revoke", "merge", "remove", "delete"] {
            pages.append(try await site.post(site.path(of: eve), ["do": action, "into": bo.id]))
        }
        pages.append(try await site.post(people, ["do": "add", "name": name, "role": "learner"]))
        pages.append(try await site.post(site.path("settings"), ["do": "delete"]))
        for page in pages { #expect(page.body.contains("&lt;img src=x") && !page.body.contains("<img")) }
    }
}
