import LabFormat
import SimKernel
import Testing

@testable import LabEngine

@Suite("Commands that exceed a limit or have unknown options, when they are typed and when they are replayed")
struct ShellRulesTests {
    /// Inserts a document, then asks for more work than an input may do. The work is charged before it is done.
    private static let tooMuch = Input.command(
        """
        db.items.insertOne({ _id: 7, a: Array(60000).fill(0) })
        db.items.findOne({ _id: 7 }, { b: { $setIntersection: ["$a", ...Array(60000).fill([])] } })
        """)

    private func items(_ session: Session) -> String? {
        var session = session
        guard case .output(let text, _)? = session.type(.command("db.items.countDocuments({ _id: 7 })")).first else {
            return nil
        }
        return text
    }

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

    @Test(
        "A line that an earlier release refused fails again in its replay",
        arguments: [
            "db.items.ensureIndex({ a: 1 })", "use(db.getName())", "new Mongo()", "for (k in {}) {}",
            "({ f() { return this } })", "ISODate('20210203')", "bsonsize({})", "new Date('3/5/2021').toISOString()",
        ])
    func refusedEarlier(_ line: String) throws {
        for (behaviour, count) in [13: "0", 14: "1"] {
            var session = try Shop.session()
            session.rules = InputRules(behaviour: behaviour)
            session.type(.command(line + "; db.items.insertOne({ _id: 7 })"))
            #expect(items(session) == count, "behaviour \(behaviour)")
        }
    }

    @Test(
        "Recorded commands keep their meaning",
        arguments: [
            (Input.command("db.items.insertOne({ _id: 7 }, { ordered: true })"), [7: "1", 9: "0", 10: "1"]),
            (tooMuch, [7: "1", 9: "1", 10: "0"]),
        ])
    func recorded(_ input: Input, _ counts: [Int: String]) throws {
        for (behaviour, count) in counts {
            var session = try Shop.session()
            session.rules = InputRules(behaviour: behaviour)
            session.type(input)
            #expect(items(session) == count, "behaviour \(behaviour)")
        }
    }
}
