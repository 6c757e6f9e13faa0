import CloudPlatform
import LabFormat
import LabSandbox
import SimKernel
import Testing

@testable import LabEngine

@Suite("Work recorded under another behaviour continues after a replay")
struct CarryingOverTests {
    /// The first step passed with 9 of 10 points, the second entered.
    private func recorded(_ more: [Input] = []) throws -> Session {
        var session = try Shop.session()
        session.type([.hint] + Shop.items + [.answer(1, "1"), .check, .next] + more)
        return session
    }

    /// The same journal with different state hashes, as an engine with another behaviour would have written it.
    private func foreign(_ session: Session, behaviour: Int = 0) -> (header: JournalHeader, lines: [JournalLine]) {
        var header = session.journal.header
        header.behaviour = behaviour
        let lines = session.journal.lines.map { line in
            var line = line
            line.record.state = Hex64(line.record.state.value ^ 1)
            line.at += 5
            return line
        }
        return (header, lines)
    }

    private func resumed(_ header: JournalHeader, _ lines: [JournalLine], in text: String = Shop.text) throws -> Session
    {
        try Replay.resumed(LabEdition(lab: Sample.lab(text), enhancements: []), header: header, lines: lines, clock: 9)
    }

    private func verify(_ session: Session) throws -> Verification {
        let lab = try Sample.lab(Shop.text)
        return Sample.verification(of: try Submission.text(of: session), by: lab)
    }

    @Test("The recorded lines stay as they are; one more line marks where the present behaviour begins")
    func line() throws {
        let (header, lines) = foreign(try recorded())
        let session = try resumed(header, lines)
        #expect(Array(session.journal.lines.dropLast()) == lines)
        let last = try #require(session.journal.lines.last)
        #expect(last.input == .replay(behaviour: Behaviour.current))
        #expect(last.record.points == 9)
        #expect(try JSONLine.encode(last).contains("\"input\":{\"do\":\"replay\",\"number\":\(Behaviour.current)}"))
        #expect(try JSONLine.decode(JournalLine.self, from: JSONLine.encode(last)) == last)
        #expect(session.journal.header.behaviour == 0)
        #expect(session.stepNumber == 2)
    }

    @Test("A step that an earlier edition left without points keeps what its checks earned")
    func stepWithOnlyComments() throws {
        let text = "---\ntitle: A\n---\n## One\n```step\n# minutes: 3\n```\n```check points=5 \"Done\"\n1 == 1\n```\n"
        let lab = try Sample.lab(text, origin: .release14)
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        session.type(.check)
        let (header, lines) = foreign(session)
        #expect(try Replay.session(lab, header: header, lines: lines).points == 5)
    }

    @Test("A step whose inputs earn the same here is verified and resumes")
    func proven() throws {
        let (header, lines) = foreign(try recorded())
        var session = try resumed(header, lines)
        session.type(.next, .answer(1, "2"), .solution(run: true), .check)
        let again = try Replay.session(
            Sample.lab(Shop.text), header: session.journal.header, lines: session.journal.lines)
        #expect(again.journal == session.journal)
        #expect(again.matchesRecord)
        let verification = try verify(session)
        #expect(verification.reason == nil)
        #expect(verification.points == session.points)
    }

    @Test("Work of an earlier release is accepted with its claim if it earns at least that", arguments: [9, 5])
    func submitted(claim: Int) throws {
        var (header, lines) = foreign(try recorded())
        for index in 4..<lines.count { lines[index].record.points = claim }
        let verification = try verify(Replay.session(Sample.lab(Shop.text), header: header, lines: lines))
        #expect(verification.reason == nil)
        #expect(verification.points == claim)
        #expect(verification.activity?.history.last?.points == claim)
    }

    @Test("A file that an earlier release wrote may claim what its own replay earned")
    func resealed() throws {
        var session = try recorded()
        var (header, lines) = foreign(session)
        lines = Array(lines.prefix(5))
        (lines[4].record.points, lines[4].record.passed) = (0, 0)
        session.journal = Journal(header: header)
        for line in lines { session.journal.append(line) }
        #expect(try verify(session).points == 9)
        header.behaviour = 1
        session.journal = Journal(header: header)
        session.journal.append(lines[0])
        #expect(try verify(session).unconfirmed?.map(\.replayedPoints) == [0])
    }

    @Test("A step that is no longer earned keeps its points, and the next one starts from its solution without help")
    func unconfirmed() throws {
        var (header, lines) = foreign(try recorded(), behaviour: 9)
        lines[1].input = .command("db.items.findOne()")
        var session = try resumed(header, lines)
        #expect(session.hasPassed(step: 1) && !session.hasGivenUp(step: 1))
        #expect(session.points == 9)
        #expect(session.divergedSteps == [1])
        #expect(session.state.historyBox.value.actions.isEmpty)
        #expect(Self.output(session.type(.command("db.items.countDocuments()"))) == "3")
        let verification = try verify(session)
        #expect(!verification.accepted && verification.points == nil)
        #expect(
            verification.reason
                == "It was recorded by shardlab 0.2.0. Step 1 claims 9 points, but its replay earns 4 and does not pass."
        )
    }

    @Test(
        "If the solution or the next setup fails, the attempt continues from the state that was reached",
        arguments: [
            ("countDocuments() == 3 ", "countDocuments() == 9 "),
            ("A page to read.", "```shell setup\ndb.items.insertOne({ _id: 0 })\n```"),
        ])
    func unsolvable(old: String, new: String) throws {
        var (header, lines) = foreign(try recorded())
        lines[1].input = .command("db.items.insertOne({ _id: 1, size: 'own' })")
        var session = try resumed(header, lines, in: Shop.text.replacing(old, with: new))
        #expect([session.stepNumber, session.points] == [2, 9])
        #expect(session.divergedSteps == [1])
        #expect(Self.output(session.type(.command("db.items.findOne({ _id: 1 }).size"))) == "own")
    }

    @Test("A recorded step keeps at most the points that it has in the lab, and cannot be skipped")
    func claimed() throws {
        var (header, lines) = foreign(try recorded())
        for index in 4..<lines.count { lines[index].record.points = .max }
        #expect(try resumed(header, lines).points == 10)
        for index in lines.indices { lines[index].record.passed = 0 }
        #expect(throws: ReplayError.differs(line: 6, what: "step 2 is not entered")) { try resumed(header, lines) }
    }

    @Test("Help after the upgrade is deducted from the recorded points, and earlier help stays deducted")
    func help() throws {
        var first = try Shop.session()
        first.type(.hint, .answer(1, "1"), .check)
        var (header, lines) = foreign(first)
        lines[2].record.points = 6
        var session = try resumed(header, lines)
        session.type(.check)
        #expect(session.points == 6)
        session.type(.hint)
        #expect(session.points == 5)
        session.type(Shop.items + [.check])
        #expect(session.points == 8)
        #expect(session.unconfirmedSteps.isEmpty)
    }

    @Test("An unfinished step stays unfinished, and points spent on hints stay spent")
    func unfinished() throws {
        var first = try Shop.session()
        first.type(.hint, .hint, .command("db.items.insertOne({ _id: 1 })"), .check)
        let (header, lines) = foreign(first)
        var session = try resumed(header, lines)
        #expect(!session.hasPassed(step: 1))
        session.type(.command("db.items.insertOne({ _id: 2 })"), .answer(1, "1"), .check)
        #expect(session.points == 8)
        #expect(try verify(session).accepted)
    }

    @Test("The line that marks the replay and all lines after it have to replay")
    func behind() throws {
        let (header, lines) = foreign(try recorded())
        var session = try resumed(header, lines)
        session.type(.next, .command("db.list.insertOne({})"))
        for index in [lines.count, session.journal.lines.count - 1] {
            var altered = session.journal.lines
            altered[index].record.state = Hex64(1)
            #expect(throws: ReplayError.self) {
                try Replay.session(Sample.lab(Shop.text), header: header, lines: altered)
            }
        }
    }

    @Test("A journal that a newer release has continued is refused")
    func newer() throws {
        var session = try recorded()
        var line = try #require(session.journal.lines.last)
        line.n += 1
        line.input = .replay(behaviour: 77)
        session.journal.append(line)
        #expect(throws: ReplayError.laterBehaviour(journal: 77, engine: Behaviour.current)) {
            try resumed(session.journal.header, session.journal.lines)
        }
        #expect(try verify(session).reason?.contains("recorded by a newer shardlab") == true)
    }

    @Test("An undo under behaviour 8 reverts the preceding read; the next undo follows the current rules")
    func undoneRead() throws {
        var old = try Shop.session()
        old.rules = InputRules(behaviour: 8)
        old.type(Shop.items + [.command("db.items.findOne()"), .undo(1), .answer(1, "1"), .check])
        let (header, lines) = foreign(old, behaviour: 8)
        var session = try resumed(header, lines)
        #expect(session.points == 10)
        #expect(session.matchesRecord)
        #expect(
            session.type(.command("db.items.findOne()"), .undo(1))
                == [.undone(inputs: ["db.items.insertOne({ _id: 2 })"])])
    }

    private static func output(_ effects: [Effect]) -> String? {
        effects.lazy.compactMap { if case .output(let text, _) = $0 { text } else { nil } }.first
    }

    @Test("An undo to a state from before the replay does not bring the old rules back")
    func undoneReplay() throws {
        var old = try Shop.session()
        old.type(Shop.items)
        let (header, lines) = foreign(old, behaviour: 7)
        var session = try resumed(header, lines)
        session.type(.undo(1))
        #expect(session.state.sandbox.rules == old.state.sandbox.rules)
    }

    @Test("A learner cannot type the line that marks a replay")
    func typed() throws {
        var session = try Shop.session()
        #expect(session.type(.replay(behaviour: 1)).refusals.count == 1)
    }
}
