import Foundation
import LabEngine
import LabFormat
import StoreTestSupport
import TestSupport
import Testing

@testable import Storage

@Suite("Seeds and attempts after a rename or merge")
final class MergeTests {
    private let folder: URL
    private let store: DataStore

    init() throws {
        folder = try temporaryFolder()
        store = try TestStore.open(folder: folder)
    }

    private func opening(
        _ learner: String, seed: UInt64? = nil, salt: String? = nil, mode: Mode = .lab, again: Bool = false
    ) throws -> SessionIdentity {
        let requested = SessionIdentity(lab: "a/b", learner: learner, practiceSeed: seed, salt: salt)
        return try store.identity(opening: requested, mode: mode, again: again)
    }

    private func header(_ identity: SessionIdentity) -> JournalHeader {
        var header = Samples.header(learner: identity.learner, lab: identity.lab)
        (header.seed, header.practice, header.salt) = (Hex64(identity.seed), identity.isPractice, identity.salt)
        header.attempt = identity.attempt > 1 ? identity.attempt : nil
        return header
    }

    /// Begins an attempt, with one input at `clock`.
    @discardableResult
    private func play(_ identity: SessionIdentity, clock: Int64 = 1) throws -> SavedAttempt {
        let attempt = try store.begin(header(identity), texts: Samples.texts, clock: clock)
        var line = Samples.line(1)
        line.clock = clock
        try store.append(line, after: nil, to: attempt)
        return attempt
    }

    private func merge(_ source: String, into target: String) throws {
        try store.merge(person: store.existingPerson(named: source).id, into: store.existingPerson(named: target).id)
    }

    @Test("The attempt that was worked on last is continued with its seed, and the other can be resumed")
    func continued() throws {
        let own = try play(opening("Lou", salt: "01"), clock: 10)
        let other = try play(opening("Laptop", salt: "02"), clock: 20)
        try merge("Laptop", into: "Lou")
        #expect(try store.learners().map(\.name) == ["Lou"])
        let identity = try opening("Lou", salt: "01")
        #expect(header(identity) == other.header)
        #expect(try store.attempt(like: header(identity))?.owner == "Lou")
        let attempts = try store.attempts(like: identity, mode: .lab).map(\.attempt)
        #expect(attempts.map(\.id) == [own.id, other.id])
        try store.resume(attempts[0])
        #expect(try header(opening("Lou", salt: "01")) == own.header)
        let again = try opening("Lou", salt: "01", again: true)
        #expect(again.learner == "Lou" && again.attempt == 2)
    }

    @Test("An open attempt continues")
    func running() throws {
        let attempts = try ["Lou", "Laptop"].map {
            try store.begin(header(opening($0)), texts: Samples.texts, clock: 1)
        }
        try merge("Laptop", into: "Lou")
        try store.append(Samples.line(1), after: nil, to: attempts[1])
    }

    @Test("Practice with the same seed is kept from both, and a second merge keeps the recorded names")
    func practice() throws {
        for name in ["A", "B", "C"] { try play(opening(name, seed: 5)) }
        try merge("A", into: "B")
        try merge("B", into: "C")
        #expect(try store.summaries(learner: "C").map(\.attempt.header.learner).sorted() == ["A", "B", "C"])
        #expect(try store.attempt(like: header(opening("C", seed: 5))) != nil)
        #expect(try ["a", "b"].map(store.existing) == ["C", "C"])
    }

    @Test("New work without a name does not continue the work that was merged away")
    func unnamed() throws {
        let merged = try play(opening("me"))
        try play(opening("Lou"))
        #expect(throws: StoreError.self) { try self.merge("Lou", into: "me") }
        try merge("me", into: "Lou")
        #expect(try store.person(named: "me") == nil)
        let new = try play(opening("me"))
        #expect(new.id != merged.id && new.header.seed != merged.header.seed)
    }

    @Test("The terminal's name and history follow")
    func terminal() throws {
        for name in ["Lou", "Laptop"] { try play(opening(name)) }
        try store.remember(name: "Laptop")
        store.history(of: "Laptop")?.append("db")
        try merge("Laptop", into: "Lou")
        #expect(try store.rememberedName() == "Lou")
        #expect(try store.export(learner: "Lou").history == ["db"])
        #expect(store.storedHistory(of: "Laptop").isEmpty)
    }

    @Test("An attempt keeps its salt or its lack of one; a new attempt gets the present salt")
    func salts() throws {
        let unsalted = try play(opening("Lou"))
        for mode in [Mode.lab, .demo] {
            #expect(try opening("Lou", salt: "01", mode: mode).seed == unsalted.header.seed.value)
        }
        let salted = try play(opening("Lou", salt: "01", again: true))
        #expect(salted.header.seed.value != SessionIdentity(lab: "a/b", learner: "Lou", attempt: 2).seed)
        for salt in [nil, "02"] { #expect(try header(opening("Lou", salt: salt)) == salted.header) }
    }

    @Test("Practice never gets a salted graded seed, whichever begins first")
    func saltedPractice() throws {
        let first = try opening("Lou", salt: "01")
        #expect(try opening("Lou", seed: first.seed, salt: "01").seed != first.seed)
        try play(first)
        let second = try opening("Lou", salt: "01", again: true)
        try play(opening("Bo", seed: second.seed))
        #expect(try opening("Lou", salt: "01", again: true).attempt == 3)
        #expect(try opening("Bo", seed: first.seed).seed != first.seed)
    }
}
