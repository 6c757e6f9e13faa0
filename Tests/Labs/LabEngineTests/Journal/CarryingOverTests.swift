import CloudPlatform
import LabFormat
import LabSandbox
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

    private func resumed(_ header: JournalHeader, _ lines: [JournalLine]) throws -> Session {
        try Replay.resumed(Sample.lab(Shop.text), header: header, lines: lines, clock: 9)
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

    @Test("A step whose inputs earn the same here is verified and resumes")
    func proven() throws {
        let (header, lines) = foreign(try recorded())
        var session = try resumed(header, lines)
        session.type(.next, .answer(1, "2"), .solution(run: true), .check)
        let again = try Replay.session(
            Sample.lab(Shop.text), header: session.journal.header, lines: session.journal.lines)
        #expect(again.journal == session.journal)
        #expect(again.unreplayedSteps.isEmpty)
        let verification = try verify(session)
        #expect(verification.reason == nil)
        #expect(verification.points == session.points)
    }

    @Test("Work of an older engine is accepted if it earns the same, and refused with the reason if not")
    func submitted() throws {
        let lab = try Sample.lab(Shop.text)
        func verify(_ header: JournalHeader, _ lines: [JournalLine]) throws -> Verification {
            var session = try recorded()
            session.journal = Journal(header: header)
            for line in lines { session.journal.append(line) }
            return Sample.verification(of: try Submission.text(of: session), by: lab)
        }
        let (header, lines) = foreign(try recorded())
        let accepted = try verify(header, lines)
        #expect(accepted.reason == nil)
        #expect(accepted.points == 9)
        #expect(accepted.behaviour == 0)
        var altered = lines
        altered[1].input = .command("db.items.findOne()")
        #expect(
            try verify(header, altered).reason?.contains("step 1 passed with 9 points, and now does not pass.") == true)
        altered = lines
        for index in altered.indices { altered[index].record.passed = 0 }
        let unearned = try verify(header, Array(altered.prefix(2)))
        #expect(
            unearned.reason?.contains(
                "Some rules have changed since it was recorded: it claims 9 of "
            ) == true)
    }

    @Test("A step that would not pass any more stays passed with its points, and verify names the release for it")
    func unreplayed() throws {
        var (header, lines) = foreign(try recorded(), behaviour: 9)
        lines[1].input = .command("db.items.findOne()")
        let session = try resumed(header, lines)
        #expect(session.hasPassed(step: 1))
        #expect(session.points == 9)
        #expect(session.stepNumber == 2)
        #expect(session.unreplayedSteps.map(\.step) == [1])
        let verification = try verify(session)
        #expect(!verification.accepted)
        #expect(
            verification.reason
                == "Some rules have changed since it was recorded: step 1 passed with 9 points, and now does not pass. Verify it with shardlab 0.2.0. Run \"shardlab version\" to see which one you have."
        )
    }

    @Test("A recorded step keeps at most the points that it has in the lab")
    func claimed() throws {
        var (header, lines) = foreign(try recorded())
        for index in 4..<lines.count { lines[index].record.points = 1_000 }
        #expect(try resumed(header, lines).points == 10)
        lines[1].record.passed = 3
        #expect(throws: ReplayError.differs(line: 2, what: "it passes 3 steps at once")) {
            try resumed(header, lines)
        }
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

    @Test("An engine with an older behaviour says how far it can replay, and which behaviour the rest needs")
    func earlierEngine() throws {
        var session = try recorded()
        var line = try #require(session.journal.lines.last)
        line.n += 1
        line.input = .replay(behaviour: 77)
        session.journal.append(line)
        #expect(
            throws: ReplayError.continuesElsewhere(
                lines: 6, passed: 1, points: 9, journal: 77, engine: Behaviour.current)
        ) {
            try Replay.session(
                Sample.lab(Shop.text), header: session.journal.header, lines: session.journal.lines)
        }
        #expect(try verify(session).reason?.contains("The rest needs a newer shardlab (behaviour 77).") == true)
    }

    @Test("An undo under behaviour 8 reverts the preceding read; the next undo follows the current rules")
    func undoneRead() throws {
        var old = try Shop.session()
        old.rules = InputRules(behaviour: 8)
        old.type(Shop.items + [.command("db.items.findOne()"), .undo(1), .answer(1, "1"), .check])
        let (header, lines) = foreign(old, behaviour: 8)
        var session = try resumed(header, lines)
        #expect(session.points == 10)
        #expect(session.unreplayedSteps.isEmpty)
        #expect(
            session.type(.command("db.items.findOne()"), .undo(1))
                == [.undone(inputs: ["db.items.insertOne({ _id: 2 })"])])
    }

    /// The output of commands, replayed as lines of a behaviour, and then of the last one typed again.
    private func outputs(of commands: [String], behaviour: Int) throws -> (replayed: String?, typed: String?) {
        func output(_ effects: [Effect]) -> String? {
            effects.lazy.compactMap { if case .output(let text, _) = $0 { text } else { nil } }.first
        }
        var old = try Shop.session()
        old.type(commands.map(Input.command))
        let (header, lines) = foreign(old, behaviour: behaviour)
        var replayed: String?
        var session = try Replay.session(Sample.lab(Shop.text), header: header, lines: lines) { _, event in
            if case .done(_, let effects) = event { replayed = output(effects) }
        }
        return (replayed, output(session.type(.command(try #require(commands.last)))))
    }

    @Test("Lines of behaviour 7 see the tiers of 0.1.0; later lines see the current ones")
    func tiers() throws {
        let commands = ["cluster.tiers()[2].cacheGB + cluster.tiers()[2].diskIOPS"]
        #expect(try outputs(of: commands, behaviour: 7) == ("123.5", "3002"))
        #expect(try outputs(of: commands, behaviour: 9) == ("3002", "3002"))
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
