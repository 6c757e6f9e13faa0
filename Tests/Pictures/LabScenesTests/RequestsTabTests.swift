import LabEngine
import LabFormat
import LabScenes
import Scenes
import TestSupport
import Testing

@Suite struct RequestsTabTests {
    private static let setup = """
        ```shell setup
        traffic.service("web", { workers: 2, time: "100ms" })
        traffic.start("visits", { to: "web", rate: 40, timeout: "2s" })
        wait("20s")
        ```

        """

    private func stage(of session: Session) -> Stage {
        Stage(session, verdicts: session.currentVerdicts, kind: "requests")
    }

    private func texts(_ stage: Stage) -> [String] { stage.rendered().texts.map(\.text) }

    @Test func looksAheadUntilAnInputHasLetTimePass() throws {
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: balancers", Self.setup)
        #expect(stage(of: session).scene.caption.hasPrefix("Of the next requests, if nothing changes, 100 % fail"))
        let input = Input.command("traffic.configure('web', { queueTimeout: '300ms' }); wait('20s')")
        let playable = Playable.capture(input, in: &session).playable
        let past = stage(of: session).at(nil, after: playable, in: session)
        #expect(past.scene.caption.hasPrefix("Of the requests at this moment"))
        #expect(texts(past).contains("your queueTimeout at web: 300 ms"))
    }

    @Test(arguments: [
        "wait('10s'); traffic.kill('web-1'); wait('10s')", "fork(() => { traffic.kill('web-1'); wait('10s') })",
    ])
    func aPlaybackHasTheRequestsOfEachMoment(code: String) throws {
        var session = try session(sandbox: "{ shards: 1 }", step: "scene: balancers", Self.setup)
        let playable = try #require(Playable.capture(.command(code), in: &session, mayRecord: { true }).playable)
        let frames = playable.playback(of: playable.runs[0], on: stage(of: session)).frames
        let refused = frames.map { RenderedScene($0.scene).texts.contains { $0.text.hasSuffix("connection refused") } }
        #expect(refused.first == false)
        #expect(refused.last == true)
    }

    @Test func anOpenPredictionWithholdsTheNextRequests() throws {
        let prediction = """
            ```quiz points=0
            ask: What happens?
            predict: true
            after: wait("3s")
            text: a queue
            ```

            ```shell
            wait("3s")
            ```
            """
        let session = try session(sandbox: "{ shards: 1 }", step: "scene: balancers", Self.setup + "\n" + prediction)
        #expect(stage(of: session).scene.caption.hasPrefix("No requests at this moment."))
    }

    @Test func aStepWithoutRequestsKeepsItsScene() throws {
        let session = try session(sandbox: "{ shards: 1 }", step: "scene: replicas", "Look.")
        #expect(!session.offersRequests)
        #expect(stage(of: session).scene.kind == "replicas")
    }
}
