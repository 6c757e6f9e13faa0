import Foundation
import TestSupport
import Testing

@testable import Storage

@Suite("Command history")
struct CommandHistoryTests {
    private func withStore(_ body: (DataStore) throws -> Void) throws {
        let folder = try temporaryFolder()
        try body(DataStore(folder: folder))
    }

    @Test("Each learner has a private file")
    func separate() throws {
        try withStore { store in
            let ada = try #require(store.history(of: "Ada"))
            ada.append("if (a) {\n\t\"mine\"\n}")
            #expect(ada.load() == ["if (a) {\n\t\"mine\"\n}"])
            #expect(store.history(of: "Bo")?.load() == [])
            #expect(try FileManager.default.attributesOfItem(atPath: ada.path)[.posixPermissions] as? Int == 0o600)
        }
    }

    @Test("Runs that are open at the same time lose no entries")
    func concurrent() throws {
        try withStore { store in
            DispatchQueue.concurrentPerform(iterations: 4) { run in
                for line in 0..<50 { store.history(of: "Ada")?.append("\(run) \(line)") }
            }
            #expect(Set(store.history(of: "Ada")?.load() ?? []).count == 200)
        }
    }

    @Test("A long file is trimmed, and an entry that was cut short is skipped")
    func trimmed() throws {
        try withStore { store in
            let history = try #require(store.history(of: "Ada"))
            let lines = (1...2 * CommandHistory.maxEntries).map { "\"\($0)\"" } + ["\"cut"]
            try lines.joined(separator: "\n").write(toFile: history.path, atomically: false, encoding: .utf8)
            #expect(history.load().first == "2002")
            history.append("last")
            #expect(history.load().suffix(2) == ["4000", "last"])
            #expect(try !String(contentsOfFile: history.path, encoding: .utf8).contains("\"2001\""))
        }
    }
}
