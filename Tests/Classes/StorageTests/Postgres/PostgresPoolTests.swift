import Foundation
import LabEngine
import SQLDatabase
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite("Sharing PostgreSQL", .needsPostgres)
struct PostgresPoolTests {
    private let url: PostgresURL
    private let store: DataStore

    init() throws {
        url = try TestStore.emptySchema()
        store = try DataStore(postgres: url)
        try store.write { try $0.execute(sql: "INSERT INTO lease VALUES ('a', '', 0), ('b', '', 0)") }
    }

    private func total(_ db: Database) throws -> Int? { try Int.fetchOne(db, sql: "SELECT SUM(expires) FROM lease") }

    private func increment(_ name: String, _ db: Database) throws {
        try db.execute(sql: "UPDATE lease SET expires = expires + 1 WHERE name = ?", arguments: [name])
    }

    private func roundTrips(_ body: () throws -> Void) rethrows -> Int {
        let before: Int = store.statistics?.roundTrips ?? 0
        try body()
        return (store.statistics?.roundTrips ?? 0) - before
    }

    @Test("A query is one round trip, and a write of many statements two")
    func fewRoundTrips() throws {
        #expect(try roundTrips { _ = try store.read(total) } == 1)
        #expect(try roundTrips { try store.read { _ in } } == 1)
        #expect(try roundTrips { try store.write { db in for _ in 1...50 { try increment("a", db) } } } == 2)
    }

    @Test("A server needs one round trip to check an attempt and two to save an input")
    func input() throws {
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        let work = Scratch(learner: attempt.owner, lab: attempt.header.lab, variant: "lab")
        #expect(try roundTrips { _ = try store.head(of: work, attempt: attempt) } == 1)
        var line = PendingLine(Samples.line(1), after: nil, to: attempt)
        line.holdsLock = false
        #expect(try roundTrips { _ = try store.append([line]) } == 2)
    }

    @Test("A read sees one snapshot")
    func snapshot() throws {
        let totals: [Int?] = try store.read { db in
            let before: Int? = try total(db)
            try store.write { try increment("a", $0) }
            return [before, try total(db)]
        }
        #expect(try totals + [store.read(total)] == [0, 0, 1])
    }

    @Test("Connections and prepared statements are bounded")
    func bounded() throws {
        let errors: [String] = Samples.onThreads(12) { _ in
            try store.read { try $0.execute(sql: "SELECT pg_sleep(0.05)") }
        }
        #expect(errors == [] && store.statistics?.open ?? 0 <= PostgresBackend.poolSize)
        try store.read { db in
            let limit: Int = Database.maxCachedStatements
            let numbers: [Int?] = try (0...limit + 50).map { try Int.fetchOne(db, sql: "SELECT \($0)") }
            #expect(numbers.elementsEqual(0...limit + 50, by: ==))
            let prepared: Int = try Int.fetchOne(db, sql: "SELECT COUNT(*) FROM pg_prepared_statements") ?? 0
            #expect(prepared <= limit)
        }
    }

    @Test("A query works after another server has added a column")
    func changedTable() throws {
        let columns: (Database) throws -> Int? = { try Row.fetchOne($0, sql: "SELECT * FROM lease")?.values.count }
        #expect(try store.read(columns) == 3)
        try Database(PostgresConnection(url)).execute(sql: "ALTER TABLE lease ADD COLUMN note TEXT")
        #expect(try store.read(columns) == 4)
    }

    @Test("The loser of a deadlock runs again")
    func deadlock() throws {
        let locked = DispatchGroup()
        let runs = Mutex<[Int]>([0, 0])
        let isFirstRun: @Sendable (Int) -> Bool = { number in
            runs.withLock { exchange(&$0[number], with: $0[number] + 1) == 0 }
        }
        for _ in 0..<2 { locked.enter() }
        let errors: [String] = Samples.onThreads(2) { number in
            try store.write(.concurrent) { db in
                try increment(["a", "b"][number], db)
                #expect(db.changesCount == 1)
                if isFirstRun(number) { locked.leave() }
                #expect(locked.wait(timeout: .now() + .seconds(testTimeoutSeconds)) == .success)
                try increment(["b", "a"][number], db)
            }
        }
        #expect(try errors == [] && store.read(total) == 4)
        #expect(runs.withLock { $0.reduce(0, +) } > 2)
    }

    @Test("A stalled server loses the write lock and its transaction")
    func stalled() throws {
        var timeouts = PostgresTimeouts()
        timeouts.idleWriting = 1
        let stalling = try DataStore(postgres: url, timeouts: timeouts)
        #expect(throws: StoreError.self) {
            try stalling.write { db in
                try increment("a", db)
                _ = try total(db)
                try store.write { try increment("b", $0) }
            }
        }
        #expect(try store.read(total) == 1)
    }
}
