import Classroom
import Testing

@testable import LabServer

struct PackImageTests {
    private static func svg(width: Int) -> String {
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 \(width) 9\"></svg>"
    }

    @Test("Each class gets the images of its own pack, as last uploaded")
    func access() async throws {
        let managed = try ManagedSite()
        let other = try managed.classes.addClass(named: "Other", clock: 0)
        let (learner, stranger) = (try managed.add("Learner 07"), try managed.add("Learner 08", to: other.id))
        let lab = ManagedSite.lab("Shelves") + "\n![A shelf](a.svg)\n"
        for width in [10, 20] {
            try await managed.upload(
                pack: ManagedSite.pack(["mine/first.md": lab, "mine/a.svg": Self.svg(width: width)]))
            let page = try await managed.get("/labs/mine/first", as: learner).body
            let address = String(try #require(page.firstMatch(of: /src="([^"]+)" alt="A shelf"/)).1)
            #expect(try await managed.get(address, as: learner).body == Self.svg(width: width))
            #expect(try await managed.get(address).status == 200)
            #expect(try await managed.get(address, as: stranger).status == 404)
            #expect(try await managed.site.get(address).status == 401)
        }
    }
}
