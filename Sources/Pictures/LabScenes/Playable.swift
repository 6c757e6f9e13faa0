package import LabEngine
import LabFormat
import LabSandbox
import LabShell
import LabViews
package import Scenes
import SimKernel

/// An input that let time pass or ran a `fork`, or a lab's incident. Unless its frames were recorded when it first
/// ran, `playback` runs the input or the setups again and records them.
package struct Playable: Sendable {
    /// An interval of virtual time in one sandbox.
    package struct Run: Sendable, Hashable {
        /// The index of the fork within the input; nil for the learner's own sandbox.
        package let fork: Int?
        package let seconds: Double
    }

    private enum Source: Sendable {
        case input(Input, after: CopyOnWrite<Sandbox>, RecordedFrames?)
        /// In virtual seconds. The playback starts with some normal time before the trigger.
        case incident(start: Double, trigger: Double)
    }

    /// The input's number in the journal. For an incident, it is the input that entered the step.
    package let number: Int
    /// The learner's own sandbox comes first.
    package let runs: [Run]

    private let before: Session
    private let source: Source
    private let tracedMoment = TracedMoment()
    /// The numbers of the predictions that the input has settled.
    package let settled: [Int]
    /// An instant try shows its result first, and so does one whose playback the learner has been shown before.
    package let isOnlyOffered: Bool
    /// Nil unless the input is a try whose `when` came true, or that has failed visibly.
    package let decidingMoment: DecidingMoment?

    package var isTry: Bool { if case .input(.runTry, _, _) = source { true } else { false } }
    package var wasRecorded: Bool { if case .input(_, _, .some) = source { true } else { false } }
    package var isIncident: Bool { if case .incident = source { true } else { false } }

    private static let maxForks = 6
    package static let minSeconds = 2.0

    /// Passes an input to the session. Returns its effects, and a `Playable` if there is anything to play back.
    ///
    /// - Parameter mayRecord: Pass it if a playback will probably follow. Frames are recorded while it returns true.
    package static func capture(
        _ input: Input, in session: inout Session, clock: Int64? = nil, mayRecord: (() -> Bool)? = nil
    ) -> (effects: [Effect], playable: Playable?) {
        let before = session
        var forks: [Run] = []
        var forkStart = 0.0
        let isInstant: Bool = before.step.controls?.isInstant == true
        let finder = MomentFinder(for: input, in: before)
        let hasCondition = finder?.hasCondition ?? false
        let plays = input.runsCode && before.step.showsScene && !(isInstant && input.isTry) && !hasCondition
        let firstRun: FirstRun? = plays ? mayRecord.map { FirstRun(of: input, in: before, while: $0) } : nil
        var spectator = Spectator(observesTime: false) { moment, sandbox in
            if moment == .forkBegan { forkStart = sandbox.now.inSeconds }
            if moment == .forkEnded, forks.count < maxForks {
                forks.append(Run(fork: forks.count, seconds: sandbox.now.inSeconds - forkStart))
            }
        }
        if firstRun != nil || finder != nil {
            spectator.sampler = { begin, end in
                WaitSampler.combining([firstRun?.sampler(from: begin, to: end), finder?.sampler(from: begin)])
            }
        }
        let effects = session.handle(input, clock: clock, spectator: spectator)
        let seconds = session.state.now.inSeconds - before.startState(of: input).now.inSeconds
        let runs = (seconds >= minSeconds ? [Run(fork: nil, seconds: seconds)] : []) + forks
        // A refused input may have run and been undone. Playing it would give away the result of a prediction.
        guard input.runsCode, !runs.isEmpty, session.journal.lines.last?.record.refused != true,
            before.step.showsScene, session.sceneReplacement == nil
        else {
            return (effects, nil)
        }
        // A try that fails is undone too, and the sandbox is that of the try before it.
        let verdicts = effects.compactMap { if case .tried(_, let verdicts) = $0 { verdicts } else { nil } }.first
        if input.isTry, verdicts == nil { return (effects, nil) }
        if effects.last?.exerciseResult?.hasError == true { return (effects, nil) }
        let settled: [Int] = effects.compactMap { if case .settled(let result) = $0 { result.quiz } else { nil } }
        let isOnlyOffered: Bool = effects.contains {
            if case .tried(let result, _) = $0 { isInstant || result.isRepeat } else { false }
        }
        let number: Int = session.journal.lines.count
        let recorded: RecordedFrames? = isOnlyOffered ? nil : firstRun?.recorder.map(RecordedFrames.init)
        return (
            effects,
            Playable(
                number: number, runs: runs, before: before,
                source: .input(input, after: CopyOnWrite(session.state.sandbox), recorded),
                settled: settled, isOnlyOffered: isOnlyOffered,
                decidingMoment: finder?.moment(given: verdicts ?? [], in: session))
        )
    }

    /// Nil unless the session's step plays the incident, and the learner may see it.
    package static func incident(of session: Session, allowsSolutions: Bool) -> Playable? {
        guard let span = session.incident(allowsSolutions: allowsSolutions) else { return nil }
        let entry: Int = session.journal.lines.first { $0.record.step == session.stepNumber }?.n ?? 0
        let start: Double = max(span.lowerBound - (span.upperBound - span.lowerBound) / 4, 0)
        return Playable(
            number: entry, runs: [Run(fork: nil, seconds: span.upperBound - start)], before: session,
            source: .incident(start: start, trigger: span.lowerBound), settled: [], isOnlyOffered: false,
            decidingMoment: nil)
    }

    package func run(at index: Int) -> Run? { runs.indices.contains(index) ? runs[index] : nil }

    /// The sandbox at a try's moment, or else at the input's end, with the requests before it. Nil if the input let no
    /// time pass in the learner's sandbox, or the session has moved on.
    func traced(at moment: DecidingMoment?, in session: Session) -> DecidingMoment? {
        guard case .input(let input, let after, _) = source, runs[0].fork == nil,
            (session.state.now - after.value.now).inSeconds < Self.minSeconds
        else { return nil }
        let time = moment?.sandbox.value.now ?? after.value.now
        return tracedMoment.moment(at: time, isEnd: time == after.value.now, of: input, in: before)
    }

    /// This can cost several times as much as the input itself.
    package func playback(of run: Run, on stage: Stage) -> Playback {
        switch source {
        case .input(let input, let after, _) where run.fork != nil || stage.showsRequests:
            playback(of: run, in: input, after: after, recorded: nil, on: stage)
        case .input(let input, let after, let recorded):
            playback(of: run, in: input, after: after, recorded: recorded?.take(), on: stage)
        case .incident(let start, let trigger): playback(ofIncident: run, from: start, trigger: trigger, on: stage)
        }
    }

    private func playback(ofIncident run: Run, from start: Double, trigger: Double, on stage: Stage) -> Playback {
        var focus: Focus = stage.focus
        (focus.since, focus.start) = (start, Micros.seconds(start))
        let frames = FrameRecorder(type(of: stage.scene), focus: focus, span: run.seconds)
        let recorder = PlaybackRecorder(frames, goals: nil) { _ in false }
        var events: [(time: Double, sentence: String, name: String)] = []
        if let title = before.plan.labCase?.title {
            events.append((trigger, "The incident begins: \(before.plan.replaced(title)).", "incident begins"))
        }
        if let alert = before.alertTime {
            events.append((max(alert, trigger), "The alert fires at \(ChartAxis.clock(alert)).", "alert"))
        }
        var spectator = Spectator(observesTime: true) { moment, sandbox in
            guard moment == .second, case let now = sandbox.now.inSeconds, now >= start else { return }
            let isDue: Bool = events.first.map { now >= $0.time } ?? false
            let event = isDue ? events.removeFirst() : nil
            recorder.note(sandbox, event: event.map { SceneEvent($0.sentence, isFailure: true, name: $0.name) })
        }
        if stage.showsRequests { spectator.sampler = { _, _ in .tracing } }
        let end = before.replayIncident(spectator: spectator) ?? before.stepStartSandbox
        var playback = recorder.finish(end)
        let symptom = before.plan.lab.steps.flatMap(\.views).first { $0.kind == .chart && $0.replacesScene }
        playback.symptom = symptom.flatMap { before.symptomChart(of: $0, last: nil, from: SandboxCharts(end)) }?
            .dropping(before: playback.start)
        return playback
    }

    private func playback(
        of run: Run, in input: Input, after: CopyOnWrite<Sandbox>, recorded: FrameRecorder?, on stage: Stage
    ) -> Playback {
        let empty = FrameRecorder(type(of: stage.scene), focus: stage.focus, span: run.seconds)
        let usable: FrameRecorder? = recorded?.hasSameSettings(as: empty) == true ? recorded : nil
        let goals: (Sandbox) -> [SceneGoal] = { sandbox in
            // In a fork a check often has no value. Omit it then, because the scene's own figures are more useful.
            before.quantities(in: sandbox, isFork: run.fork != nil).filter { run.fork == nil || $0.value != nil }.map(
                SceneGoal.init)
        }
        var decidingTimes: [Int: Double] = [:]
        let recorder = PlaybackRecorder(
            usable ?? empty, goals: stage.goals.isEmpty ? nil : goals,
            pausesAt: { sandbox in
                let decided = settled.filter { decidingTimes[$0] == nil && before.isDecided(quiz: $0, in: sandbox) }
                for quiz in decided { decidingTimes[quiz] = sandbox.now.inSeconds }
                return !decided.isEmpty
            })
        let fork: Playback? =
            usable == nil ? runAgain(input, for: run, after: after, with: recorder, traces: stage.showsRequests) : nil
        let lastGoals: [SceneGoal]? = stage.inputCount == number ? stage.goals : nil
        var playback: Playback = fork ?? recorder.finish(after.value, lastGoals: lastGoals)
        playback.decidingTimes = decidingTimes
        return playback
    }

    /// Returns the finished playback if the run is a fork, or if it `traces` requests, which `after` lacks.
    private func runAgain(
        _ input: Input, for run: Run, after: CopyOnWrite<Sandbox>, with recorder: PlaybackRecorder, traces: Bool
    ) -> Playback? {
        var forksEnded = 0
        var result: Playback?
        if run.fork == nil { recorder.note(before.startState(of: input).sandbox) }
        // What follows the run, such as further forks and the checks of a try, need not run again.
        let stop = StopRequest(parent: .current)
        let lastSecond = after.value.now.inSeconds.rounded(.down)
        var spectator = Spectator(observesTime: true) { moment, sandbox in
            guard !stop.isRequested else { return }
            switch moment {
            case .second: if run.fork == nil { recorder.note(sandbox) }
            case .forkBegan, .forkSecond: if run.fork == forksEnded { recorder.note(sandbox) }
            case .forkEnded:
                if run.fork == forksEnded { result = recorder.finish(copy sandbox) }
                forksEnded += 1
            }
            let now = sandbox.now.inSeconds
            if result != nil || run.fork == nil && !traces && moment == .second && now >= lastSecond {
                _ = stop.make()
            }
        }
        if traces, run.fork == nil { spectator.sampler = { _, _ in .tracing } }
        if traces, run.fork != nil { spectator.forkSampler = { _, _ in run.fork == forksEnded ? .tracing : nil } }
        var session = before
        _ = stop.watch { session.handle(input, spectator: spectator) }
        return traces && run.fork == nil ? recorder.finish(session.state.sandbox) : result
    }
}

extension Input {
    fileprivate var isTry: Bool { if case .runTry = self { true } else { false } }

    fileprivate var runsCode: Bool {
        switch self {
        case .command, .runShown, .runTry, .exercise, .solution(run: true): true
        default: false
        }
    }
}
