package import LabEngine
import LabSandbox
import LabShell
package import Scenes
import SimKernel

/// An input that let time pass or ran a `fork`. It holds no frames: `playback` runs the input again and records them.
package struct Playable: Sendable {
    /// A stretch of virtual time in one sandbox.
    package struct Run: Sendable, Hashable {
        /// Which of the input's forks it is, from 0; nil for the learner's own sandbox.
        package let fork: Int?
        package let seconds: Double
    }

    /// The input's number in the journal.
    package let number: Int
    /// The learner's own sandbox comes first.
    package let runs: [Run]

    private let before: Session
    private let input: Input

    private static let maxForks = 6
    package static let minSeconds = 2.0
    /// Checks can be slow. After this much time, the remaining frames show their goals without a value.
    private static let maxGoalTime = Duration.milliseconds(800)

    /// Handles an input, and returns its effects and how to play it.
    package static func handle(
        _ input: Input, in session: inout Session, clock: Int64? = nil
    ) -> (effects: [Effect], playable: Playable?) {
        let before = session
        var forks: [Run] = []
        var forkStart = 0.0
        let spectator = Spectator(seesTime: false) { moment, sandbox in
            if moment == .forkBegan { forkStart = sandbox.now.inSeconds }
            if moment == .forkEnded, forks.count < maxForks {
                forks.append(Run(fork: forks.count, seconds: sandbox.now.inSeconds - forkStart))
            }
        }
        let effects = session.handle(input, clock: clock, spectator: spectator)
        let seconds = session.state.now.inSeconds - before.state.now.inSeconds
        let runs = (seconds >= minSeconds ? [Run(fork: nil, seconds: seconds)] : []) + forks
        // A refused input may have run and been undone. Playing it would give away the result of a prediction.
        guard input.runsCode, !runs.isEmpty, session.journal.lines.last?.record.refused != true else {
            return (effects, nil)
        }
        return (effects, Playable(number: session.journal.lines.count, runs: runs, before: before, input: input))
    }

    package func run(at index: Int) -> Run? { runs.indices.contains(index) ? runs[index] : nil }

    /// Costs about as much as the input itself.
    package func playback(of run: Run, on stage: Stage) -> Playback {
        let recorder = PlaybackRecorder(
            type(of: stage.scene), focus: stage.focus, span: run.seconds, goals: goals(of: run, on: stage))
        var forksEnded = 0
        var result: Playback?
        if run.fork == nil { recorder.note(before.state.sandbox) }
        let spectator = Spectator(seesTime: true) { moment, sandbox in
            switch moment {
            case .second: if run.fork == nil { recorder.note(sandbox) }
            case .forkBegan, .forkSecond: if run.fork == forksEnded { recorder.note(sandbox) }
            case .forkEnded:
                if run.fork == forksEnded { result = recorder.finish(copy sandbox) }
                forksEnded += 1
            }
        }
        var session = before
        _ = session.handle(input, spectator: spectator)
        return result ?? recorder.finish(session.state.sandbox)
    }

    private func goals(of run: Run, on stage: Stage) -> (Sandbox) -> [SceneGoal] {
        let withoutValues = stage.goals.map { goal -> SceneGoal in
            var goal = goal
            (goal.figure, goal.isMet) = (nil, false)
            return goal
        }
        var spent = Duration.zero
        return { [before] sandbox in
            guard !withoutValues.isEmpty, spent < Self.maxGoalTime else { return run.fork == nil ? withoutValues : [] }
            let start = ContinuousClock.now
            defer { spent += ContinuousClock.now - start }
            // A check often has no value on a copy, and the scene's own figures then say more.
            return before.quantities(in: sandbox).filter { run.fork == nil || $0.value != nil }.map(SceneGoal.init)
        }
    }
}

extension Input {
    fileprivate var runsCode: Bool {
        switch self {
        case .command, .runShown, .solution(run: true): true
        default: false
        }
    }
}
