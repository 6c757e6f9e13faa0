import Foundation
import LabEngine
import LabFormat
import LabScenes
import LabShell
import LabViews
import Scenes
import TestSupport
import Testing

@Suite struct PlayableTests {
    private func play(_ code: String, in session: inout Session, run: Int = 0) throws -> Playback {
        let playable = try #require(Playable.capture(.command(code), in: &session).playable)
        return playable.playback(of: playable.runs[run], on: session.stage)
    }

    @Test(arguments: [
        ("faults.kill('shard-01-b', '4s'); wait('20s')", true), ("wait('10s'); wait('10s')", false),
        ("wait('10s'); sh.addShard('c')", true), ("fork(() => wait('5s'))", false),
    ])
    func recordingTheFirstRunChangesNeitherJournalNorFrames(code: String, isRecorded: Bool) throws {
        var plain = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", "Look.")
        var recording: Session = plain
        let expected: Playback = try play(code, in: &plain)
        let handled = Playable.capture(.command(code), in: &recording, mayRecord: { true })
        let playable = try #require(handled.playable)
        #expect(playable.wasRecorded == isRecorded)
        #expect(recording.journal.lines == plain.journal.lines)
        // The second playback runs the input again.
        for _ in 0..<2 {
            let frames: [Playback.Frame] = playable.playback(of: playable.runs[0], on: recording.stage).frames
            #expect(frames.map(\.time) == expected.frames.map(\.time))
            #expect(zip(frames, expected.frames).allSatisfy { $0.scene.isEqual(to: $1.scene) })
        }
    }

    /// The control sets how long a member is down. Its last value makes the try fail.
    private func sessionAfterATry() throws -> Session {
        let controls = """
            ```controls
            settings: [{ name: n, label: N, slider: { min: 1, max: 3 } }]
            run: |
              faults.kill('shard-01-b', ['3s', '9s', 'never'][${n} - 1])
              wait('20s')
            ```
            """
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", controls)
        try #require(Playable.capture(.runTry("n=1"), in: &session).playable != nil)
        return session
    }

    @Test func aLaterTryIsPlayedFromItsRecordingWithoutRunningAgain() throws {
        var session = try sessionAfterATry()
        let playable = try #require(Playable.capture(.runTry("n=2"), in: &session, mayRecord: { true }).playable)
        let (stage, stop) = (session.stage, StopRequest())
        _ = stop.make()
        let recorded: [Playback.Frame] = stop.watch { playable.playback(of: playable.runs[0], on: stage).frames }
        let rerun: [Playback.Frame] = playable.playback(of: playable.runs[0], on: stage).frames
        #expect(recorded.count > 10 && recorded.map(\.time) == rerun.map(\.time))
        #expect(zip(recorded, rerun).allSatisfy { $0.scene.isEqual(to: $1.scene) })
    }

    @Test func anotherSceneDoesNotUseTheRecording() throws {
        var session = try sessionAfterATry()
        let playable = try #require(Playable.capture(.runTry("n=2"), in: &session, mayRecord: { true }).playable)
        let stage = Stage(session, verdicts: [], kind: "shards")
        let frames: [Playback.Frame] = playable.playback(of: playable.runs[0], on: stage).frames
        let kinds: Set<String> = Set(frames.map { type(of: $0.scene).kind })
        #expect(playable.wasRecorded && kinds == ["shards"])
    }

    @Test func aFailedTryHasNothingToPlay() throws {
        var session = try sessionAfterATry()
        #expect(Playable.capture(.runTry("n=3"), in: &session).playable == nil)
    }

    @Test func framesThatAreTooLargeAreDropped() throws {
        var session = try session("Look.")
        let handled = Playable.capture(.command("wait('10s')"), in: &session, mayRecord: { false })
        #expect(handled.playable?.wasRecorded == false)
    }

    @Test func aQueryHasNothingToPlay() throws {
        var session = try session("Look.")
        #expect(Playable.capture(.command("db.orders.countDocuments()"), in: &session).playable == nil)
    }

    @Test func aShortFaultInALongWaitIsAnEventAtItsTime() throws {
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", "Look.")
        let playback = try play("wait('8m'); faults.kill('shard-01-b', '4s'); wait('7m')", in: &session)
        let failure = try #require(playback.frames.first { $0.event?.isFailure == true })
        #expect((480...482).contains(failure.time - playback.start))
        #expect(playback.frames.last?.scene.isEqual(to: session.stage.scene) == true)
    }

    @Test func aSolutionThatIsRunPlaysAllOfItsWaits() throws {
        var session = try session(shell("wait('1m')\nsh.addShard('c')\nwait('2m')", "solution") + threeShards)
        let playable = try #require(Playable.capture(.solution(run: true), in: &session).playable)
        let playback = playable.playback(of: playable.runs[0], on: session.stage)
        #expect(playback.frames.contains { (30...50).contains($0.time - playback.start) })
        #expect(playback.end - playback.start >= 180)
    }

    /// The second run is stopped in its last second, inside the loop that calls the listeners.
    @Test func aWaitWithAListenerEnds() throws {
        var session = try session("Look.")
        let playback = try play("events.on('NODE_STATUS_CHANGED', e => print(e)); sleep(10500)", in: &session)
        #expect(playback.end - playback.start > 10.4)
    }

    @Test func eachForkIsARunOfItsOwn() throws {
        var session = try session(step: "scene: shards", shell(#"sh.addShard("c")"#) + threeShards)
        let code = "fork(() => wait('10s')); fork(() => { sh.addShard('c'); fork(() => wait('1h')); wait('20s') })"
        let playback = try play(code, in: &session, run: 1)
        // Adding a shard takes some seconds too, but the inner fork's hour does not count.
        #expect((20...60).contains(playback.end - playback.start))
        #expect([playback.frames.first, playback.frames.last].map { $0?.goals.first?.figure } == ["2", "3"])
        #expect(session.stage.goals.first?.figure == "2")
    }

    @Test func aForkDoesNotShowTheResultsOfFurtherForks() throws {
        let drill = "const drill = () => fork(() => { sh.addShard('c'); wait('10s'); return cluster.shards().length })"
        let tasks = threeShards.replacing("cluster.shards().length", with: "drill()")
        var session = try session(step: "scene: shards", shell(drill, "setup") + tasks)
        #expect(try play("fork(() => wait('10s'))", in: &session).frames.flatMap(\.goals).isEmpty)
        #expect(session.stage.goals.first?.figure == "3")
    }

    @Test func aGrowingChunkNeverGetsShorter() throws {
        var session = try session(step: "scene: shards", "Look.")
        let playback = try play(
            "sh.stopBalancer(); sh.shardCollection('a.b', { key: 1 }); load.start({ namespace: 'a.b' }); wait('2m')",
            in: &session)
        let stage: Stage = session.stage
        let widths: [Double] = playback.frames.evenSample(12).compactMap { frame in
            let source: String = stage.rendered(frame, .init()).markup.source
            return source.firstMatch(of: /-r" class="solid[^>]*width="([\d.]+)"/).flatMap { Double($0.1) }
        }
        #expect(Set(widths).count > 5 && widths == widths.sorted())
    }

    @Test func logCellsKeepTheirSize() throws {
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", "Look.")
        let playback = try play(
            """
            regions.probe({ name: 'app', from: 'eu-west-2', collection: 'a.b', inserts: 5, writeConcern: { w: 1 } })
            wait('5s'); faults.partition(['shard-01-a'], ['shard-01-b', 'shard-01-c'], '30s'); wait('50s')
            """, in: &session)
        let stage: Stage = session.stage
        let texts: [String] = playback.frames.flatMap { stage.rendered($0, .init()).texts.map(\.text) }
        #expect(Set(texts.filter { $0.hasPrefix("one cell") }).count == 1)
    }

    @Test func manyEventsDoNotMakeManyFrames() throws {
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", "Look.")
        let playback = try play(
            "for (let i = 0; i < 150; i++) { faults.kill('shard-01-b', '3s'); wait('8s') }", in: &session)
        #expect(playback.frames.count <= FrameRecorder.maxFrames)
        #expect(playback.frames.count { $0.event != nil } >= 20)
        #expect((1_200...1_210).contains(playback.end - playback.start))
    }

    @Test func anInputThatWasRefusedForAnOpenPredictionCannotBePlayed() throws {
        let question =
            "```quiz points=1\npredict: true\nask: How many shards will there be?\nanswer: cluster.shards().length\n```"
        var session = try session(shell(#"sh.addShard("c")"#) + question)
        #expect(Playable.capture(.command("sh.addShard('c'); wait('1m')"), in: &session).playable == nil)
    }

    private static let labs = Checkout.root.appending(path: "labs")

    private static let shipped = ((try? Library.load(root: labs.path))?.labs ?? []).compactMap(\.lab)

    @Test(arguments: sampled(every: 15, of: shipped.map(\.id)))
    func everyPlaybackOfALabIsReadableAndEndsInThePresent(id: String) throws {
        let lab = try #require(Self.shipped.first { $0.id == id })
        var session = try Session(lab, identity: SessionIdentity(lab: id, learner: "ann", practiceSeed: 7))
        for step in session.plan.steps {
            for move in session.demonstration {
                guard let input = session.input(for: move),
                    let playable = Playable.capture(input, in: &session, mayRecord: { true }).playable
                else { continue }
                let stage = session.stage
                let playback = playable.playback(of: playable.runs[0], on: stage)
                for layout in SceneLayout.allCases {
                    let problems = playback.frames.evenSample(12).flatMap {
                        stage.rendered($0, RenderOptions(layout: layout)).layoutProblems
                    }
                    #expect(problems == [], "step \(step.number), \(layout)")
                }
                if playable.runs[0].fork == nil {
                    #expect(playback.frames.last?.scene.isEqual(to: stage.scene) == true, "step \(step.number)")
                }
            }
            _ = session.handle(.check)
            _ = session.handle(.next)
        }
        #expect(session.isFinished)
    }
}
