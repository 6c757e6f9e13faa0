import LabEngine
import LabFormat
import LabLibrary
import TestSupport
import Testing

@Suite("No bundled step is a dead end")
struct GivingUpTests {
    private func start(_ lab: String) throws -> Session {
        try Session(
            PlayableLab.edition(LabSearchPath.bundled.texts(of: lab)).lab,
            identity: SessionIdentity(lab: lab, learner: "a"))
    }

    private func play(_ moves: [Move], in session: inout Session) {
        for move in moves { if let input = session.input(for: move) { _ = session.handle(input) } }
        _ = session.handle(.check)
    }

    @Test(arguments: sampled(every: 30, of: LabsFolder.bundled.ids()))
    func everyStepCanBeGivenUpAndTheNextOneSolved(lab: String) throws {
        let first: Session = try start(lab)
        try giveUpEveryStep(from: first)
        for labCase in first.plan.lab.cases where labCase != first.plan.labCase {
            let seed: UInt64? = first.plan.lab.seed(drawing: labCase.id)
            let identity = SessionIdentity(lab: lab, learner: "a", practiceSeed: seed)
            try giveUpEveryStep(from: Session(first.plan.lab, identity: identity))
        }
    }

    private func giveUpEveryStep(from start: Session) throws {
        var session: Session = start
        for step in session.plan.steps {
            var solved = session
            play(solved.demonstration, in: &solved)
            #expect(solved.hasPassed(step: step.number), "step \(step.number)")
            var mistaken = session
            if let wrong = session.wrongAnswers.first.flatMap(session.moves) { play(wrong, in: &mistaken) }
            // An answer that only misses a goal passes the step.
            if !mistaken.hasPassed(step: step.number) { session = mistaken }
            for input in session.inputs(for: .giveUp) { _ = session.handle(input) }
            try #require(session.hasGivenUp(step: step.number) == !step.isReading)
        }
        let replayed = try Replay.session(
            session.plan.lab, header: session.journal.header, lines: session.journal.lines)
        #expect(replayed.isFinished && replayed.points == session.points)
    }

    @Test func workingAheadIsExplainedAndCostsNothing() throws {
        var session = try start("mongodb/shard-keys")
        var effects: [Effect] = []
        for step in session.plan.steps where step.number == session.stepNumber {
            play(session.demonstration, in: &session)
            _ = session.handle(.command(#"sh.shardCollection("shop.shipments", { other: 1 })"#))
            effects = session.handle(.next)
        }
        try #require("\(effects)".contains("conflicts with its setup"))
        let (step, points) = (session.stepNumber, session.points)
        for input in session.inputs(for: .giveUp) { _ = session.handle(input) }
        #expect(session.stepNumber == step + 1 && session.points == points && !session.hasGivenUp(step: step))
    }
}
