import Foundation
import LabEngine
import SQLDatabase
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("A line is stored in the attempt that it was typed for, or not at all")
struct SameAttemptTests {
    private let changed = StoreError.changedElsewhere(lab: "scale-out/overview")

    private func begin(_ learner: String, in store: DataStore) throws -> SavedAttempt {
        try store.begin(Samples.header(learner: learner), texts: Samples.texts, clock: 1)
    }

    @Test("The id of a deleted attempt is not reused")
    func ids() throws {
        let store = try TestStore.open()
        let ann = try begin("ann", in: store)
        try store.forget(learner: "ann")
        let bob = try begin("bob", in: store)
        #expect(bob.id != ann.id)
        #expect(try begin("cam", in: store).id > bob.id)
        #expect(throws: changed) { try store.append(Samples.line(1), after: nil, to: ann) }
        #expect(try store.lines(of: bob) == [])
    }

    @Test("Does not write to another learner's attempt whose id an earlier release has reused")
    func sameID() throws {
        let store = try TestStore.open()
        let ann = try begin("ann", in: store)
        try store.forget(learner: "ann")
        let bob = try begin("bob", in: store)
        try store.write { try $0.execute(sql: "UPDATE attempt SET id = ?", arguments: [ann.id]) }
        #expect(throws: changed) { try store.append(Samples.line(1), after: nil, to: ann) }
        #expect(try store.attempt(like: bob.header)?.id == ann.id)
        #expect(try store.summaries().map(\.inputs) == [0])
    }

    @Test("A backup that is restored during a run is not written to", arguments: [true, false])
    func restored(inPlace: Bool) throws {
        let folder = try temporaryFolder()
        let store = try DataStore(folder: folder)
        let file = folder.appendingPathComponent(DataStore.fileName)
        let ann = try begin("ann", in: store)
        let copy = try Data(contentsOf: file)
        try store.append(Samples.line(1), after: nil, to: ann)
        try copy.write(to: file, options: inPlace ? [] : .atomic)
        #expect(throws: changed) {
            try store.append(Samples.line(2), after: Samples.line(1), to: ann)
        }
        #expect(try DataStore(folder: folder).lines(of: ann) == [])
    }

    @Test("A learner cannot be deleted while a run has locked their attempt")
    func open() throws {
        let folder = try temporaryFolder()
        let store = try TestStore.open(folder: folder)
        let header = Samples.header()
        let (ann, lock) = try store.lockedAttempt(header, texts: Samples.texts, clock: 1)
        let busy = #expect(throws: StoreError.self) { try store.forget(learner: "ann") }
        guard case .learnerBusy("ann", lab: "scale-out/overview", _) = busy else {
            Issue.record("forgot a learner with an open attempt: \(String(describing: busy))")
            return
        }
        #expect(try store.attempt(like: header) == ann)
        #expect(lock != nil)
    }
}
