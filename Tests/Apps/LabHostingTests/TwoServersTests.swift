import LabEngine
import LabFormat
import LabScenes
import SQLDatabase
import Storage
import TestSupport
import Testing

@testable import LabHosting

@Suite("Two servers on one store")
struct TwoServersTests {
    enum Work: CaseIterable {
        case attempt, copy, demonstration, copyOfDemonstration, freeSandbox

        var key: AttemptKey {
            switch self {
            case .attempt, .copy: Shop.key()
            case .demonstration, .copyOfDemonstration: Shop.key(mode: .demo)
            case .freeSandbox: Shop.key(lab: StartingPoint.all[0].labID)
            }
        }

        func start(on attempt: HostedAttempt) async throws -> LiveAttempt {
            self == .copy || self == .copyOfDemonstration
                ? try await attempt.setTrial(true) : try await attempt.view().live
        }
    }

    private static func form(_ command: String) -> [TypedInput] { [TypedInput(.command(command))] }

    private func shown(_ live: LiveAttempt) -> [String] {
        ["\(live.version) \(live.shown.session.stateHash()) \(live.currentVerdicts)"]
            + ["\(live.shown.playable?.number ?? 0) \(live.shown.playable?.runs ?? [])"]
            + live.shown.exchanges.map { "\($0.number) \($0.text): \($0.effects)" }
    }

    @Test("Each input is replayed once by the other server, which then shows the same", arguments: Work.allCases)
    func alternating(work: Work) async throws {
        let two = try TwoHosts(work.key)
        var live = try await work.start(on: two.a)
        let lines = ["let n = 1", "db.items.insertOne({ n })", "wait('5s')", "n += 1", "nothing()", "n"]
        for (index, line) in lines.enumerated() {
            let (own, other) = index % 2 == 0 ? (two.b, two.a) : (two.a, two.b)
            live = try await own.submit(Self.form(line), version: live.pageVersion)
            #expect(shown(try await other.view().live) == shown(live))
            #expect(two.replayedInputs == index + 1)
        }
        #expect(live.shown.playable?.number == 3)
        #expect(shown(try await two.shop.host().attempt(work.key).view().live) == shown(live))
    }

    @Test("A server that is far behind shows the same, also to requests that arrive while it catches up")
    func farBehind() async throws {
        let two = try TwoHosts()
        var live = try await two.b.run("wait('5s')", after: 0)
        for count in 1...45 { live = try await two.a.run("\(count)", after: count) }
        let views = (1...4).map { _ in Task { try await two.b.view().live } }
        for view in views { #expect(shown(try await view.value) == shown(live)) }
        #expect(two.replayedInputs == 46)
    }

    @Test("The same form on both is handled once, and both succeed", arguments: Work.allCases)
    func twice(work: Work) async throws {
        let two = try TwoHosts(work.key)
        var page = try await work.start(on: two.a).pageVersion
        for count in 1...5 {
            let lives = try await two.onBoth { [page] in try await $0.submit(Self.form("\(count)"), version: page) }
            #expect(lives.map(\.shown.exchanges.count) == [count, count])
            page = lives[0].pageVersion
        }
    }

    @Test("Of two different first inputs, the acknowledged one stays", arguments: Work.allCases)
    func rivals(work: Work) async throws {
        let two = try TwoHosts(work.key)
        let page = try await work.start(on: two.a).pageVersion
        _ = try await two.b.view()
        let tasks = [(two.a, "1"), (two.b, "2")].map { attempt, line in
            Task { try await attempt.submit(Self.form(line), version: page).shown.exchanges[0].text }
        }
        var accepted: [String] = []
        for task in tasks { if let text = try? await task.value { accepted.append(text) } }
        #expect(accepted.count == 1)
        for attempt in [two.a, two.b] { #expect(try await attempt.view().live.shown.exchanges.map(\.text) == accepted) }
    }

    @Test("Starting over and resuming on both happen once")
    func switching() async throws {
        let two = try TwoHosts()
        var live = try await two.a.run("1", after: 0)
        for number in 2...5 {
            let lives = try await two.onBoth { [live] in try await $0.startOver(version: live.pageVersion) }
            #expect(lives.map(\.session.identity.attempt) == [number, number])
            live = lives[0]
        }
        let first = live.otherAttempts[0].id
        let lives = try await two.onBoth { [live] in try await $0.resume(first, version: live.pageVersion) }
        #expect(lives.map(\.version) == [1, 1] && lives.map(\.otherAttempts.count) == [4, 4])
        _ = try await two.b.startOver()
        _ = try await two.b.resume(first)
        #expect(try await two.a.view().live.otherAttempts.count == 5)
    }

    @Test("A repeated Try on a copy keeps the copy, and a new copy is not taken for the old one")
    func copies() async throws {
        let two = try TwoHosts()
        let page = try await two.a.view().live.pageVersion
        let copy = try await two.onBoth { try await $0.setTrial(true, version: page) }[0].pageVersion
        func type(_ lines: [String], on attempt: HostedAttempt) async throws {
            var version = copy
            for line in lines { version = try await attempt.submit(Self.form(line), version: version).pageVersion }
        }
        try await type(["1", "2"], on: two.a)
        #expect(try await two.b.setTrial(true, version: page).trial?.exchanges.count == 2)
        _ = try await two.b.setTrial(false)
        _ = try await two.b.setTrial(true, version: page)
        try await type(["3", "2"], on: two.b)
        #expect(try await two.a.view().live.trial?.exchanges.map(\.text) == ["3", "2"])
    }

    @Test("A restored backup is noticed, even if the journal has grown to the same length again")
    func restored() async throws {
        let two = try TwoHosts()
        try await two.a.run("1", after: 0)
        try await two.a.run("'lost'", after: 1)
        try two.shop.store.write { try $0.execute(sql: "DELETE FROM line WHERE n = 2") }
        try await two.b.run("'new'", after: 1)
        #expect(try await two.a.view().live.exchanges.map(\.text) == ["1", "'new'"])
    }

    @Test("A demonstration gets new values on both when the graded attempt starts over")
    func demonstration() async throws {
        let two = try TwoHosts(Shop.key(mode: .demo))
        _ = try await two.a.view()
        for _ in 1...2 { _ = try await two.hosts[1].attempt(Shop.key()).startOver() }
        let page = try await two.b.view().live.pageVersion
        #expect(try await two.a.submit(Self.form("1"), version: page).exchanges.count == 1)
    }

    @Test("Neither works on an attempt while a terminal has it")
    func terminal() async throws {
        let two = try TwoHosts()
        try await two.a.run("1", after: 0)
        let saved = try two.shop.store.summaries()[0].attempt
        let lock = try #require(try two.shop.store.lock(saved))
        for attempt in [two.a, two.b] {
            let error = await #expect(throws: HostingError.self) { try await attempt.view() }
            if case .progress(.attemptTaken)? = error {} else { Issue.record("\(String(describing: error))") }
        }
        // An input that was already running.
        let last = try two.shop.store.lines(of: saved)[0]
        var next = last
        next.n = 2
        var line = PendingLine(next, after: last, to: saved)
        line.holdsLock = false
        #expect(try two.shop.store.append([line])[0] != nil)
        lock.release()
        try await eventually("the other server to accept an input") { (try? await two.b.run("2", after: 1)) != nil }
    }
}
