import LabFormat
import SimKernel
import Testing

@testable import LabEngine

@Suite("Commands that exceed a limit, when they are typed and when they are replayed")
struct StepLimitTests {
    /// Inserts a document, then asks for more work than an input may do. The work is charged before it is done.
    private static let tooMuch = Input.command(
        """
        db.items.insertOne({ _id: 7, a: Array(60000).fill(0) })
        db.items.findOne({ _id: 7 }, { b: { $setIntersection: ["$a", ...Array(60000).fill([])] } })
        """)

    private func replayed(_ session: Session, _ lines: [JournalLine]) throws -> Session {
        try Replay.session(Sample.lab(Shop.text), header: session.journal.header, lines: lines)
    }

    @Test("A command at the step limit is undone, and a replay does not compute it")
    func undone() throws {
        var session = try Shop.session()
        let before = session.stateHash()
        session.type(Self.tooMuch)
        #expect(session.stateHash() == before)
        #expect(session.journal.lines.last?.record.undone == true)
        session.type(Shop.items)
        let meter = WorkMeter(limit: 1_000_000)
        let again = try meter.measure { Result { try replayed(session, session.journal.lines) } }.get()
        #expect(again.journal == session.journal)
        #expect(!meter.isExhausted)
    }

    @Test("A line that falsely claims to be undone cannot keep its effects")
    func forged() throws {
        var session = try Shop.session()
        session.type(Shop.items + [.answer(1, "1"), .check])
        var lines = session.journal.lines
        lines[0].record.undone = true
        #expect(throws: ReplayError.self) { try replayed(session, lines) }
    }

    @Test("A hint cannot be skipped by claiming that it was undone")
    func forgedHint() throws {
        var session = try Shop.session()
        session.type([.hint] + Shop.items + [.answer(1, "1"), .check])
        var lines = session.journal.lines
        lines[0].record.undone = true
        #expect(try replayed(session, lines).points == session.points)
    }
}
