import Foundation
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
    }
}
