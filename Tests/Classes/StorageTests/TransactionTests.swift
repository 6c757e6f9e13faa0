import Foundation
import LabEngine
import SQLDatabase
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite("Transactions behave the same in both databases")
final class TransactionTests: Sendable {
    private let folder: URL
    private let store: DataStore

    init() throws {
        folder = try temporaryFolder()
        store = try TestStore.open(folder: folder)
    }

    private func insert(_ name: String, _ db: Database) throws {
        try db.execute(sql: "INSERT INTO setting (name, value) VALUES (?, '0')", arguments: [name])
    }

    private func names() throws -> [String] {
        try store.read { try String.fetchAll($0, sql: "SELECT name FROM setting ORDER BY name") }
    }

    @Test("Values come back as they were stored, and text is sorted by its bytes")
    func values() throws {
        let bytes = Data((0..<3_000_000).lazy.map { UInt8(truncatingIfNeeded: $0) })
        let texts: [String] = ["", "B", "a", "it's \\x00 $1 ?; --", "é", "😀"]
        try store.write { db in
            for text in texts.reversed() { try insert(text, db) }
            try db.execute(sql: "INSERT INTO lab_file VALUES ('a', ?), ('b', ?)", arguments: [bytes, Data()])
            try db.execute(sql: "INSERT INTO lease VALUES ('a', '', ?), ('b', '', -2)", arguments: [Int64.max])
        }
        #expect(try names() == texts)
        let stored = try store.read { try Data.fetchAll($0, sql: "SELECT content FROM lab_file ORDER BY hash") }
        #expect(stored.elementsEqual([bytes, Data()]))
        #expect(try store.read { try Int64.fetchOne($0, sql: "SELECT SUM(expires) FROM lease") } == .max - 2)
    }

    @Test("A field is read from JSON that contains U+0000")
    func jsonField() throws {
        try store.write { try insert(#"{"learner":"a\u0000","lab":"t/a"}"#, $0) }
        let lab = try store.read { db in
            try String.fetchOne(db, sql: "SELECT \(db.dialect.field("lab", ofJSON: "name")) FROM setting")
        }
        #expect(lab == "t/a")
    }

    @Test("A failed statement or a thrown error leaves nothing behind, and the store stays usable")
    func rollback() throws {
        #expect(throws: StoreError.self) {
            try store.write { db in for name in ["a", "b", "a"] { try insert(name, db) } }
        }
        #expect(throws: StoreError.rejected("No.")) {
            try store.write { db in
                try insert("c", db)
                #expect(db.changesCount == 1)
                throw StoreError.rejected("No.")
            }
        }
        let error = #expect(throws: StoreError.self) {
            try store.write { db in
                for name in ["d", "d"] { try insert(name, db) }
                if db.changesCount != 1 { throw StoreError.rejected("It hides the cause.") }
            }
        }
        #expect(error != .rejected("It hides the cause."))
        try store.write { try insert("e", $0) }
        #expect(try names() == ["e"])
    }

    @Test("What an exclusive transaction has read stays true, whichever process writes")
    func exclusive() throws {
        try store.write { try insert("count", $0) }
        let errors: [String] = Samples.onThreads(4) { [folder] _ in
            let store = try TestStore.open(folder: folder)
            for _ in 1...10 {
                try store.write { db in
                    let count: Int = try String.fetchOne(db, sql: "SELECT value FROM setting").flatMap { Int($0) } ?? 0
                    try db.execute(sql: "UPDATE setting SET value = ?", arguments: ["\(count + 1)"])
                }
            }
        }
        #expect(errors == [])
        #expect(try store.read { try String.fetchOne($0, sql: "SELECT value FROM setting") } == "40")
    }

    @Test("Of several processes that append the same line, one succeeds")
    func sameLine() throws {
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        let stores: [DataStore] = try (0..<4).map { _ in try TestStore.open(folder: folder) }
        for n in 1...5 {
            let errors: [String] = Samples.onThreads(stores.count) {
                try stores[$0].append(Samples.line(n), after: n == 1 ? nil : Samples.line(n - 1), to: attempt)
            }
            #expect(errors == Array(repeating: "\(StoreError.changedElsewhere(lab: attempt.header.lab))", count: 3))
        }
    }

    @Test("A locked attempt cannot be locked or deleted by another process until it is released")
    func attemptLock() throws {
        let other = try TestStore.open(folder: folder)
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        let lock = try store.lock(attempt)
        let taken = #expect(throws: StoreError.self) { try other.lock(attempt) }
        #expect(taken?.description.contains("is already open in another run (process \(getpid())") == true)
        let busy = #expect(throws: StoreError.self) { try other.forget(learner: "ann") }
        #expect(busy?.description.hasPrefix("ann has scale-out/overview open in another run") == true)
        try store.append(Samples.line(1), after: nil, to: attempt)
        _ = try other.lock(other.begin(Samples.header(learner: "bob"), texts: Samples.texts, clock: 1))
        lock?.release()
        _ = try other.lock(attempt)
        try other.forget(learner: "ann")
    }
}
