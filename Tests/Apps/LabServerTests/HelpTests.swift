import Classroom
import HTTPTypes
import LabViews
import Testing

@testable import LabServer

@Suite("Help requests")
struct HelpTests {
    private let lab = SmallClass.lab

    @discardableResult
    private func reply(_ fields: [String: String], to id: Int64, in group: SmallClass) async throws -> Site.Answer {
        try await group.site.post(
            "\(group.path)/help/\(id)", fields, headers: group.assistant.headers, isFetched: false)
    }

    @Test("A request reaches the staff and the reply reaches its learner, both as text")
    func roundTrip() async throws {
        let group = try await SmallClass()
        let (site, learner) = (group.site, group.first.headers)
        let page = try await site.type("1 +\n  1", at: lab, headers: learner)
        #expect(page.body.contains(#"name="input" value="1 + 1""#))
        let fields = ["do": "ask", "text": " Why <b>?\r\n\u{0}Tell me. ", "step": "99", "input": "'<u>'"]
        let sent = try await site.post("\(lab)/help", fields, headers: learner, isFetched: false)
        #expect(sent.headers[.location] == lab)
        let request = try #require(group.openRequests().first)
        #expect(request.text == "Why <b>?\nTell me." && request.step == 1)

        let address = ClassAddress(group.labClass)
        let panel = HelpPanel(request: request, name: nil, address: address, returnPath: "").markup().source
        #expect(panel.contains("Why &lt;b") && panel.contains("&lt;u") && panel.contains("names=hidden"))
        let polled = "data-source=\"\(lab)/help\""
        #expect(try await site.get(lab, headers: learner).body.contains(polled))

        let answered = try await reply(
            ["text": "<s>Wait.", "return": "\(group.path)?lab=x"], to: request.id, in: group)
        #expect(answered.headers[.location] == "\(group.path)?lab=x")
        #expect(try group.openRequests().isEmpty)
        for path in [lab, "\(lab)/help"] {
            let body = try await site.get(path, headers: learner).body
            #expect(body.contains("&lt;s") && !body.contains("<s>") && !body.contains("<b>?") && !body.contains(polled))
            #expect(try await !site.get(path, headers: group.second.headers).body.contains("Wait."))
        }
        // The script keeps the card, so an input does not load it.
        #expect(try await !site.type("2", at: lab, headers: learner).body.contains("Wait."))
        _ = try await site.post("\(lab)/help", ["do": "dismiss", "request": "\(request.id)"], headers: learner)
        #expect(try await !site.get(lab, headers: learner).body.contains("Wait."))
    }

    @Test("Only its learner withdraws a request, and a reply that came first is not lost")
    func withdrawing() async throws {
        let group = try await SmallClass()
        func withdraw(_ id: Int64, by learner: SmallClass.Member) async throws -> String {
            try await group.site.post("\(lab)/help", ["do": "withdraw", "request": "\(id)"], headers: learner.headers)
                .body
        }
        try await group.ask("One")
        let id = try #require(group.openRequests().first).id
        _ = try await withdraw(id, by: group.second)
        #expect(try group.openRequests().count == 1)
        #expect(try await withdraw(id, by: group.first).isEmpty)
        #expect(try await reply(["text": "Late"], to: id, in: group).status == 404)

        try await group.ask("Two")
        let next = try #require(group.openRequests().first).id
        try await reply(["text": "Just in time"], to: next, in: group)
        #expect(try await withdraw(next, by: group.first).contains("Just in time"))
    }

    @Test("The first reply stays, and a request can be closed without one")
    func replies() async throws {
        let group = try await SmallClass()
        try await group.ask("One")
        try await group.ask("Two", by: group.second)
        let ids = try group.openRequests().map(\.id)
        #expect(try await reply(["do": "reply", "text": " "], to: ids[0], in: group).status == 400)
        for target in ["//example.org", "/classes/\(group.labClass.id)0", "\(group.path)/../.."] {
            let answer = try await reply(["text": "First", "return": target], to: ids[0], in: group)
            #expect(answer.headers[.location] == group.path)
        }
        let late = try await reply(["text": "Second"], to: ids[0], in: group)
        #expect(late.status == 409 && late.body.contains("First"))

        try await reply(["do": "close", "text": "A draft"], to: ids[1], in: group)
        let card = try await group.site.get("\(lab)/help", headers: group.second.headers).body
        #expect(card.contains("Your request was closed") && !card.contains("A draft"))
    }

    @Test("The staff of another class cannot reply")
    func otherClass() async throws {
        let group = try await SmallClass()
        try await group.ask("One")
        let id = try #require(group.openRequests().first).id
        let other = try group.classes.addClass(named: "Other", clock: 0)
        let stranger = try await SmallClass.add("Stranger", as: .instructor, to: other, on: group.site)
        let answer = try await group.site.post(
            "/classes/\(other.id)/help/\(id)", ["text": "Hi"], headers: stranger.headers)
        #expect(answer.status == 404)
        #expect(try group.openRequests().count == 1)
    }

    @Test("Length and open requests are limited, and asking again changes the open request")
    func limits() async throws {
        let group = try await SmallClass()
        let longest = String(repeating: "\u{E9}", count: HelpRequest.maxLength)
        #expect(try await group.ask(" \n").status == 400)
        #expect(try await group.ask(longest + "\u{301}").status == 413)
        #expect(try await group.ask("Where?", at: "/labs/sample/none").status == 404)
        #expect(try await group.ask("Me too", by: group.assistant).status == 403)
        for name in ["shop", "two", "three"] { try await group.ask(longest, at: "/labs/sample/\(name)") }
        let refused = try await group.ask("More", at: "/labs/sample/extra")
        #expect(refused.status == 429 && refused.body.contains("The Shop"))
        try await group.ask("Changed")
        #expect(try group.openRequests().map(\.text) == ["Changed", longest, longest])
    }

    @Test("A single-user site has no help requests")
    func singleUser() async throws {
        let site = try Site()
        let page = try await site.get(lab).body
        #expect(!page.contains("Ask for help") && !page.contains("id=\"help\""))
        #expect(try await site.post("\(lab)/help", ["text": "Why?"]).status == 404)
    }
}
