import Foundation
import GRDB
import TestSupport
import Testing

@Suite struct VersionTests {
    @Test("`version` reports the formats that the program really writes")
    func matchesWhatIsWritten() throws {
        let shardlab = try Shardlab()
        let report = try #require(
            try JSONSerialization.jsonObject(with: Data(shardlab("version", "--json").output.utf8)) as? [String: Any])
        #expect(try shardlab("--version").output == "\(try #require(report["version"] as? String))\n")

        try shardlab.write("1 + 1\n", to: "script")
        _ = try shardlab("run", "sample/shop", "--learner", "ada", "--script", "script", "--data-dir", "d")
        _ = try shardlab("submit", "sample/shop", "--learner", "ada", "-o", "a.submission", "--data-dir", "d")
        let header = try #require(try shardlab.read("a.submission").split(separator: "\n").first)
        let behaviour = try #require(report["behaviour"] as? Int)
        #expect(header.contains("\"behaviour\":\(behaviour),"))
        #expect(header.contains("\"version\":\(try #require(report["submission"] as? Int))"))
        let migrations = try DatabaseQueue(path: shardlab.folder.appending(path: "d/progress.sqlite").path).read {
            try Int.fetchOne($0, sql: "SELECT count(*) FROM grdb_migrations")
        }
        #expect(try #require(report["progressDatabase"] as? Int) == migrations)

        let text = try shardlab("version").output
        #expect(text.contains("\ncommit: \(report["commit"] as? String ?? "unknown")\nbehaviour: \(behaviour)\n"))
    }
}
