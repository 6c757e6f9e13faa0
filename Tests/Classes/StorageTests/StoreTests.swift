import Foundation
import LabEngine
import Storage
import StoreTestSupport
import Synchronization
import TestSupport
import Testing

@Suite("The store keeps what it acknowledged")
struct StoreTests {
    @Test("Lines come back in order, and a line out of order is refused without a trace")
    func lines() throws {
        let store = try TestStore.open()
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 100)
        let first = Samples.line(1, input: .command("sh.status()"))
        try store.append(first, after: nil, to: attempt)
        try store.append(Samples.line(2), after: first, to: attempt)
        let refused = StoreError.changedElsewhere(lab: "scale-out/overview")
        #expect(throws: refused) { try store.append(Samples.line(5), after: Samples.line(2), to: attempt) }
        #expect(throws: refused) { try store.append(Samples.line(2), after: first, to: attempt) }
        #expect(throws: refused) { try store.append(Samples.line(3), after: Samples.line(2, points: 1), to: attempt) }
        #expect(try store.lines(of: attempt).map(\.input) == [.command("sh.status()"), .check])
    }

    @Test("An attempt is found only if learner, course, lab, mode and seed all match")
    func attempts() throws {
        let store = try TestStore.open()
        let attempt = try store.begin(Samples.header(), texts: Samples.texts, clock: 100)
        #expect(try store.attempt(like: Samples.header()) == attempt)
        #expect(try store.attempt(like: Samples.header(learner: "bob")) == nil)
        #expect(try store.attempt(like: Samples.header(mode: "expert")) == nil)
        #expect(try store.texts(logic: "0a") == Samples.texts)
        #expect(try store.texts(logic: "ff") == nil)
    }

    @Test("Learners who begin at the same time in a new folder all find its tables")
    func beginningAtOnce() throws {
        let errors = Mutex<[any Error]>([])
        for _ in 0..<(TestStore.isPostgres ? 3 : sampled(8, full: 20)) {
            let folder = try temporaryFolder()
            DispatchQueue.concurrentPerform(iterations: 8) { number in
                do {
                    // `TestStore` would copy a file that has the tables.
                    let store = try TestStore.isPostgres ? TestStore.open(folder: folder) : DataStore(folder: folder)
                    _ = try store.begin(Samples.header(learner: "\(number)"), texts: Samples.texts, clock: 1)
                } catch {
                    errors.withLock { $0.append(error) }
                }
            }
            #expect(try TestStore.open(folder: folder).learners().count == 8)
        }
        #expect(errors.withLock { $0.map { "\($0)" } } == [])
    }

    @Test("Committed data can be read after the store is reopened")
    func reopening() throws {
        let folder = try temporaryFolder()
        let attempt = try TestStore.open(folder: folder).begin(Samples.header(), texts: Samples.texts, clock: 1)
        try TestStore.open(folder: folder).append(Samples.line(1), after: nil, to: attempt)
        #expect(try TestStore.open(folder: folder).lines(of: attempt) == [Samples.line(1)])
    }

    @Test("Summaries have each attempt's last line, for all learners or one")
    func summaries() throws {
        let store = try TestStore.open()
        let ann = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        _ = try store.begin(Samples.header(learner: "bob"), texts: Samples.texts, clock: 2)
        try store.append(Samples.line(1, points: 3), after: nil, to: ann)
        try store.append(Samples.line(2, points: 5), after: Samples.line(1, points: 3), to: ann)
        let all = try store.summaries()
        #expect(all.map(\.attempt.header.learner) == ["ann", "bob"])
        #expect(all.map(\.inputs) == [2, 0])
        #expect(all.map(\.status.points) == [5, 0])
        #expect(try store.summaries(learner: "bob").count == 1)
    }

    @Test("Deleting a learner deletes only their attempts and journals")
    func forgetting() throws {
        let store = try TestStore.open()
        let ann = try store.begin(Samples.header(), texts: Samples.texts, clock: 1)
        let bob = try store.begin(Samples.header(learner: "bob"), texts: Samples.texts, clock: 2)
        try store.append(Samples.line(1), after: nil, to: ann)
        try store.append(Samples.line(1), after: nil, to: bob)
        #expect(try store.export(learner: "ann").attempts.map(\.journal) == [[Samples.line(1)]])
        try store.forget(learner: "ann")
        #expect(try store.lines(of: ann) == [])
        #expect(try store.learners().map(\.id) == ["bob"])
        #expect(try store.lines(of: bob) == [Samples.line(1)])
        #expect(throws: StoreError.unknownLearner("ann")) { try store.forget(learner: "ann") }
        #expect(throws: StoreError.unknownLearner("ann")) { try store.export(learner: "ann") }
    }
}
