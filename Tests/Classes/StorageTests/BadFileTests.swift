import Foundation
import GRDB
import LabEngine
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("An unusable progress file is reported and left unchanged")
struct BadFileTests {
    private func folder(holding bytes: Data) throws -> (URL, URL) {
        let folder = try temporaryFolder()
        let file = folder.appendingPathComponent(DataStore.fileName)
        try bytes.write(to: file)
        return (folder, file)
    }

    private func error(opening folder: URL) -> StoreError? {
        do {
            _ = try DataStore(folder: folder)
            return nil
        } catch {
            return error
        }
    }

    @Test("A text file is reported as damaged, and is not overwritten")
    func notADatabase() throws {
        let bytes = Data(String(repeating: "this is not a database\n", count: 100).utf8)
        let (folder, file) = try folder(holding: bytes)
        guard case .damaged(let path, _) = error(opening: folder) else {
            Issue.record("opened a text file as progress")
            return
        }
        #expect(path == file.path)
        #expect(try Data(contentsOf: file) == bytes)
    }

    @Test("A newer version's file is refused")
    func newer() throws {
        let folder = try temporaryFolder()
        let store = try DataStore(folder: folder)
        try store.write { db in
            try db.execute(sql: "INSERT INTO grdb_migrations (identifier) VALUES ('from the future')")
        }
        #expect(error(opening: folder) == .newer(path: store.name))
    }

    @Test("A page overwritten with noise is reported as damage, and does not trap")
    func noise() throws {
        let folder = try temporaryFolder()
        let file = folder.appendingPathComponent(DataStore.fileName)
        do {
            let store = try DataStore(folder: folder)
            let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
            for n in 1...200 {
                try store.append(Samples.line(n), after: n == 1 ? nil : Samples.line(n - 1), to: attempt)
            }
            try store.sqlite!.close()
        }
        var bytes = try Data(contentsOf: file)
        for index in stride(from: 4096, to: bytes.count, by: 1) {
            bytes[index] = UInt8(truncatingIfNeeded: index &* 31)
        }
        try bytes.write(to: file)
        guard case .damaged = error(opening: folder) else {
            Issue.record("a damaged file was taken for progress")
            return
        }
    }

    @Test("An emptied file is not initialised again")
    func emptied() throws {
        let (folder, file) = try folder(holding: Data())
        #expect(error(opening: folder) == .damaged(path: file.path, detail: "it is empty"))
        #expect(try Data(contentsOf: file).isEmpty)
    }

    @Test("No tables are added to another program's database")
    func foreign() throws {
        let folder = try temporaryFolder()
        let path = folder.appendingPathComponent(DataStore.fileName).path
        let database = try DatabaseQueue(path: path)
        try database.write { try $0.execute(sql: "CREATE TABLE recipe (name TEXT)") }
        try database.close()
        #expect(error(opening: folder) == .damaged(path: path, detail: "its tables are missing"))
    }

    @Test(
        "A value of the wrong type and a missing table are reported as damage, and do not trap",
        arguments: [
            "UPDATE attempt SET began = 'soon'", "UPDATE attempt SET seed = x'00'", "UPDATE line SET json = x'ff'",
            "UPDATE line SET json = '{'", "DROP TABLE line", "ALTER TABLE attempt RENAME COLUMN mode TO fashion",
        ]) func wrongValue(sql: String) throws
    {
        let folder = try temporaryFolder()
        let store = try DataStore(folder: folder)
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        try store.append(Samples.line(1), after: nil, to: attempt)
        try store.sqlite!.writeWithoutTransaction { db in
            try db.execute(sql: "PRAGMA foreign_keys = OFF")
            try db.execute(sql: sql)
        }
        do {
            _ = try DataStore(folder: folder).export(learner: "ann")
            Issue.record("it was read")
        } catch {
            guard case .damaged = error else {
                Issue.record("\(error)")
                return
            }
        }
    }

    @Test("A committed transaction survives a power failure")
    func durable() throws {
        let folder = try temporaryFolder()
        let store = try DataStore(folder: folder)
        // With a truncated journal FULL (2) is enough, with a deleted one it takes EXTRA (3).
        #expect(try store.read { try String.fetchOne($0, sql: "PRAGMA journal_mode") } == "truncate")
        #expect(try store.read { try Int.fetchOne($0, sql: "PRAGMA synchronous") } == 3)
    }

    @Test("On a full disk the line is not acknowledged, and earlier lines are kept")
    func full() throws {
        let folder = try temporaryFolder()
        let store = try DataStore(folder: folder)
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        try store.append(Samples.line(1), after: nil, to: attempt)
        let pages = try store.read { try Int.fetchOne($0, sql: "PRAGMA page_count") ?? 0 }
        try store.sqlite!.write { try $0.execute(sql: "PRAGMA max_page_count = \(pages)") }
        let long = String(repeating: "x", count: 60_000)
        #expect(throws: StoreError.full(path: store.name)) {
            try store.append(Samples.line(2, input: .command(long)), after: Samples.line(1), to: attempt)
        }
        #expect(try store.lines(of: attempt) == [Samples.line(1)])
    }

    @Test("Reports a folder that cannot be created")
    func noFolder() throws {
        let folder = URL(fileURLWithPath: "/dev/null/progress")
        #expect(error(opening: folder) == .unusable(path: "/dev/null/progress", detail: "the folder cannot be created"))
    }
}
