import Classroom
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Joining a class")
struct JoinTests {
    private static let roster = """
        Student,ID,SIS User ID,SIS Login ID,Section
        "Smith, Robert",101,s101,rsmith,A
        "Lee, Kim",102,s102,klee1,A
        "Lee, Kim",103,s103,klee2,A
        "Müller, Zoë",104,s104,zmueller,A
        "Santos, Maria Elena",105,s105,msantos,A
        """

    private func members(of labClass: LabClass, on site: Site) throws -> [String] {
        try site.classStore.members(of: labClass.id).map(\.person.name)
    }

    @Test("A join code is accepted in any spelling, unless the class is closed")
    func code() async throws {
        let site = try Site.shared()
        let labClass = try site.changeFirstClass { ($0.admission, $0.name) = (.code, "<b>Autumn") }
        let (home, path) = (try await site.get("/"), "/join/\(labClass.code)")
        #expect(home.body.contains("Join code") && !home.body.contains("Autumn"))
        #expect(try await site.post("/name", ["name": "Ann"]).status == 403)
        #expect(try await site.post("/join/AAA-AA0", ["name": "Ann"]).status == 404)
        let typed = try await site.get("/join?code=+\(labClass.code.characters.lowercased())")
        #expect(typed.body.contains("Join &lt;b&gt;Autumn") && typed.body.contains("action=\"\(path)\""))
        let ann = try await site.post(path, ["name": "Ann"])
        #expect(try await site.isSignedIn(ann.cookie) && ann.headers[.location] == "/")
        #expect(try await site.post(path, ["name": "ANN"]).status == 409)
        try site.changeFirstClass { $0.admission = .closed }
        #expect(try await site.post(path, ["name": "Bo"]).status == 403)
        #expect(try await site.get(path, headers: ann.cookie).link("Continue as Ann") == "/")
        #expect(try members(of: labClass, on: site) == ["Ann"])
    }

    @Test("A new learner can only choose an open class")
    func openClasses() async throws {
        let site = try Site.shared()
        let spring = try site.classStore.addClass(named: "Spring", clock: 0)
        let fields = ["name": "Ann", "class": "\(spring.id)"]
        #expect(try await site.post("/name", fields).status == 403)
        try site.classStore.changeClass(spring.id) { $0.admission = .open }
        #expect(try await site.get("/").link("Join Spring without a code") == "/join?class=\(spring.id)")
        #expect(try await site.post("/name", fields).status == 303)
        #expect(try members(of: spring, on: site) == ["Ann"])
    }

    @Test("A learner joins another class as the same person, and staff keep their role")
    func furtherClass() async throws {
        let site = try Site.shared()
        let (ann, bo) = (try await site.join("Ann"), try await site.join("Bo"))
        let spring = try site.classStore.addClass(named: "Spring", clock: 0)
        let staff = try site.session(of: site.newMember("Bo", .instructor, of: spring))
        let path = "/join/\(spring.code)"
        let joined = try await site.post(path, ["name": "Somebody else"], headers: ann)
        #expect(joined.status == 303 && joined.headers[.setCookie] == nil)
        #expect(try await site.get("/", headers: ann).body.contains("Spring"))
        #expect(try await site.post(path, [:], headers: bo).status == 409)
        #expect(try await site.post(path, [:], headers: staff).status == 303)
        #expect(try site.classStore.members(of: spring.id).map(\.role) == [.learner, .instructor])
        let cy = try site.session(of: site.newMember("Cy", of: spring))
        #expect(try await site.get("/join", headers: cy).body.contains(">Join My class"))
        #expect(try await site.post("/join", [:], headers: cy).status == 303)
        #expect(try members(of: site.changeFirstClass(), on: site) == ["Ann", "Bo", "Cy"])
    }

    /// Returns a site with a roster, and the path of its join link.
    private func withRoster() throws -> (Site, String) {
        let site = try Site.shared()
        let labClass = try site.changeFirstClass()
        let file = RosterFile(name: "export.csv", bytes: Array(Self.roster.utf8), uploaded: 0)
        try site.classStore.setRoster(file, of: labClass.id)
        return (site, "/join/\(labClass.code)")
    }

    /// The roster key of each member, by name.
    private func keys(on site: Site) throws -> [String: String] {
        let members = try site.classStore.members(of: site.changeFirstClass().id)
        return Dictionary(uniqueKeysWithValues: members.map { ($0.person.name, $0.rosterKey ?? "none") })
    }

    @Test("With the code, a name is matched to the roster or chosen from it")
    func roster() async throws {
        let (site, path) = try withRoster()
        #expect(try await !site.get(path).body.contains("Smith"))
        #expect(try await site.post(path, ["name": "müller zoë"]).status == 303)
        #expect(try await site.post(path, ["name": "Zoe Muller"]).status == 409)
        let asked = try await site.post(path, ["name": "Bob Smith"])
        #expect(asked.body.contains("value=\"0\">I am Robert Smith") && !asked.body.contains("Kim"))
        // Only an entry that was offered can be chosen.
        for listed in ["1", "99"] {
            #expect(try await site.post(path, ["name": "Bob Smith", "listed": listed]).status == 200)
        }
        for (name, listed) in [("Bob Smith", "0"), ("Kim Lee", "2"), ("Kim Lee", "1"), ("Guest", "no")] {
            #expect(try await site.post(path, ["name": name, "listed": listed]).status == 303, "\(name)")
        }
        #expect(
            try keys(on: site)
                == ["Guest": "none", "Kim Lee": "103", "Kim Lee 2": "102", "Bob Smith": "101", "Zoë Müller": "104"])
        // Without the code, the roster makes no difference.
        let open = try await site.post("/name", ["name": "rsmith"])
        #expect(try await !site.get("/account", headers: open.cookie).body.contains("Robert") && open.status == 303)
    }

    @Test(
        "An inexact match needs confirmation, and declining it leaves the roster entry unclaimed",
        arguments: [("Maria Santos", "Maria Elena Santos"), ("Zoe Muller", "Zoë Müller")])
    func similarName(typed: String, listed: String) async throws {
        let (site, path) = try withRoster()
        #expect(try await site.post(path, ["name": typed]).body.contains("I am \(listed)<"))
        #expect(try await site.post(path, ["name": typed, "listed": "no"]).status == 303)
        #expect(try await site.post(path, ["name": listed]).status == 303)
        #expect(try keys(on: site).count == 2 && keys(on: site)[typed] != keys(on: site)[listed])
    }

    @Test("Learners with the same name must enter an identifier, and no identifier is revealed")
    func namesakes() async throws {
        let (site, path) = try withRoster()
        for identifier in [nil, "rsmith"] {
            var fields = ["name": "Kim Lee"]
            fields["identifier"] = identifier
            let page = try await site.post(path, fields).body
            #expect(page.contains("name=\"identifier\"") && !page.contains(/klee|s10[23]|I am/))
            #expect(page.contains("does not match the roster") == (identifier != nil))
        }
        #expect(try await site.post(path, ["name": "Kim Lee", "identifier": " KLEE2 "]).status == 303)
        #expect(try await site.post(path, ["name": "Kim Lee", "identifier": "klee2"]).status == 200)
        #expect(try await site.post(path, ["name": "Kim Lee", "identifier": "s102"]).status == 303)
        #expect(try keys(on: site) == ["Kim Lee": "103", "Kim Lee 2": "102"])
    }

    @Test("An identifier in place of a name reveals nothing, and does not keep its owner from joining")
    func identifierAsName() async throws {
        let (site, path) = try withRoster()
        let (known, unknown) = (
            try await site.post(path, ["name": "s101"]), try await site.post(path, ["name": "s999"])
        )
        #expect(known.status == 200 && known.body.replacing("s101", with: "s999") == unknown.body)
        #expect(try await site.post(path, ["name": "s101", "listed": "no"]).status == 303)
        #expect(try await site.post(path, ["name": "Robert Smith"]).status == 303)
        #expect(try keys(on: site) == ["s101": "none", "Robert Smith": "101"])
    }

    @Test("A learner on the roster cannot take the name of a classmate who has not joined")
    func renaming() async throws {
        let (site, path) = try withRoster()
        let robert = try await site.join("Robert Smith")
        let guest = try await site.post(path, ["name": "Guest", "listed": "no"]).cookie
        let cases = [
            (robert, "Zoe Muller", 409), (robert, "Kim Lee", 409), (robert, "s104", 303), (robert, "Zoë Müller", 409),
            (robert, "Robert Smith", 303),
            (guest, "Zoë Müller", 303),
        ]
        for (cookie, name, status) in cases {
            #expect(try await site.post("/account", ["do": "rename", "name": name], headers: cookie).status == status)
        }
    }

    @Test(
        "A learner without their link gets a second account, which staff are asked to merge", arguments: [true, false])
    func lostLink(hasCode: Bool) async throws {
        let (site, link) = try withRoster()
        let (path, labClass) = (hasCode ? link : "/name", try site.changeFirstClass())
        #expect(try await site.post(link, ["name": "Robert Smith"]).status == 303)
        #expect(try await site.post(path, ["name": "Robert Smith"]).body.contains("value=\"lost-link\""))
        let second = try await site.post(path, ["name": "Robert Smith", "listed": "lost-link"]).cookie
        #expect(try await site.get("/account", headers: second).body.contains("Robert Smith (lost link)"))
        #expect(try keys(on: site) == ["Robert Smith": "101", "Robert Smith (lost link)": "none"])
        let staff = try site.session(of: site.newMember("Teacher", .instructor, of: labClass))
        for page in ["people", "gradebook", "grades"] {
            let body = try await site.get("/classes/\(labClass.id)/\(page)", headers: staff).body
            #expect(body.contains("Joined a second time"), "\(page)")
        }
    }

    @Test("Joining redirects to the requested lab")
    func returning() async throws {
        let site = try Site.shared()
        let lab = "/labs/sample/two?course=shops"
        let page = try await site.get(lab)
        #expect(page.status == 401 && page.body.contains("name=\"next\" value=\"\(lab)\""))
        #expect(!page.body.contains("Lab two"), "Only the titles of bundled labs are public.")
        #expect(try await site.post("/name", ["name": "Ann", "next": lab]).headers[.location] == lab)
        let code = try site.changeFirstClass().code
        #expect(try await site.post("/join/\(code)", ["name": "Bo", "next": lab]).headers[.location] == lab)
    }

    @Test(
        "Joining never redirects to another site",
        arguments: ["https://other.example/", "//other.example", "/labs/\\other", "/labs/a\r\nX: y", "/labs/%2E./me/x"])
    func foreignReturn(path: String) { #expect(ReturnPath(path) == nil) }

    @Test("Too many wrong codes block a browser, but not others at the same address")
    func guessing() async throws {
        let site = try Site.shared()
        let right = "/join/\(try site.changeFirstClass().code)"
        let browser = try await site.get("/join/000000").cookie
        var statuses: Set<Int> = []
        for _ in 0..<JoinLimiter.maxPerAddress {
            statuses.insert(try await site.get("/join/0", headers: browser).status)
        }
        #expect(statuses == [404, 429])
        #expect(try await site.get(right).status == 200)
    }

    @Test("Rate limits are shared between servers, and are higher for a code already used at the address")
    func limits() throws {
        let store = try TestStore.open()
        let (limiters, now) = ([JoinLimiter(store), JoinLimiter(store)], Int64(1_000_000))
        var calls = 0
        func admits(_ code: JoinCode?, browser: String, address: String, at time: Int64) -> Bool {
            calls += 1
            return (try? limiters[calls % 2].admits(code, browser: browser, address: address, atMs: time)) == true
        }
        let (code, other) = (JoinCode("AAAAAA"), JoinCode("BBBBBB"))
        var browsers = 0
        func admitted(_ count: Int, _ code: JoinCode?, from address: String, after seconds: Int = 0) -> Int {
            (0..<count).count { _ in
                browsers += 1
                return admits(code, browser: "\(browsers)", address: address, at: now + Int64(seconds) * 1_000)
            }
        }
        #expect((0..<20).count { _ in admits(nil, browser: "one", address: "home", at: now) } == 10)
        #expect(!admits(code, browser: "one", address: "home", at: now))
        #expect(admitted(1_000, code, from: "room") == 1_000)
        #expect(admitted(100, nil, from: "room") == 60)
        #expect(admitted(1, other, from: "room") == 0 && admitted(30, code, from: "room") == 30)
        let counts = (0..<20).map { admitted(60, nil, from: "\($0)") }
        #expect(counts.reduce(70, +) == 600)
        #expect(admitted(1, code, from: "elsewhere") == 0 && admitted(1, code, from: "room") == 1)
        #expect(admitted(3_000, nil, from: "room") == 0 && admitted(1, code, from: "room") == 0)
        #expect(admitted(1, other, from: "room", after: 60) == 1)
    }
}
