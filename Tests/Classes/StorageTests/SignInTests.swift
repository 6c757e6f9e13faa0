import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("Links and sessions")
struct SignInTests {
    private let store: DataStore
    private let ann: Person

    init() throws {
        store = try TestStore.open()
        ann = try store.addedPerson(learner: "ann", clock: 1)
    }

    private func count(_ table: String) throws -> Int? {
        try store.read { try Int.fetchOne($0, sql: "SELECT COUNT(*) FROM \(table)") }
    }

    @Test("A new link leaves the others valid, until access is revoked")
    func replacing() throws {
        let links = try (1...2).map { try store.addLink(for: ann.id, clock: $0) }
        let session = try store.startSession(for: ann.id, clock: 1)
        #expect(try links.map(store.person(withLink:)) == [ann, ann])
        try store.revokeAccess(of: ann.id)
        let new = try store.addLink(for: ann.id, clock: 3)
        #expect(try (links + [new]).map(store.person(withLink:)) == [nil, nil, ann])
        #expect(try store.person(withCookie: session, clock: 3) == nil)
    }

    @Test("A server's link works for a day, and on another server only while its own has a lease")
    func serverLink() throws {
        let day: Int64 = 24 * 60 * 60
        // A link expires by the database's clock, which the tests do not stop.
        let now = try #require(try store.read { try Int64.fetchOne($0, sql: "SELECT \($0.dialect.now)") })
        let links = try [day - 600, day].map { try store.addServerLink(for: ann.id, clock: now - $0) }
        #expect(try links.map(store.person(withLink:)) == [ann, nil])
        try store.write { try $0.execute(sql: "UPDATE link SET server = 'other'") }
        #expect(try store.person(withLink: links[0]) == nil)
        _ = try store.acquireLease("other", holder: "other", seconds: 600)
        #expect(try links.map(store.person(withLink:)) == [ann, nil])
    }

    @Test("At the limit, the oldest link that was never opened is deleted")
    func linkLimit() throws {
        let opened = try store.addLink(for: ann.id, clock: 0)
        _ = try store.person(withLink: opened)
        let links = try (1...DataStore.maxLinks).map { try store.addLink(for: ann.id, clock: Int64($0)) }
        #expect(try count("link") == DataStore.maxLinks)
        #expect(try [opened, links[0], links[1]].map(store.person(withLink:)) == [ann, nil, ann])
    }

    @Test("Sessions expire, and beyond the limit the oldest ends")
    func sessionLimit() throws {
        let tokens = try (0...DataStore.maxSessions).map { try store.startSession(for: ann.id, clock: Int64($0)) }
        #expect(try count("session") == DataStore.maxSessions)
        #expect(try tokens.prefix(2).map { try store.person(withCookie: $0, clock: 500) } == [nil, ann])
        #expect(try store.person(withCookie: tokens[1], clock: 1 + DataStore.sessionSeconds) == nil)
        _ = try store.startSession(for: ann.id, clock: 2 * DataStore.sessionSeconds)
        #expect(try count("session") == 1)
    }
}
