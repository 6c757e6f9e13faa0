import Foundation
import SQLDatabase
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@testable import Storage

@Suite("Connections to PostgreSQL fail and recover", .needsPostgres)
final class PostgresOutageTests: Sendable {
    private let url: PostgresURL
    private let direct: DataStore
    private let proxy: FaultyProxy
    private let store: DataStore
    private let log = Mutex<[String]>([])

    init() throws {
        let url: PostgresURL = try TestStore.emptySchema()
        (self.url, direct) = (url, try DataStore(postgres: url))
        let port: Int? = try direct.read { try Int.fetchOne($0, sql: "SELECT inet_server_port()") }
        proxy = try FaultyProxy(to: UInt16(#require(port)))
        var timeouts = PostgresTimeouts()
        timeouts.silence = 1
        store = try DataStore(postgres: url.adding("port=\(proxy.port)&sslmode=disable"), timeouts: timeouts)
        store.onReopening { [weak self] line in self?.log.withLock { $0.append(String(line.prefix(17))) } }
    }

    deinit { proxy.stop() }

    private func insert(_ db: Database) throws { try db.execute(sql: "INSERT INTO lease VALUES ('a', '', 1)") }

    private func count(in store: DataStore) throws -> Int? {
        try store.read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM lease") }
    }

    private func recover() throws {
        proxy.mode = .relaying
        try eventually("the database") { (try? count(in: store)) != nil }
        #expect(try count(in: store) == 0)
    }

    @Test("A connection that died while idle is replaced without an error", arguments: [false, true])
    func idle(writes: Bool) throws {
        let id: Int? = try store.write { try Int.fetchOne($0, sql: "SELECT pg_backend_pid()") }
        try direct.read { try $0.execute(sql: "SELECT pg_terminate_backend(?, 60000)", arguments: [id]) }
        if writes { try store.write(insert) }
        #expect(try count(in: store) == (writes ? 1 : 0))
        #expect(log.withLock { $0 } == [])
    }

    @Test("An outage is an error, is logged once, and ends by itself", arguments: [FaultyProxy.Mode.down, .frozen])
    func outage(mode: FaultyProxy.Mode) throws {
        proxy.mode = mode
        for _ in 1...3 {
            let error = #expect(throws: StoreError.self) { try store.write(.concurrent, savesInput: true, insert) }
            guard case .unreachable(_, _, .inputNotSaved) = error else { throw try #require(error) }
        }
        #expect(store.statistics?.isReachable == false)
        try recover()
        #expect(log.withLock { $0 } == ["Lost the database", "The database post"])
    }

    @Test("A server that stalls in the middle of a statement loses the write lock")
    func stalledInTransit() throws {
        var timeouts = PostgresTimeouts()
        (timeouts.lock, timeouts.idleWriting) = (1, 1)
        let other = try DataStore(postgres: url, timeouts: timeouts)
        // It waits for its answer as a stalled process would, without giving up.
        (timeouts.silence, timeouts.idleWriting) = (60, 60)
        let stalling = try DataStore(postgres: url.adding("port=\(proxy.port)&sslmode=disable"), timeouts: timeouts)
        proxy.mode = .freezingAtMarker
        Thread.detachNewThread {
            try? stalling.write { try $0.execute(sql: "SELECT CAST(? AS TEXT)", arguments: [FaultyProxy.marker]) }
        }
        let query = "SELECT COUNT(*) FROM pg_locks WHERE objid = CAST(hashtext(current_schema()) AS oid)"
        try eventually("the write lock") { try direct.read { try Int.fetchOne($0, sql: query) } == 1 }
        #expect(throws: StoreError.self) { try other.write(insert) }
        #expect((1...10).contains { _ in (try? other.write(insert)) != nil })
    }

    @Test("A frozen host is noticed although another host of the URL answers")
    func frozenAmongSeveral() throws {
        let port: Int = try direct.read { try Int.fetchOne($0, sql: "SELECT inet_server_port()") } ?? 0
        let hosts = "host=127.0.0.1,127.0.0.1&port=\(proxy.port),\(port)&sslmode=disable"
        var timeouts = PostgresTimeouts()
        timeouts.silence = 1
        let several = try DataStore(postgres: url.adding(hosts), timeouts: timeouts)
        proxy.mode = .frozen
        // Without time limits, only the check of the host ends the wait.
        Thread.detachNewThread { try? several.read { try $0.removeTimeLimits() } }
        try eventually("the outage") { several.statistics?.isReachable == false }
    }

    @Test("A slow statement is not taken for an outage")
    func slow() throws {
        try store.read { try $0.execute(sql: "SELECT pg_sleep(1.5)") }
    }

    @Test("A transaction that loses its connection is not repeated, and says whether it may be saved")
    func lost() throws {
        func failure(readsAfterwards: Bool) -> StoreError? {
            defer { proxy.mode = .relaying }
            return #expect(throws: StoreError.self) {
                try store.write(.concurrent, savesInput: true) { db in
                    _ = try Int.fetchOne(db, sql: "SELECT 1")
                    proxy.mode = .losingAnswers
                    try insert(db)
                    if readsAfterwards { _ = try Int.fetchOne(db, sql: "SELECT 1") }
                }
            }
        }
        #expect(failure(readsAfterwards: true)?.description.contains("input was not saved") == true)
        #expect(try count(in: store) == 0)
        let error: StoreError? = failure(readsAfterwards: false)
        #expect(error?.description.contains("may or may not") == true)
        #expect(try direct.write { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM lease") } == 1)
    }
}
