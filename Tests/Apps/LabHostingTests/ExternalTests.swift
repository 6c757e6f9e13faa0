import BSON
import LabEngine
import LabHosting
import Testing

@Suite("External commands on a server")
struct ExternalTests {
    private static func insert(_ id: Int32) -> ExternalEvent {
        .command(1, database: "shop", ["insert": "items", "documents": [["_id": .int32(id)]]])
    }

    @Test("They are stored, shown as one entry, and do not make a page stale")
    func stored() async throws {
        let shop = try Shop()
        let attempt: HostedAttempt = shop.host().attempt(Shop.key())
        #expect(try await attempt.submit([.open(1, application: ""), Self.insert(1)]).replies.count == 1)
        #expect(try await attempt.view().live.currentVerdicts.map(\.holds) == [true])
        _ = try await attempt.submit([Self.insert(2)])
        #expect(try await attempt.view().live.currentVerdicts.map(\.holds) == [false])
        let live: LiveAttempt = try await attempt.run("db.items.countDocuments()", after: 0)
        #expect(live.exchanges.map(\.effects) == [[.output("2 commands: 2 insert.")], [.output("2")]])
        #expect(try await shop.host().attempt(Shop.key()).view().live.facts == live.facts)
    }

    @Test("While the page shows a copy, they reach the copy")
    func copy() async throws {
        let shop = try Shop()
        let attempt: HostedAttempt = shop.host().attempt(Shop.key())
        _ = try await attempt.setTrial(true)
        #expect(try await attempt.submit([.open(1, application: ""), Self.insert(1)]).connections == [1])
        #expect(try await attempt.setTrial(false).session.journal.lines.isEmpty)
        #expect(try await attempt.submit([]).connections.isEmpty)
    }
}
