import LabEngine
import LabFormat
import Storage
import StoreTestSupport
import TestSupport
import Testing

@testable import LabHosting

/// A second host stands for the worker that replaces one that has crashed.
@Suite("An attempt in another process")
struct RecoveryTests {
    private let insertion = [TypedInput(.command("db.items.insertOne({ size: 1 })"))]

    @Test("The copy of a sandbox is restored, and a repeated input runs once", arguments: [Mode.lab, .demo])
    func copy(mode: Mode) async throws {
        let shop = try Shop()
        func elsewhere() -> HostedAttempt { shop.host().attempt(Shop.key(mode: mode)) }
        try await elsewhere().run("const a = 1", after: 0)
        let page = try await elsewhere().setTrial(true).pageVersion
        for _ in 1...2 {
            let live = try await elsewhere().submit(insertion, version: page)
            #expect(live.trial?.exchanges.map(\.text) == [insertion[0].text])
            #expect(live.exchanges.map(\.text) == ["const a = 1"])
        }
        _ = try await elsewhere().setTrial(false)
        #expect(try await elsewhere().view().live.trial == nil)
        _ = try await elsewhere().setTrial(true)
        _ = try await elsewhere().startOver()
        let fresh = try await elsewhere().view().live
        #expect(fresh.trial == nil && fresh.exchanges.isEmpty)
    }

    @Test("A process notices that a demonstration has continued elsewhere, or has expired")
    func outdated() async throws {
        let shop = try Shop()
        let (first, second) = (shop.host().attempt(Shop.key(mode: .demo)), shop.host().attempt(Shop.key(mode: .demo)))
        try await first.run("1", after: 0)
        try await second.run("2", after: 1)
        #expect(try await first.view().live.exchanges.map(\.text) == ["1", "2"])
        try shop.store.deleteExpiredScratch(clock: WallTime.now() + Int64(Scratch.lifetimeHours) * 3_600 + 60)
        #expect(try await first.view().live.exchanges.isEmpty)
    }

    @Test("A learner's oldest scratch work is dropped at the limit")
    func bounded() throws {
        let store = try TestStore.open()
        let all = (0...Scratch.maxPerLearner).map { Scratch(learner: "ann", lab: "a/b", variant: "\($0)") }
        _ = try store.apply(all.map { ($0, .start(token: "a", origin: "", addsLearner: true)) }, clock: 0)
        #expect(try all.filter { try store.head(of: $0).own == nil } == [all[0]])
    }

    @Test("Starting over and resuming happen once when they are repeated", arguments: [true, false])
    func switching(hasVersion: Bool) async throws {
        let shop = try Shop()
        func elsewhere() -> HostedAttempt { shop.host().attempt(Shop.key()) }
        let page = try await elsewhere().run("1", after: 0).pageVersion
        var live = try await elsewhere().startOver(version: hasVersion ? page : nil, isRepeated: true)
        live = try await elsewhere().startOver(version: hasVersion ? page : nil, isRepeated: true)
        #expect(live.session.identity.attempt == 2)
        let first = try #require(live.otherAttempts.first).id
        for _ in 1...2 {
            let resumed = try await elsewhere().resume(first, version: live.pageVersion, isRepeated: true)
            #expect(resumed.exchanges.map(\.text) == ["1"])
        }
    }
}
