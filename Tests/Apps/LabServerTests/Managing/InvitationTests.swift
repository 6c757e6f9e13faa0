import Classroom
import HTTPTypes
import Storage
import Testing

@testable import LabServer

@Suite("Links that staff make for somebody else")
struct InvitationTests {
    private let managed: ManagedSite
    private let assistant: ManagedSite.User
    private var site: Site { managed.site }

    init() throws {
        managed = try ManagedSite()
        assistant = try managed.add("Ada", as: .assistant)
    }

    private func invite() async throws -> String {
        let page = try await managed.post(managed.path(of: assistant), ["do": "link"])
        return String(try #require(page.body.firstMatch(of: /\/me\/[\w-]+/)).output)
    }

    @Test("Only a form uses one up, along with the others, and the person gets a permanent link")
    func singleUse() async throws {
        let (sent, kept) = (try await invite(), try await invite())
        for _ in 1...2 {
            let page = try await site.get(sent)
            #expect(page.status == 200)
            #expect(page.headers[.setCookie] == nil)
        }
        let browser = try await site.post(sent, [:]).cookie
        let own = try #require(await site.get("/account", headers: browser).personalLink)
        for link in [sent, kept] {
            #expect(try await site.get(link).status == 404)
            #expect(try await site.post(link, [:]).status == 404)
        }
        for _ in 1...2 { #expect(try await site.isSignedIn(site.get(own).cookie)) }
    }

    @Test("An unused one ends when its sender is no longer an instructor")
    func formerInstructor() async throws {
        let kept = try await invite()
        try managed.classes.set(.learner, of: managed.instructor.person.id, in: managed.classID, clock: 0)
        #expect(try await site.post(kept, [:]).status == 404)
    }
}
