import Foundation
import HTTPTypes
import LabEngine
import LabLibrary
import Testing

@testable import Grading
@testable import LabServer

@Suite("Closing views and submissions")
struct FinishTests {
    /// What `shardlab verify` says about a download.
    private func verify(_ download: Site.Answer, on site: Site) throws -> [VerifiedFile] {
        try #require(download.status == 200)
        let file = site.folder.appending(path: "download")
        try Data(download.bytes).write(to: file)
        let grader = Grader.inProcess(GradingEditions(library: LabSearchPath(from: site.folder)))
        let results = grader.grade(try SubmittedFile.find([file.path]))
        #expect(results.allSatisfy { $0.verification.accepted })
        return results
    }

    @Test("A lab ends with its points, what was learned, and a file that verifies with the same points")
    func lab() async throws {
        let site = try Site.withCourses()
        try await site.finish("shop")
        let page = try await site.get("/labs/sample/shop/finish")
        for text in ["Lab complete", "<b>4</b> of 4 points", "A thing for sale.", "data-scene"] {
            #expect(page.body.contains(text), "\(text)")
        }
        let download = try await site.get(try #require(page.link("Download submission")))
        #expect(download.headers[.contentDisposition]?.contains("\"ann-sample-shop.submission\"") == true)
        #expect(try verify(download, on: site).map(\.verification.points) == [4])
    }

    @Test("Downloads do not contain the lab's source")
    func noAnswerKey() async throws {
        let site = try Site.withCourses()
        try await site.finish("shop")
        let file = try await site.get("/labs/sample/shop/submission?course=shops")
        let archive = site.folder.appending(path: "course.zip")
        try await Data(site.get("/courses/shops/submissions").bytes).write(to: archive)
        let archived = try SubmittedFile.find([archive.path]).compactMap(SubmittedFileReader().bytes)
        try #require(archived.count == 1)
        for bytes in [file.bytes] + archived {
            #expect(try Submission(bytes: bytes).edition == nil)
            #expect(!String(decoding: bytes, as: UTF8.self).contains("```"))
        }
    }

    @Test("The next lab is an unfinished one, and the last lab to be finished ends the course")
    func next() async throws {
        let site = try Site.withCourses()
        try await site.finish("two")
        // The lab after it is still locked.
        #expect(try await site.get("/labs/sample/two/finish").link("Next lab") == "/labs/sample/shop?course=shops")
        try await site.finish("shop")
        #expect(try await site.get("/labs/sample/shop/finish").link("Next lab") == "/labs/sample/three?course=shops")
        try await site.finish("three")
        let last = try await site.get("/labs/sample/shop/finish")
        #expect(last.link("Next lab") == nil)
        let course = try await site.get(try #require(last.link("See course results")))
        #expect(course.body.contains("Course complete") && course.body.contains("<b>12</b> of 12 points"))
        #expect(course.link("Start") == "/labs/sample/extra?course=extras")
    }

    @Test("A course's download has a file for each started lab, finished or not")
    func course() async throws {
        let site = try Site.withCourses()
        #expect(try await site.get("/courses/shops/submissions").status == 404)
        try await site.finish("shop")
        try await site.finish("extra")
        try await site.type("1 + 1", at: "/labs/sample/two")
        let path = try #require(await site.get("/courses/shops").link("Download submissions"))
        let results = try verify(await site.get(path), on: site)
        #expect(
            results.map { $0.file.split(separator: "/").last }
                == ["ann-sample-shop.submission", "ann-sample-two.submission"])
        #expect(results.map(\.verification.points) == [4, 0])
    }

    @Test("Unfinished work can be downloaded from the menu and with :submit, but a demonstration cannot")
    func unfinished() async throws {
        let site = try Site.withCourses()
        let demo = try await site.type(":submit", at: "/labs/sample/shop?mode=demo")
        #expect(demo.body.contains("nothing to submit") && !demo.body.contains("/submission"))
        #expect(try await site.get("/labs/sample/shop/submission?mode=demo").status == 404)
        let page = try await site.type("db.items.insertOne({ _id: 1 })", ":submit", at: "/labs/sample/shop")
        #expect(page.body.ranges(of: "href=\"/labs/sample/shop/submission\"").count == 2)
        #expect(try await site.get("/labs/sample/shop/finish").body.contains("Press Check to get its points"))
        let help = try await site.type(":help", at: "/labs/sample/shop").body
        #expect(help.contains(":submit") && !help.contains("shardlab run") && !help.contains("Ctrl-C"))
    }

    @Test("Nobody can download another learner's work")
    func others() async throws {
        let site = try Site.withCourses(learner: nil, access: .personalLinks(hostNames: []))
        let (ann, bob) = (try await site.join("Ann"), try await site.join("Bob"))
        try await site.finish("shop", headers: ann)
        for path in ["/labs/sample/shop/submission?learner=Ann", "/courses/shops/submissions?learner=Ann"] {
            #expect(try await site.get(path).status == 401)
            #expect(try await site.get(path, headers: bob).status == 404)
            #expect(try await site.get(path, headers: ann).headers[.cacheControl] == "no-store")
        }
        try await site.type("1 + 1", at: "/labs/sample/shop", headers: bob)
        let own = try await site.get("/labs/sample/shop/submission?learner=Ann", headers: bob)
        #expect(try verify(own, on: site).map(\.verification.learner) == ["Bob"])
    }

    @Test(
        "Names stay text in headers",
        arguments: [
            ("a\"; filename=\"../x.exe", "a-filename-x-exe", "a-filename-x-exe"),
            ("Zo\u{EB} \u{674E}", "zo---", "zo%C3%AB-%E6%9D%8E"),
        ])
    func names(name: String, plain: String, encoded: String) async throws {
        let site = try Site.withCourses(learner: name)
        try await site.finish("shop")
        for (path, end) in [
            ("/labs/sample/shop/submission", "-sample-shop.submission"), ("/courses/shops/submissions", "-shops.zip"),
        ] {
            let download = try await site.get(path)
            #expect(
                download.headers[.contentDisposition]
                    == "attachment; filename=\"\(plain)\(end)\"; filename*=UTF-8''\(encoded)\(end)")
            #expect(try verify(download, on: site).map(\.verification.learner) == [name])
        }
    }
}
