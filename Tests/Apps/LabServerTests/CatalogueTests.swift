import Foundation
import HTTPTypes
import Hashing
import LabFormat
import LabHosting
import LabLibrary
import NIOCore
import Storage
import TestSupport
import Testing

@testable import LabServer

@Suite("The catalogue and its courses")
struct CatalogueTests {
    @Test("It says what courses and labs are about, and where to start")
    func newcomer() async throws {
        let site = try Site.withCourses()
        let page = try await site.get("/")
        for text in ["From empty to full", "You fill three &lt;b&gt;shops", "About two.", "0 of 3 labs"] {
            #expect(page.body.contains(text), "\(text)")
        }
        #expect(page.link("Start") == "/labs/sample/shop?course=shops")
        #expect(page.link("Free sandbox") == "/sandbox")
        #expect(page.link("Lab three") == nil)
        #expect(page.body.contains("Finish \u{201C}The Shop\u{201D} first."))
    }

    @Test("Own labs come first, then a pack that is installed while the server runs, then the bundled labs")
    func folders() async throws {
        let site = try Site(files: ["scale-out/overview.md": Site.lab], listsShippedLabs: true)
        let pack = try Pack(name: "later", files: ["later/lab.md": Array(Site.lab.utf8)])
        _ = try InstalledPacks(dataFolder: site.folder).install(pack)
        let labs = site.labs
        try await eventually("the pack's lab") { labs.catalogue().labs["later/lab"] != nil }
        let catalogue = labs.catalogue()
        #expect(catalogue.orderedLabs.starts(with: ["sample/shop", "later/lab"]))
        #expect(catalogue.course("scale-out") != nil && catalogue.title(ofLab: "scale-out/overview") == "The Shop")
        #expect(try await site.get("/").link("Start") == "/labs/sample/shop")
    }

    @Test("A lab of several courses is listed in each of them")
    func sharedLabs() async throws {
        let again = "---\ntitle: Again\nplace: 3\nlabs: [sample/two, sample/extra]\nmodes: [lab]\n---\n"
        let site = try Site.withCourses(adding: ["courses/again.md": again])
        let page = try await site.get("/")
        #expect(page.body.ranges(of: "Lab two").count == 2)
        #expect(page.body.contains("/labs/sample/two?course=again"))
        #expect(try await site.get("/courses/again").link("Lab two") == "/labs/sample/two?course=again")
    }

    @Test("Somebody who learns alone is not sent to an instructor")
    func alone() async throws {
        let site = try Site.withCourses()
        try await site.finish("shop")
        #expect(try await !site.get("/labs/sample/shop/finish").body.contains("instructor"))
        #expect(try await !site.type(":submit", at: "/labs/sample/shop").body.contains("instructor"))
    }

    @Test("It shows progress, and suggests unfinished work before a new lab")
    func progress() async throws {
        let site = try Site.withCourses()
        try await site.finish("shop")
        var page = try await site.get("/")
        #expect(page.body.contains("1 of 3 labs") && page.body.contains("\u{2713} 4 of 4 points"))
        #expect(page.link("Start") == "/labs/sample/two?course=shops")
        try await site.type("1 + 1", at: "/labs/sample/extra")
        page = try await site.get("/")
        #expect(page.link("Continue") == "/labs/sample/extra")
        let scene = try await site.get("/labs/sample/extra/scene.svg")
        #expect(scene.body.contains("data-scene") && scene.headers[.cacheControl] == "no-store")
    }

    @Test("A course's page links to web resources only, and keeps its model answers until the end")
    func course() async throws {
        let site = try Site.withCourses()
        let page = try await site.get("/courses/shops")
        #expect(page.link("A manual") == "https://example.org/manual")
        #expect(page.body.contains("A script") && !page.body.contains("javascript:"))
        #expect(!page.body.contains("Because of the items") && page.link("Download submissions") == nil)
        #expect(try await site.get("/courses/nothing").status == 404)
    }

    @Test("A thumbnail is the lab's scene without text, with a policy that allows exactly its style")
    func thumbnail() async throws {
        let site = try Site.withCourses()
        let picture = try await site.thumbnail("two")
        #expect(picture.headers[.contentType] == "image/svg+xml")
        #expect(picture.body.contains("data-scene") && !picture.body.contains("class=\"big"))
        let style = try #require(picture.body.firstMatch(of: /(?s)<style>(.*)<\/style>/)).1
        let hash = Data(HashFunction.sha256.hash(style.utf8).bytes).base64EncodedString()
        #expect(
            picture.headers[values: .contentSecurityPolicy]
                == ["default-src 'none'; style-src 'sha256-\(hash)'; frame-ancestors 'self'"])
        #expect(try await site.get("/labs/sample/nothing/thumbnail.svg").status == 404)
        #expect(try site.host.store.summaries().isEmpty)
    }

    @Test("An edited lab gets a new thumbnail, and one that cannot be played a neutral one")
    func editions() async throws {
        let thumbnails = Thumbnails()
        func picture(_ text: String) async throws -> String {
            let lab = try #require(parseLab(text: text, path: "labs/sample/shop.md").lab)
            return String(buffer: await thumbnails.picture(of: lab).file.plain)
        }
        let first = try await picture(Site.lab)
        #expect(try await picture(Site.lab.replacing("shards: 2", with: "shards: 4")) != first)
        let broken = Site.lab.replacing("## Fill it", with: "```shell setup\nsh.removeShard(7)\n```\n\n## Fill it")
        #expect(try await picture(broken) == String(buffer: ScenePicture.neutral.file.plain))
    }
}
