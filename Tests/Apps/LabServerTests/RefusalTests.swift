import Foundation
import Hummingbird
import NIOCore
import StoreTestSupport
import TestSupport
import Testing

@testable import LabServer

@Suite("Requests that a site refuses")
struct RefusalTests {
    private static let shop = "/labs/sample/shop"

    @Test(
        "An unknown URL gets an error page",
        arguments: [
            ("/none", 404, "Page not found"), ("/files/1/none.css", 404, "File not found"),
            ("/labs/sample/none", 404, "There is no lab &quot;sample/none&quot;"),
            ("/labs/sample/shop?mode=easy", 400, "&quot;easy&quot; is not a valid mode"),
            ("/labs/sample/shop?mode=expert", 409, "expert mode"),
            ("/labs/sample/shop?seed=-1", 400, "&quot;-1&quot; is not a valid seed"),
            ("/labs/sample/shop?seed=18446744073709551616", 400, "is not a valid seed"),
            ("/labs/sample/shop?from=1", 404, "Only shardlab preview"),
            ("/labs/sample/shop/film", 404, "no animation"),
            ("/labs/sample/shop/output?n=9", 404, "no longer available"),
            ("/me/guessed", 404, "This link is not valid"),
            ("/labs/..%2F..%2Fetc/passwd", 404, "There is no"), ("/labs/../../etc/passwd", 404, "not found"),
            ("/labs/%2e%2e/%2e%2e", 404, "There is no"), ("/labs/sample/shop%00", 404, "There is no"),
            ("/labs/sample/shop.md", 404, "There is no"), ("/labs/%zz/%", 404, "There is no"),
            ("/files/1/..%2Fsite.css", 404, "not found"), ("/files/1/%2Fetc%2Fpasswd", 404, "not found"),
        ])
    func unknown(path: String, status: Int, text: String) async throws {
        let site = try Site()
        let answer = try await site.get(path)
        #expect(answer.status == status, "\(path)")
        #expect(answer.body.contains(text), "\(answer.body)")
        #expect(answer.body.contains("<main"))
        expectHeaders(answer)
    }

    @Test("Steps that do not exist or were not reached show the present one", arguments: ["0", "-1", "99", "x", ""])
    func steps(step: String) async throws {
        let site = try Site()
        let answer = try await site.get("\(Self.shop)?step=\(step)")
        #expect(answer.status == 200)
        #expect(answer.body.contains("An item"))
        expectHeaders(answer)
    }

    @Test(
        "Rejects cross-site forms and unknown host names",
        arguments: [
            (["Sec-Fetch-Site": "cross-site"], 403), (["Sec-Fetch-Site": "same-site"], 403),
            (["Origin": "http://evil.example"], 403), (["Origin": "null"], 403),
            (["Origin": "http://127.0.0.1:8138"], 403), (["Host": "evil.example"], 421), (["Host": ""], 421),
            (["Sec-Fetch-Site": "same-origin"], 200), (["Origin": "http://127.0.0.1:8137"], 200),
        ] as [([String: String], Int)])
    func foreign(headers: [String: String], status: Int) async throws {
        let site = try Site()
        let answer = try await site.post(Self.shop, ["do": "line", "line": "1 + 1", "n": "0"], headers: headers)
        #expect(answer.status == status)
        expectHeaders(answer)
        #expect(try await site.get(Self.shop).version == (status == 200 ? "1" : "0"))
    }

    @Test("Rejects a form over the size limit, and accepts one just within it")
    func oversized() async throws {
        let site = try Site()
        let long = try await site.post(Self.shop, ["do": "line", "line": String(repeating: "%", count: 90_000)])
        #expect(long.status == 413)
        #expect(long.body.contains("longer than 64 KiB"))
        expectHeaders(long)
        let line = "'\(String(repeating: "%", count: 65_500))'.length"
        let answer = try await site.post(Self.shop, ["do": "line", "line": line, "n": "0"])
        #expect(answer.status == 200)
        #expect(answer.body.contains("65500"))
    }

    @Test("A form that does not arrive")
    func slow() async throws {
        let site = try Site(uploadSeconds: 0.05)
        let (body, source) = RequestBody.makeStream()
        await source.yield(ByteBuffer(string: "do=check"))
        let answer = try await site.send(.post, Self.shop, ["X-Fetched": "1"], body)
        #expect(answer.status == 408)
        expectHeaders(answer)
        source.finish()
    }

    @Test(
        "Rejects bodies that are not forms, and unknown buttons",
        arguments: ["", "&&=&", "%zz=%", "do=%FF", "\0", "do=launch"])
    func invalidInput(body: String) async throws {
        let site = try Site()
        let answer = try await site.send(
            .post, Self.shop, ["X-Fetched": "1"], RequestBody(buffer: ByteBuffer(string: body)))
        #expect(answer.status == 200)
        #expect(answer.body.contains("Unknown action."))
        #expect(answer.version == "0")
        expectHeaders(answer)
    }

    @Test(
        "A stale page gets the latest state, however its version is written",
        arguments: ["0", "", "-1", "x", "99999999999999999999"])
    func old(number: String) async throws {
        let site = try Site()
        _ = try await site.post(Self.shop, ["do": "line", "line": "1 + 1", "n": "0"])
        let answer = try await site.post(Self.shop, ["do": "line", "line": "db.items.drop()", "n": number])
        #expect(answer.status == 409)
        #expect(answer.body.contains("This lab has changed in another window"))
        #expect(answer.version == "1")
        expectHeaders(answer)
    }

    @Test(
        "A single-user site refuses requests that came through a proxy",
        arguments: [
            ["X-Forwarded-For": "192.0.2.1"], ["Forwarded": "for=192.0.2.1"], ["Via": "1.1 proxy"],
            ["X-Real-IP": "192.0.2.1"], ["X-Forwarded-Proto": "https"], ["X-Forwarded-Host": "labs.example.org"],
            ["Sec-Fetch-Site": "same-origin", "Origin": "https://labs.example.org"],
            ["Sec-Fetch-Site": "same-origin", "Referer": "https://labs.example.org/"],
        ])
    func proxied(headers: [String: String]) async throws {
        let (single, shared) = (try Site(), try Site(access: .personalLinks(hostNames: [])))
        for answer in [
            try await single.get("/", headers: headers),
            try await single.post(Self.shop, ["do": "check", "n": "0"], headers: headers),
        ] {
            #expect(answer.status == 403)
            #expect(answer.body.contains("--name"))
            #expect(!answer.body.contains("Ann"))
        }
        let join = try await shared.get("/", headers: headers)
        #expect(join.status == 200)
        #expect(!join.body.contains("Ann"))
    }

    @Test("A link from another site still opens a single-user site")
    func linked() async throws {
        let site = try Site()
        let headers = ["Sec-Fetch-Site": "cross-site", "Referer": "https://docs.example.org/"]
        #expect(try await site.get("/", headers: headers).status == 200)
    }

    @Test(
        "The cause of a server error goes to the log, not to the learner",
        .disabled(if: TestStore.isPostgres, "It needs the SQLite file."))
    func logged() async throws {
        let site = try Site()
        _ = try await site.get(Self.shop)
        _ = try await site.get("/none")
        #expect(site.log.messages.isEmpty)
        try site.folder.remove("progress.sqlite")
        let answer = try await site.post(Self.shop, ["do": "check", "n": "0"])
        #expect(answer.status == 503)
        #expect(!answer.body.contains(site.folder.path))
        #expect(site.log.messages.contains { $0.contains(site.folder.path) })
    }

    private func expectHeaders(_ answer: Site.Answer, sourceLocation: SourceLocation = #_sourceLocation) {
        let policy = answer.headers[.contentSecurityPolicy] ?? ""
        #expect(policy.contains("default-src 'none'"), sourceLocation: sourceLocation)
        #expect(!policy.contains("unsafe"), sourceLocation: sourceLocation)
        #expect(answer.headers[.xContentTypeOptions] == "nosniff", sourceLocation: sourceLocation)
        for name in ["Referrer-Policy", "Cross-Origin-Resource-Policy"] {
            #expect(answer.headers[.init(name)!] == "same-origin", sourceLocation: sourceLocation)
        }
        #expect(answer.headers[.cacheControl] != nil, sourceLocation: sourceLocation)
    }
}
