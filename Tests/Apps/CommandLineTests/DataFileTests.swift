import Foundation
import GRDB
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("A lab with a data file")
    struct DataFileTests {
        private let csv = "labs/sample/prices.csv"

        private func shardlab(prices: String) throws -> Shardlab {
            let shardlab = try Shardlab()
            let data = "data:\n  - { file: prices.csv, into: prices }\ndatabase:"
            try shardlab.write(Shardlab.lab.replacing("database:", with: data), to: "labs/sample/shop.md")
            try shardlab.write(prices, to: csv)
            return shardlab
        }

        @Test("Linting the lab reports errors in its data file")
        func lint() throws {
            let shardlab = try shardlab(prices: "item,price\ntea,1.234\n")
            let result = try shardlab("lint", "labs/sample/shop.md")
            #expect(result.status == 1 && result.output.hasPrefix("labs/sample/prices.csv:2:1: `1.234` in `price`"))
        }

        @Test("An attempt keeps its data, which is stored once, and is verified on another machine")
        func edition() throws {
            let (here, there) = (try shardlab(prices: "item\ntea\n"), try shardlab(prices: "item\r\ntea\r\n"))
            func run(_ learner: String, _ input: String = "db.prices.findOne().item\n") throws -> String {
                try here("run", "sample/shop", "--learner", learner, "--script", "-", input: input).output
            }
            func storedFiles() throws -> Int? {
                let file = here.folder.appending(path: "data/shardlab/progress.sqlite").path
                return try DatabaseQueue(path: file).read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM lab_file") }
            }
            for learner in ["ann", "bob"] { _ = try run(learner, "db.items.insertOne({ _id: 1 })\n:check\n") }
            #expect(try storedFiles() == 1)
            try here.folder.remove(csv)
            #expect(try run("ann").contains("tea"))
            try here.write("item\nrum\n", to: csv)
            #expect(try run("ann").contains("tea") && run("eve").contains("rum"))

            let file = there.folder.appending(path: "ann.jsonl").path
            _ = try here("submit", "sample/shop", "--learner", "ann", "-o", file)
            #expect(try there("verify", file).output.contains("4 of 4 points"))
            #expect(try there("report", file, "-o", "page").status == 0)
            #expect(try here("verify", file).output.contains("its data files or scripts differ"))

            _ = try here("learners", "delete", "eve")
            #expect(try storedFiles() == 1)
        }
    }
}
