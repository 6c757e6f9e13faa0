import LabEngine
import LabFormat
import LabLibrary
import SystemIO

extension Benchmark {
    static let replayOverview = replay("replay-overview", "scale-out/overview", wanted: 0.02)
    static let replaySetup = replay("replay-setup", "scale-out/setup", wanted: 0.02)
    static let replayExecute = replay("replay-execute", "scale-out/execute", wanted: 0.25)

    /// Replays a solved lab's journal, as `verify` does.
    private static func replay(_ name: String, _ lab: String, wanted: Double) -> Benchmark {
        Benchmark.onReleasedLabs(name: name) { (library: LabSearchPath) in
            let edition = try PlayableLab.edition(try library.texts(of: lab))
            let identity = SessionIdentity(lab: edition.lab.id, learner: "bench")
            var session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: .lab)
            try solve(&session)
            let journal = session.journal
            let seconds = try Stopwatch.median(rounds: 5) {
                _ = try Replay.session(
                    edition.lab, enhancements: edition.enhancements, header: journal.header, lines: journal.lines)
            }
            return .time(
                name, seconds: seconds, wanted: wanted,
                conditions: Conditions.with("\(journal.lines.count) inputs of a solved \(lab), median of 5"))
        }
    }

    /// Plays each step's first solution, as a learner would type it.
    static func solve(_ session: inout Session, inputs: Int = .max, afterStep: (Session) -> Void = { _ in }) throws {
        for _ in session.plan.steps {
            for move in session.demonstration {
                guard session.journal.lines.count < inputs else { return }
                if let input = session.input(for: move) { _ = session.handle(input) }
            }
            _ = session.handle(.check)
            guard session.hasPassed(step: session.stepNumber) else {
                throw PlainError(
                    "The solution of step \(session.stepNumber) of \(session.plan.lab.id) does not pass. Run shardlab test."
                )
            }
            afterStep(session)
            if !session.isFinished { _ = session.handle(.next) }
        }
    }
}
