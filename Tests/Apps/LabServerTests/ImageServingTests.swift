import Foundation
import HTTPTypes
import LabLibrary
import TestSupport
import Testing

@testable import LabServer

struct ImageServingTests {
    private static let lab = "/labs/sample/shop"

    private static func svg(width: Int, _ content: String = "") -> String {
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \(width) 100\">\(content)</svg>"
    }

    private static let text = Site.lab.replacing(
        "points: 4\n```", with: "points: 4\nenhancement: other.a\n```\n\n\(prose)")
    private static let prose = """
        ![A "wide" shelf](a.svg) ![Gone](gone.png) ![Data](data.csv) ![Outside](../other/a.svg)
        <img src="b.svg" alt="Half" width="100"> and
        [![An icon](dark.svg)](https://example.org)
        """

    /// Three files are called a.svg.
    private static let files: [String: String] = [
        "sample/a.svg": svg(width: 300, "<script>a()</script>"),
        "sample/dark.svg": svg(width: 600, "<style>@media (prefers-color-scheme: dark) {}</style>"),
        "sample/b.svg": svg(width: 200),
        "sample/data.csv": "a,b\n",
        "other/enhancements.md": "---\ntitle: More\n---\n\n## other.a\n\n![Another shelf](a.svg)\n",
        "other/a.svg": svg(width: 400),
        "courses/mine.md": "---\ntitle: Mine\nlabs: [sample/shop]\nmodes: [lab]\n---\n\n![A map](a.svg)\n",
        "courses/a.svg": svg(width: 500),
    ]

    private static func address(of description: String, in page: String) throws -> String {
        let head = try #require(page.components(separatedBy: "\" alt=\"\(description)").dropLast().first)
        return String(head.reversed().prefix { $0 != "\"" }.reversed())
    }

    @Test func pagesShowEachImageFromItsOwnFolder() async throws {
        let site = try Site(text: Self.text, files: Self.files)
        let page = try await site.get(Self.lab).body + site.get("/courses/mine").body
        for (description, width) in [("A &quot;wide", 300), ("Another shelf", 400), ("A map", 500)] {
            let address = try Self.address(of: description, in: page)
            #expect(try await site.get(address).body == Self.svg(width: width))
            #expect(page.contains("width=\"\(width)\" height=\"100\""))
            #expect(page.contains("<a class=\"image-link\" href=\"\(address)\""))
        }
        #expect(page.contains("alt=\"Half\" width=\"100\" height=\"50\""))
        // Within a link, and without a backing.
        let icon = try Self.address(of: "An icon", in: page)
        #expect(page.contains("<img class=\"image\" src=\"\(icon)\"") && !page.contains("href=\"\(icon)\""))
        for description in ["Gone", "Data", "Outside"] { #expect(page.contains("Image:</span> \(description)</span>")) }
    }

    @Test func servesOnlyCurrentlyReferencedImages() async throws {
        let site = try Site(text: Self.text, files: Self.files)
        let first = try await Self.address(of: "A &quot;wide", in: site.get(Self.lab).body)
        let headers = try await site.get(first).headers
        #expect(headers[.contentType] == "image/svg+xml" && headers[.xContentTypeOptions] == "nosniff")
        #expect(headers[.contentSecurityPolicy]?.hasSuffix("; sandbox") == true)
        #expect(headers[.cacheControl] == "private, max-age=31536000, immutable")

        try Self.svg(width: 3_000).write(
            to: site.folder.appending(path: "labs/sample/a.svg"), atomically: true, encoding: .utf8)
        let second = try await Self.address(of: "A &quot;wide", in: site.get(Self.lab).body)
        #expect(try await site.get(second).body == Self.svg(width: 3_000))
        let names = ["a.svg", "data.csv", "shop.md", "..%2Fshop.md"].map { "\(Self.lab)/images/\($0)" }
        let elsewhere = ["/courses/mine", "/labs/sample/none"].map { second.replacing(Self.lab, with: $0) }
        for address in [first] + names + elsewhere { #expect(try await site.get(address).status == 404, "\(address)") }
    }
}
