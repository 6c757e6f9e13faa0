import Foundation
import LabEngine
import LabFormat
import LabHosting
import TestSupport
import Testing

@Suite("A lab that is saved while the server runs")
struct SavedLabTests {
    @Test("An open attempt gets the new text, and a file with errors leaves that in place")
    func saving() async throws {
        let shop = try Shop()
        let host = shop.host()
        let attempt = host.attempt(Shop.key())
        try await attempt.run("1 + 1", after: 0)
        let changed = SampleLab.shop.replacing("## Fill it", with: "New words.\n\n## Fill it")
        let expected = try #require(parseLab(text: changed, path: "labs/sample/shop.md").lab).intro
        try shop.folder.write(changed, to: "labs/sample/shop.md")
        try await eventually("the attempt has the new text") {
            try await attempt.view().live.session.plan.lab.intro == expected
        }
        #expect(try await attempt.view().live.session.journal.lines.count == 1)
        try shop.folder.write("---\ntitle: [", to: "labs/sample/shop.md")
        #expect(try await host.attempt(Shop.key("bob")).view().live.session.plan.lab.intro == expected)
    }
}
