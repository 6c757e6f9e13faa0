import GRDB
import LabEngine
import LabHosting
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("Inputs of an attempt on a server")
struct InputTests {
    @Test("Only one of several inputs from the same page is accepted; the others get the updated attempt")
    func oneAtATime() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let taken = await withTaskGroup(of: Bool.self) { group in
            for number in 1...8 {
                group.addTask {
                    do throws(HostingError) {
                        try await attempt.run("db.items.insertOne({ _id: \(number) })", after: 0)
                        return true
                    } catch {
                        guard case .stale(let live) = error else { return false }
                        #expect(live.session.journal.lines.count == 1)
                        return false
                    }
                }
            }
            return await group.reduce(into: 0) { $0 += $1 ? 1 : 0 }
        }
        #expect(taken == 1)
        let live = try await attempt.view().live
        #expect(live.session.journal.lines.count == 1)
    }

    @Test("The same input from the same page is handled once")
    func once() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 1...8 {
                group.addTask { try await attempt.run("db.items.insertOne({ size: 1 })", after: 0) }
            }
            try await group.waitForAll()
        }
        #expect(try await attempt.view().live.session.journal.lines.count == 1)
    }

    @Test("A form with blanks and a command may arrive again at any time")
    func formTwice() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let form = [TypedInput(blank: 1, "7"), TypedInput(.runShown(1))]
        let page = try await attempt.view().live.pageVersion
        // As if the server had ended between the two.
        _ = try await attempt.submit([form[0]], version: page)
        for _ in 1...2 {
            let live = try await attempt.submit(form, version: page)
            #expect(live.session.journal.lines.map(\.input) == [.fill(1, "7"), .runShown(1)])
        }
        // From a new page the command runs again, and the blank is not filled again.
        let live = try await attempt.submit(form, version: PageVersion(number: 2))
        #expect(live.session.journal.lines.map(\.input) == [.fill(1, "7"), .runShown(1), .runShown(1)])
    }

    @Test("A command does not run with the old value of a refused blank, however often its form arrives")
    func refusedBlank() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let page = try await attempt.submit([TypedInput(blank: 1, "7")], version: PageVersion(number: 0)).pageVersion
        for _ in 1...2 {
            let live = try await attempt.submit([TypedInput(blank: 1, "tea"), TypedInput(.runShown(1))], version: page)
            #expect(live.session.journal.lines.map(\.input) == [.fill(1, "7"), .fill(1, "tea")])
        }
    }

    @Test(
        "An input whose line does not fit on the disk changes nothing, and can be typed again",
        .disabled(if: TestStore.isPostgres, "It needs the SQLite file."))
    func full() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let before = try await attempt.run("db.items.insertOne({ _id: 1 })", after: 0)
        let long = "db.items.insertOne({ _id: 2, text: '\(String(repeating: "x", count: 40_000))' })"
        // SQLite raises this limit to the current page count.
        try await shop.store.sqlite!.write { try $0.execute(sql: "PRAGMA max_page_count = 1") }
        do {
            try await attempt.run(long, after: 1)
            Issue.record("It was taken.")
        } catch {
            guard case .progress(.full) = error else { throw error }
        }
        #expect(try await attempt.view().live.facts == before.facts)
        try await shop.store.sqlite!.write { try $0.execute(sql: "PRAGMA max_page_count = 100000") }
        #expect(try await attempt.run(long, after: 1).session.journal.lines.count == 2)
    }

    @Test("A line that cannot be stored does not fail the other lines in its batch")
    func shared() async throws {
        let shop = try Shop()
        let host = shop.host()
        let attempts = ["ann", "bob", "cai", "dan"].map { host.attempt(Shop.key($0)) }
        for attempt in attempts { try await attempt.run("1", after: 0) }
        try shop.store.write { db in
            try db.execute(
                sql: "UPDATE line SET json = '{' WHERE attempt = (SELECT id FROM attempt WHERE learner = 'bob')")
        }
        let results = await withTaskGroup(of: String?.self) { group in
            for attempt in attempts {
                group.addTask {
                    do throws(HostingError) {
                        try await attempt.run("2", after: 1)
                        return nil
                    } catch {
                        guard case .progress(.damaged) = error else { return "\(error)" }
                        return attempt.key.learner
                    }
                }
            }
            return await group.reduce(into: []) { $0.append($1) }
        }
        #expect(results.compactMap(\.self) == ["bob"])
    }

    @Test("Another process's inputs are kept, even if they were not noticed before this input")
    func elsewhere() async throws {
        let shop = try Shop()
        let (first, second) = (shop.host(), shop.host())
        try await first.attempt(Shop.key()).run("let a = 1", after: 0)
        try await second.attempt(Shop.key()).run("let b = 2", after: 1)
        do {
            try await first.attempt(Shop.key()).run("let c = 3", after: 1)
            Issue.record("It was taken.")
        } catch {
            guard case .stale(let live) = error else { throw error }
            #expect(live.exchanges.map(\.text) == ["let a = 1", "let b = 2"])
        }
    }

    @Test("A page of an earlier attempt is stale, whatever its version number")
    func restarted() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let page = try await attempt.view().live.pageVersion
        let live = try await attempt.startOver()
        #expect(live.session.identity.attempt == 2)
        await #expect(throws: HostingError.self) { try await attempt.submit([TypedInput(.check)], version: page) }
        #expect(
            try await attempt.submit([TypedInput(.check)], version: live.pageVersion).session.journal.lines.count == 1)
    }

    @Test("A command for the copy of the sandbox never reaches the sandbox itself")
    func copy() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        let page = try await attempt.setTrial(true).pageVersion
        let insertion = [TypedInput(.command("db.items.insertOne({ _id: 1 })"))]
        for _ in 1...2 {
            let live = try await attempt.submit(insertion, version: page)
            #expect(live.trial?.exchanges.count == 1)
            #expect(live.session.journal.lines.isEmpty)
        }
        _ = try await attempt.setTrial(false)
        do {
            _ = try await attempt.submit(insertion, version: page)
            Issue.record("It was taken.")
        } catch {
            guard case .noCopy = error else { throw error }
        }
        #expect(try await attempt.view().live.session.journal.lines.isEmpty)
    }

    @Test("An input that is too long is refused and not shown as an answer")
    func tooLong() async throws {
        let shop = try Shop()
        let attempt = shop.host().attempt(Shop.key())
        do {
            try await attempt.run(String(repeating: "1", count: 70_000), after: 0)
            Issue.record("It was taken.")
        } catch {
            guard case .refused(let message) = error else { throw error }
            #expect(message.contains("64 KiB"))
        }
        #expect(try await attempt.view().live.exchanges.isEmpty)
    }
}
