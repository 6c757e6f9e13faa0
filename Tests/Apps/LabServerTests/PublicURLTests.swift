import HTTPTypes
import Storage
import Testing

@testable import LabServer

@Suite("A server behind a proxy")
struct PublicURLTests {
    private func site(at url: String?) throws -> Site {
        try Site(learner: nil, access: .personalLinks(hostNames: []), publicURL: url)
    }

    @Test("The public URL decides links, cookies and every address in a page", arguments: ["/a/b", "/labs"])
    func prefix(prefix: String) async throws {
        let site = try site(at: "https://example.org\(prefix)/")
        let joined = try await site.post(prefix + "/name", ["name": "href=\"/x"])
        let attributes = try #require(joined.headers[.setCookie]).split(separator: "; ")
        #expect(attributes.contains("Secure") && attributes.contains("Path=\(prefix)/"))
        #expect(joined.headers[.location] == prefix + "/")
        #expect(try await site.get(prefix).headers[.location] == prefix + "/")
        let home = try await site.get(prefix + "/", headers: joined.cookie)
        #expect(home.body.contains(">https://example.org\(prefix)/me/") && home.body.contains("href=&quot;/x"))
        let lab = "/labs/sample/shop"
        let input = try await site.type("wait('1m')", at: prefix + lab, headers: joined.cookie)
        // A proxy may have removed the prefix.
        let stripped = try await site.get(lab, headers: joined.cookie)
        #expect(stripped.version == "1")
        for page in [home, input, stripped, try await site.get(prefix + "/none")] {
            let addresses = page.body.matches(of: /="(\/[^"]*)"/).map(\.1)
            #expect(addresses.count > 3 && addresses.allSatisfy { $0.hasPrefix(prefix + "/") })
            #expect(page.headers[.contentLength] == String(page.bytes.count))
        }
    }

    @Test("Its host and origin are allowed, whatever Host header the proxy sends")
    func origin() async throws {
        let (site, plain) = (try site(at: "http://example.org:8080"), try site(at: nil))
        #expect(try await site.get("/", headers: ["Host": "Example.org:8080"]).status == 200)
        #expect(try await site.get("/", headers: ["Host": "other.example"]).status == 421)
        let origin = ["Origin": "http://example.org:8080"]
        let joined = try await site.post("/name", ["name": "Ann"], headers: origin)
        #expect(joined.headers[.setCookie]?.contains("Secure") == false)
        #expect(try await site.post("/name", ["name": "Bo"], headers: ["Origin": "http://example.org"]).status == 403)
        let refused = try await plain.post("/name", ["name": "Ann"], headers: origin)
        #expect(refused.status == 403 && refused.body.contains("Host header"))
    }

    @Test("Without a public URL, the proxy can say that it uses TLS")
    func forwardedScheme() async throws {
        let site = try site(at: nil)
        let tls = ["X-Forwarded-Proto": "https"]
        let joined = try await site.post("/name", ["name": "Ann"], headers: tls)
        #expect(joined.headers[.setCookie]?.contains("Secure") == true)
        let home = try await site.get("/", headers: joined.cookie.merging(tls) { $1 })
        #expect(home.body.contains(">https://127.0.0.1:8137/me/"))
    }

    @Test(
        "Public URLs are normalised or refused",
        arguments: [
            ("HTTPS://Example.org:443/Labs", "https://example.org/Labs/"), ("http://[::1]:81//", "http://[::1]:81/"),
            ("example.org", nil), ("ftp://example.org", nil), ("https://", nil), ("https://example.org/?a", nil),
            ("https://a@example.org", nil), ("https://example.org/a;b", nil), ("https://example.org/\"", nil),
            ("https://example.org/../a", nil), ("https://example.org:70000", nil), ("https://ü.example", nil),
        ] as [(String, String?)])
    func parsing(text: String, normalised: String?) { #expect(SiteURL(text)?.description == normalised) }

    @Test(
        "The greeting and the stored address are those that learners use, and the server answers to them",
        arguments: [
            ("127.0.0.1", nil, nil, "http://127.0.0.1:8220/"), ("lab.example", nil, nil, "http://lab.example:8220/"),
            (nil, "Labs.example.org", nil, "https://labs.example.org/"),
            (nil, "labs.example.org:8443", nil, "https://labs.example.org:8443/"),
            ("0.0.0.0", "labs.example.org", nil, "http://labs.example.org:8220/"),
            (nil, nil, "https://127.0.0.1/labs", "https://127.0.0.1/labs/"),
        ] as [(String?, String?, String?, String)])
    func greeting(host: String?, name: String?, publicURL: String?, url: String) throws {
        let store = try DataStore()
        let address = ServerAddress(
            host: host, names: try name.map { [try #require(HostName($0))] } ?? [],
            publicURL: publicURL.flatMap(SiteURL.init))
        let lines = address.greeting(port: 8_220, store: store)
        #expect(lines.contains { $0.hasPrefix("Learners can join at \(url)") })
        let link = try #require(lines.first { $0.hasPrefix("Instructor: \(url)me/") })
        #expect(try store.person(withLink: String(link.suffix(22)))?.isAdministrator == true)
        #expect(try store.serverAddress() == url)
        #expect(try HostRule(address.access).allows(#require(SiteURL(url)).authority) && address.access != .owner)
    }
}
