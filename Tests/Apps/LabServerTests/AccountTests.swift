import Classroom
import Foundation
import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Sessions and accounts")
struct AccountTests {
    private static let shop = "/labs/sample/shop"
    private static let day: Int64 = 24 * 60 * 60

    @Test(
        "A newcomer sees a personal link, which is not stored and outlasts the session",
        .disabled(if: TestStore.isPostgres, "It needs the SQLite file."))
    func signOut() async throws {
        let site = try Site.shared()
        let kim = try await site.join("Kim")
        let home = try await site.get("/", headers: kim)
        let link = try #require(home.personalLink)
        #expect(home.body.contains(">http://127.0.0.1:8137\(link)<"))
        let file = try Data(contentsOf: site.folder.appending(path: DataStore.fileName))
        for text: String in [link, kim["Cookie"] ?? ""] {
            #expect(file.range(of: Data(text.utf8.suffix(22))) == nil)
        }
        let lab = try await site.type("1 + 1", at: Self.shop, headers: kim)
        #expect(home.link("Not ") == "/sign-out" && lab.link("Not Kim? Sign out") == "/sign-out")
        #expect(try await site.get("/sign-out", headers: kim).personalLink == nil)
        #expect(try await site.isSignedIn(kim))
        let left = try await site.post("/sign-out", [:], headers: kim)
        #expect(left.headers[.setCookie]?.contains("Max-Age=0") == true)
        #expect(try await !site.isSignedIn(kim))
        #expect(try await site.get(Self.shop, headers: site.get(link).cookie).version == "1")
    }

    @Test("Somebody else's link only signs a browser in after a confirmation on this site")
    func foreignLink() async throws {
        let site = try Site.shared()
        let (kim, _) = (try await site.join("Kim"), try await site.join("<b>Bo"))
        let link = "/me/\(try site.link(of: "<b>Bo"))"
        let asked = try await site.get(link, headers: kim)
        #expect(asked.body.contains("Switch to &lt;b&gt;Bo") && asked.headers[.setCookie] == nil)
        let crossSite = kim.merging(["Sec-Fetch-Site": "cross-site"]) { $1 }
        #expect(try await site.post(link, [:], headers: crossSite).status == 403)
        let bo = try await site.post(link, [:], headers: kim).cookie
        #expect(try await site.get("/account", headers: bo).body.contains("value=\"&lt;b&gt;Bo\""))
        #expect(try await site.get(link, headers: bo).status == 303)
    }

    @Test("A session expires, unless it is used")
    func expiry() async throws {
        let site = try Site.shared()
        let kim = try site.newMember("Kim", of: site.changeFirstClass())
        #expect(try await !site.isSignedIn(site.session(of: kim, age: 30 * Self.day)))
        let used = try site.session(of: kim, age: 29 * Self.day)
        #expect(try await site.isSignedIn(used))
        let (token, later) = (String(used["Cookie"]?.suffix(22) ?? ""), WallTime.now() + 29 * Self.day)
        #expect(try site.host.store.person(withCookie: token, clock: later) == kim)
    }

    @Test("Signing out everywhere keeps the links, and replacing them keeps only this browser")
    func links() async throws {
        let site = try Site.shared()
        let laptop = try await site.join("Kim")
        let first = try #require(await site.get("/account", headers: laptop).personalLink)
        var phone = try await site.get(first).cookie
        #expect(try await site.get("/account", headers: phone).personalLink == nil)
        _ = try await site.post("/account", ["do": "link"], headers: phone)
        let second = try #require(await site.get("/account", headers: phone).personalLink)
        var question = try await site.post("/account", ["do": "sign-out-everywhere"], headers: phone)
        try await site.press("Sign out everywhere", on: question, headers: phone)
        for browser in [laptop, phone] { #expect(try await !site.isSignedIn(browser)) }

        phone = try await site.get(second).cookie
        let other = try await site.get(first).cookie
        question = try await site.post("/account", ["do": "replace-links"], headers: phone)
        #expect(try await site.isSignedIn(other))
        phone = try await site.press("Replace all links", on: question, headers: phone).cookie
        #expect(try await !site.isSignedIn(other))
        for link in [first, second] { #expect(try await site.get(link).status == 404) }
        let third = try #require(await site.get("/account", headers: phone).personalLink)
        #expect(try await site.get(third).status == 303)
    }

    @Test("A renamed learner keeps their work, and cannot take a classmate's name")
    func rename() async throws {
        let site = try Site.shared()
        let (kim, _) = (try await site.join("Kmi"), try await site.join("Bo"))
        try await site.type("1 + 1", at: Self.shop, headers: kim)
        for (name, status) in [("bo", 409), (" ", 400), ("<i>Kim", 303)] {
            #expect(try await site.post("/account", ["do": "rename", "name": name], headers: kim).status == status)
        }
        let lab = try await site.get(Self.shop, headers: kim)
        #expect(lab.version == "1" && lab.body.contains("&lt;i&gt;Kim") && !lab.body.contains("<i>Kim"))
    }

    @Test("A cookie does not work as a link, nor a link as a cookie")
    func separateTokens() async throws {
        let site = try Site.shared()
        let token = try #require(await site.join("Kim")["Cookie"]).suffix(22)
        #expect(try await site.get("/me/\(token)").status == 404)
        #expect(try await !site.isSignedIn(["Cookie": "shardlab-8137=\(site.link(of: "Kim"))"]))
    }

    @Test(
        "Without its database the server logs the cause, says one sentence, and reports that it is not healthy",
        .disabled(if: TestStore.isPostgres, "It needs the SQLite file."))
    func storageFailure() async throws {
        let site = try Site.shared()
        let kim = try await site.join("Kim")
        #expect(try await site.get("/health").status == 200)
        site.remove()
        for answer in [
            try await site.get("/health"), try await site.get("/", headers: kim),
            try await site.post("/name", ["name": "Bo"]),
        ] {
            #expect(answer.status == 503 && answer.body.contains("nothing was saved; please tell your instructor."))
            #expect(!answer.body.contains(site.folder.lastPathComponent) && !answer.body.contains("--data-dir"))
        }
        #expect(site.log.messages.count { $0.contains(site.folder.path) } == 3)
    }
}
