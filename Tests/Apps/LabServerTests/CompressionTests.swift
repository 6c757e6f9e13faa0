import Foundation
import HTTPTypes
import LabHosting
import Storage
import TestSupport
import Testing

@testable import LabServer

@Suite("Compressed responses", .requires("gzip"))
struct CompressionTests {
    private static let gzip = ["Accept-Encoding": "gzip, deflate, br"]
    private static let shop = "/labs/sample/shop"

    /// Decompressed by another program than the one under test.
    private func gunzip(_ answer: Site.Answer, on site: Site) throws -> String {
        try #require(answer.headers[.contentEncoding] == "gzip")
        #expect(answer.headers[.contentLength] == String(answer.bytes.count))
        #expect(answer.headers[.vary] == "Accept-Encoding")
        try site.folder.write(answer.bytes, to: "body.gz")
        return try TestProcess.output(of: ["gzip", "-dc", "body.gz"], in: site.folder)
    }

    @Test("Pages, files and large bodies arrive unchanged")
    func roundTrip() async throws {
        let site = try Site()
        try await site.type("for (let i = 0; i < 900; i++) { print('x'.repeat(90), i) }", at: Self.shop)
        let output = Self.shop + "/output?n=1"
        #expect(try await site.get(output).bytes.count > 64 << 10)
        for path in ["/", Self.shop, output, PageFiles.address("site.css")] {
            let plain = try await site.get(path)
            #expect(plain.headers[.contentEncoding] == nil)
            #expect(try gunzip(await site.get(path, headers: Self.gzip), on: site) == plain.body, "\(path)")
        }
        let picture = try await site.thumbnail("shop")
        #expect(try gunzip(await site.thumbnail("shop", headers: Self.gzip), on: site) == picture.body)
    }

    @Test(
        "Only if the browser accepts it",
        arguments: [
            ("GZIP", true), ("br;q=1, gzip ; q=0.5", true), ("*", true), ("gzip;q=0", false), ("gzip;q=0, *", false),
            ("br, identity", false), ("", false), (";,;q=", false), ("gzip;q=x", false),
        ])
    func negotiation(header: String, isCompressed: Bool) async throws {
        let site = try Site()
        for path in ["/", PageFiles.address("site.css")] {
            let answer = try await site.get(path, headers: ["Accept-Encoding": header])
            #expect((answer.headers[.contentEncoding] != nil) == isCompressed)
        }
    }

    @Test("No compressed page contains the personal link")
    func secrets() async throws {
        let site = try Site.withCourses(learner: nil, access: .personalLinks(hostNames: []))
        let cookie = try await site.join("Ann")
        let headers = cookie.merging(Self.gzip) { $1 }
        let catalogue = try await site.get("/", headers: headers)
        let token = try #require(catalogue.personalLink)
        for page in [catalogue, try await site.get("/account", headers: headers)] {
            #expect(page.body.contains(token) && page.headers[.cacheControl] == "no-store, no-transform")
        }
        for path in [Self.shop + "?line=guess", Self.shop + "/finish", "/courses/shops", "/sandbox"] {
            #expect(try !gunzip(await site.get(path, headers: headers), on: site).contains(token), "\(path)")
        }
    }
}
