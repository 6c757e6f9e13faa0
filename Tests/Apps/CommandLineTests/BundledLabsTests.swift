import Foundation
import LabEngine
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("The bundled labs")
    struct BundledLabsTests {
        @Test("Without a labs folder, they can be listed, shown, played, linted, tested and verified")
        func alone() throws {
            let shardlab = try Shardlab()
            try shardlab.folder.remove("labs")
            #expect(try shardlab("list").output.contains("scale-out/overview"))
            #expect(try shardlab("show", "scale-out").output.contains("Start with: shardlab run --course scale-out"))
            #expect(try shardlab("lint").status == 0)
            #expect(try shardlab("test", "scale-up/overview").status == 0)
            let played = ":solution run\n:check\n:next\n"
            let run = try shardlab(
                "run", "scale-out/overview", "--learner", "ann", "--script", "-", input: played + played + played)
            #expect(run.output.contains("The lab is done: "), "\(run.output.suffix(500))\(run.error)")
            #expect(try shardlab("submit", "scale-out/overview", "--learner", "ann", "-o", "a.submission").status == 0)
            let verify = try shardlab("verify", "a.submission")
            #expect(verify.status == 0)
            #expect(verify.output.contains("3 of 3 steps passed. Graded by scale-out/overview."))
        }

        @Test("The nearest labs folder takes priority, and one without labs is skipped")
        func nearest() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("list").output.hasSuffix("Start with: shardlab run sample/shop\n"))
            #expect(try shardlab("show", "scale-out/overview").status == 0)
            try shardlab.folder.remove("labs/sample")
            try shardlab.write("Results of 2025", to: "labs/notes.txt")
            #expect(try shardlab("list").output.hasSuffix("Start with: shardlab run scale-out/overview\n"))
        }

        @Test("Every released edition of a lab can still be graded")
        func released() throws {
            let archive = "Sources/Labs/CEmbeddedLabs/released"
            let versions = try FileManager.default.contentsOfDirectory(
                atPath: Checkout.root.appending(path: archive).path)
            let kept = try (["labs"] + versions.map { "\(archive)/\($0)" }).map(self.editions)
            for version in Release.earlier.map(\.version) {
                let release = Checkout.released.appending(path: "\(version)/editions.json")
                for (lab, edition) in try JSONDecoder().decode([String: String].self, from: Data(contentsOf: release)) {
                    #expect(
                        kept.contains { $0[lab] == edition },
                        "\(lab) is scored differently than in \(version). Copy its released file to \(archive)/\(version)."
                    )
                }
            }
        }

        private func editions(in folder: String) throws -> [String: String] {
            let shardlab = try Shardlab()
            try shardlab.folder.remove("labs")
            try FileManager.default.copyItem(
                at: Checkout.root.appending(path: folder), to: shardlab.folder.appending(path: "labs"))
            let json = Data(try shardlab("list", "--json").output.utf8)
            let entries = try #require(try JSONSerialization.jsonObject(with: json) as? [[String: Any]])
            return Dictionary(
                uniqueKeysWithValues: entries.compactMap { entry in
                    guard let id = entry["id"] as? String, let edition = entry["edition"] as? String else { return nil }
                    return (id, edition)
                })
        }
    }
}
