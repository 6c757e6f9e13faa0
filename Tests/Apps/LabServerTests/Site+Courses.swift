import Foundation
import HTTPTypes
import TestSupport
import Testing

@testable import LabServer

extension Site {
    /// A site with the course "shops" of the labs `sample/shop`, `sample/two` and `sample/three`, which requires the
    /// first, and the course "extras" of `sample/extra`.
    static func withCourses(
        learner: String? = "Ann", access: SiteAccess = .owner, adding more: [String: String] = [:],
        listsShippedLabs: Bool = false
    ) throws -> Site {
        var files = [
            "courses/shops.md": """
            ---
            title: Shops
            subtitle: From empty to full
            place: 1
            labs: [sample/shop, sample/two, { lab: sample/three, requires: [sample/shop] }]
            modes: [lab, demo]
            story: You fill three <b>shops</b>.
            resources:
              - { title: A manual, url: "https://example.org/manual", reason: It explains shops. }
              - { title: A script, url: "javascript:alert(1)", reason: It is not a page. }
            questions:
              - { ask: "Why shops?", answer: Because of the items. }
            ---
            """,
            "courses/extras.md": "---\ntitle: Extras\nplace: 2\nlabs: [sample/extra]\nmodes: [lab]\n---\n",
        ]
        for name in ["two", "three", "extra"] {
            files["sample/\(name).md"] = lab.replacing("The Shop", with: "Lab \(name)\ndescription: About \(name).")
        }
        files.merge(more) { $1 }
        let concepts = "database: shop\nconcepts: [{ term: Item, means: A thing for sale. }]"
        return try Site(
            learner: learner, access: access, text: lab.replacing("database: shop", with: concepts), files: files,
            listsShippedLabs: listsShippedLabs)
    }

    /// Types lines into the shell of the page at `path`; returns the last page.
    @discardableResult
    func type(_ lines: String..., at path: String, headers: [String: String] = [:]) async throws -> Answer {
        var page = try await get(path, headers: headers)
        for line in lines {
            page = try await post(path, ["do": "line", "line": line, "n": page.version], headers: headers)
            try #require(page.status == 200)
        }
        return page
    }

    func finish(_ name: String, headers: [String: String] = [:]) async throws {
        try await type("db.items.insertOne({ _id: 1 })", ":check", at: "/labs/sample/\(name)", headers: headers)
    }

    /// Follows the redirects with which a thumbnail waits, and starts again if they end with the placeholder.
    func thumbnail(_ name: String, headers: [String: String] = [:]) async throws -> Answer {
        let path = "/labs/sample/\(name)/thumbnail.svg"
        var answer = try await get(path, headers: headers)
        try await eventually("the thumbnail") {
            if answer.headers[.cacheControl]?.contains("max-age") == true { return true }
            answer = try await get(answer.headers[.location] ?? path, headers: headers)
            return false
        }
        return answer
    }

    /// Joins; returns the headers of that learner's requests.
    func join(_ name: String) async throws -> [String: String] {
        let cookie = try #require(await post("/name", ["name": name]).headers[.setCookie])
        return ["Cookie": String(cookie.prefix { $0 != ";" })]
    }
}

extension Site.Answer {
    /// The headers with which a browser returns the cookie that this answer has set.
    var cookie: [String: String] { ["Cookie": String((headers[.setCookie] ?? "").prefix { $0 != ";" })] }

    /// The path of the personal link that the page shows.
    var personalLink: String? { body.firstMatch(of: /href="([^"]*)" id="own-link"/).map { String($0.1) } }

    /// The target of the first link with this text.
    func link(_ text: String) -> String? {
        body.matches(of: /<a [^>]*?href="([^"]*)"[^>]*>([^<]*)/).first { $0.2 == text }
            .map { String($0.1).replacing("&amp;", with: "&") }
    }
}
