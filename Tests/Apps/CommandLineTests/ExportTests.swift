import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("shardlab export")
    final class ExportTests {
        private let shardlab: Shardlab

        init() throws {
            shardlab = try Shardlab()
            let lab = Shardlab.lab
                .replacing("database: shop", with: "database: shop\nvariables:\n  till: { int: [1, 1000000000] }")
                .replacing("Insert one item.", with: "Use till ${till}.")
            try shardlab.write(lab, to: "labs/sample/shop.md")
        }

        private func till(in text: String) throws -> Substring { try #require(text.firstMatch(of: /till (\d+)/)).1 }

        private func exported(_ options: String...) throws -> Substring {
            let result = try shardlab(["export", "sample/shop"] + options)
            try #require(result.status == 0, "\(result.error)")
            return try till(in: shardlab.read("site/index.html"))
        }

        private func played(_ option: String, _ value: String) throws -> Substring {
            try till(in: shardlab("run", "sample/shop", option, value, "--script", "-").output)
        }

        @Test("An output block is shown in the handout and in the terminal")
        func output() throws {
            let blocks = "\n```shell\n6 * 7007\n```\n\n```output\n42042\n```\n"
            try shardlab.write(Shardlab.lab + blocks, to: "labs/sample/shop.md")
            _ = try shardlab("export", "sample/shop")
            #expect(try shardlab.read("site/index.html").contains("42042"))
            #expect(try shardlab("run", "sample/shop", "--script", "-").output.contains("42042"))
        }

        @Test("Two processes write the same bytes, however the lab is named")
        func reproducible() throws {
            let first = try shardlab("export", "sample/shop", "--answers", "-o", "one")
            #expect(
                first.output == "Wrote 2 pages with answers.\n  To read:  one/index.html\n  To print: one/print.html\n")
            _ = try shardlab("export", shardlab.folder.path + "/labs/sample/shop.md", "--answers", "-o", "two/")
            #expect(try shardlab.read("one/print.html") == shardlab.read("two/print.html"))
            #expect(try !shardlab.read("one/print.html").contains(shardlab.folder.path))
            #expect(!FileManager.default.fileExists(atPath: shardlab.folder.path + "/data"))
        }

        @Test("An answer key replaces an earlier key, but never a handout")
        func answerKey() throws {
            _ = try shardlab("export", "sample/shop")
            let handout = try shardlab.read("site/index.html")
            for _ in 1...2 { #expect(try shardlab("export", "sample/shop", "--answers").output.contains("key/index")) }
            #expect(try shardlab("export", "sample/shop", "--answers", "-o", "site").error.contains("without answers"))
            #expect(try shardlab.read("site/index.html") == handout)
        }

        @Test("Uses practice values, or the named learner's values with the class's salt")
        func values() throws {
            #expect(try exported() == played("--seed", "1"))
            #expect(try exported() != played("--learner", "me"))
            let unsalted = try exported("--learner", "Lou")
            #expect(try unsalted == played("--learner", "Lou"))
            _ = try shardlab("learners", "link", "--instructor")
            #expect(try exported("--learner", "lou") == unsalted)
            _ = try shardlab("run", "sample/shop", "--learner", "Lou", "--again", "--script", "-")
            #expect(try exported("--learner", "Lou") == played("--learner", "Lou"))
            #expect(try exported("--learner", "Lou") != unsalted)
        }

        @Test("A refused export names the cause and writes nothing")
        func refused() throws {
            try shardlab.write(Shardlab.lab.replacing("== 1", with: "== 5"), to: "labs/sample/broken.md")
            let results: [(Shardlab.Result, String)] = [
                (try shardlab("export", "sample/shop", "-o", "labs"), "labs is not empty"),
                (try shardlab("export", "sample/shop", "--mode", "demo"), "needs --answers"),
                (try shardlab("export", "sample/shop", "--mode", "expert"), "has no expert mode"),
                (try shardlab("export", "sample/broken"), "line 12: the solution of step 1 does not pass"),
                (try shardlab("export", "scale-uot"), "Did you mean scale-out?"),
            ]
            for (result, cause) in results { #expect(result.status == 2 && result.error.contains(cause), "\(result)") }
            #expect(!FileManager.default.fileExists(atPath: shardlab.folder.path + "/site"))
        }
    }
}
