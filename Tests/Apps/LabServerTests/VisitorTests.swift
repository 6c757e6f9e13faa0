import HTTPTypes
import LabHosting
import Storage
import StoreTestSupport
import Testing

@testable import LabServer

@Suite("Learners who join over a network")
struct VisitorTests {
    private static let shop = "/labs/sample/shop"

    private func site() throws -> Site { try Site(learner: nil, access: .personalLinks(hostNames: [])) }

    /// The cookie of a learner who joins, as a browser sends it back.
    private func cookie(_ name: String, on site: Site) async throws -> String {
        let answer = try await site.post("/name", ["name": name])
        #expect(answer.status == 303)
        let cookie = try #require(answer.headers[.setCookie])
        let attributes = Set(cookie.split(separator: "; ").dropFirst())
        #expect(attributes == ["Path=/", "Max-Age=31536000", "HttpOnly", "SameSite=Lax"])
        return String(cookie.prefix { $0 != ";" })
    }

    @Test("Each learner has their own work, and returns through their personal link")
    func own() async throws {
        let site = try site()
        let (ann, bob) = (try await cookie("Ann", on: site), try await cookie("Bob", on: site))
        _ = try await site.post(Self.shop, ["do": "line", "line": "1 + 1", "n": "0"], headers: ["Cookie": ann])
        #expect(try await site.get(Self.shop, headers: ["Cookie": "other=1; \(ann)"]).version == "1")
        #expect(try await site.get(Self.shop, headers: ["Cookie": bob]).version == "0")
        let token = try site.link(of: "Ann")
        let back = try await site.get("/me/\(token)")
        #expect(back.status == 303)
        #expect(try await site.get(Self.shop, headers: back.cookie).version == "1")
    }

    @Test(
        "Guessed and mangled links and cookies open nothing",
        arguments: [
            "shardlab-8137=guessed", "shardlab-8137=", "shardlab-8137", "shardlab-80=TOKEN", "shardlab-8137=TOKEN%20",
            "shardlab-8137=token of Ann", "shardlab-8137=' OR 1=1 --", "shardlab-8137=TOKENx", ";;=;",
        ])
    func guessed(cookie: String) async throws {
        let site = try site()
        let own = try await self.cookie("Ann", on: site)
        let token = String(own.drop { $0 != "=" }.dropFirst())
        let headers = ["Cookie": cookie.replacing("TOKEN", with: token)]
        let lab = try await site.get(Self.shop, headers: headers)
        #expect(lab.status == 401)
        #expect(lab.body.contains("You are not signed in."))
        #expect(try await site.post(Self.shop, ["do": "check"], headers: headers).status == 401)
        let first = try await site.get("/", headers: headers)
        #expect(first.status == 200)
        #expect(!first.body.contains("Ann"))
        for path in ["/me/\(token)x", "/me/\(token.dropLast())", "/me/%27", "/me/\(token.lowercased())"] {
            #expect(try await site.get(path).status == 404, "\(path)")
        }
    }

    @Test("An open page does not bring a deleted learner back, nor open the work of a new one with that name")
    func forgotten() async throws {
        let site = try site()
        let zed = ["Cookie": try await cookie("Zed", on: site)]
        #expect(try await site.get(Self.shop, headers: zed).status == 200)
        try site.host.store.forget(learner: "Zed")
        #expect(try await site.get(Self.shop, headers: zed).status == 401)
        #expect(try await site.post(Self.shop, ["do": "check", "n": "0"], headers: zed).status == 401)
        #expect(try site.host.store.learners().isEmpty)
        _ = try await cookie("Zed", on: site)
        #expect(try await site.get(Self.shop, headers: zed).status == 401)
    }

    @Test("Names that are taken, empty or too long", arguments: [("ann", 409), ("  ", 400), ("\u{200B}", 400)])
    func names(name: String, status: Int) async throws {
        let site = try site()
        _ = try await cookie("Ann", on: site)
        let answer = try await site.post("/name", ["name": name])
        #expect(answer.status == status)
        #expect(answer.headers[.setCookie] == nil)
        #expect(try await site.post("/name", ["name": String(repeating: "a", count: 101)]).status == 400)
    }
}
