import LabSandbox
import LabViews
import Testing

@testable import Scenes

@Suite("A scene agrees with the sandbox and with its other frames")
struct ConsistencyTests {
    private func texts(_ scene: any Scene, goals: [SceneGoal] = []) -> [String] {
        var options = RenderOptions()
        options.goals = goals
        return RenderedScene(scene, options: options).texts.map(\.text)
    }

    @Test func randomKeysInAnEmptyCollectionAreNotAHotSpot() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run("sh.shardCollection('shop.a', { key: 1 }); load.start({ namespace: 'shop.a' })")
        let shown: [String] = texts(playground.scene(ShardsScene.self))
        #expect(shown.contains("new") && !shown.contains("all new keys land here"))
    }

    @Test func aDrainedShardShowsWhatItStillHolds() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run(
            """
            sh.enableSharding('shop', 'shard-01'); sh.shardCollection('shop.parcels', { n: 1 })
            db.depots.insertMany([{}, {}]); db.adminCommand({ removeShard: 'shard-01' }); wait('2m')
            """)
        let scene: ShardsScene = playground.scene(ShardsScene.self)
        #expect(texts(scene).contains("primary shard of shop; depots (2)") && !texts(scene).contains("documents"))
        #expect(scene.caption.hasSuffix("is still the primary shard of shop."))
        playground.expectUsable(scene)
    }

    @Test func aBalanceFallsBackWhenItsWriteIsLost() throws {
        var playground = Playground()
        try playground.run(
            """
            db.accounts.insertOne({ _id: 1, balance: 700 })
            faults.partition(['shard-01-a'], ['shard-01-b', 'shard-01-c'], '30s')
            db.accounts.updateOne({ _id: 1 }, { $inc: { balance: 55 } }, { writeConcern: { w: 1 } })
            """)
        #expect(texts(playground.scene(ReplicasScene.self, parts: ["shop.accounts"])).contains("755"))
        try playground.run("wait('1m')")
        let scene: ReplicasScene = playground.scene(ReplicasScene.self, parts: ["shop.accounts"])
        #expect(texts(scene).contains("700"))
        playground.expectUsable(scene)
    }

    @Test func termsAreOnlyNamedOnRequest() {
        let playground = Playground()
        #expect(!texts(playground.scene(ReplicasScene.self)).contains { $0.lowercased().hasPrefix("term") })
        #expect(texts(playground.scene(ReplicasScene.self, parts: ["terms"])).contains("Term 1"))
    }

    @Test func fiveMembersHaveAllTheirLinks() {
        let scene: ReplicasScene = Playground(SandboxConfiguration(shards: 1, replicas: 5)).scene(ReplicasScene.self)
        #expect(RenderedScene(scene).parts.count { $0.label.hasPrefix("Link") } == 10)
    }

    @Test func anUnmeasuredGoalLeavesItsPlaceToTheScene() {
        let scene: ReplicasScene = Playground().scene(ReplicasScene.self)
        let goal = SceneGoal(figure: nil, label: "up", limitText: "at least 3", limit: 3, isMet: false, measure: nil)
        #expect(texts(scene, goals: [goal]) == texts(scene))
    }

    @Test func aNarrowSceneShowsTwoGoalsWithTheirLimits() {
        var options = RenderOptions(layout: .narrow)
        options.goals = [
            SceneGoal(
                figure: "13 %", label: "of the documents are on north", limitText: "at least 25 %", limit: 25,
                isMet: false, measure: nil),
            SceneGoal(
                figure: "310 ms", label: "p95 latency", limitText: "at most 200 ms", limit: 200, isMet: false,
                measure: nil),
        ]
        let scene: ReplicasScene = Playground().scene(ReplicasScene.self)
        let shown: Set<String> = Set(RenderedScene(scene, options: options).texts.map(\.text))
        #expect(shown.isSuperset(of: ["13 %", "goal: at least 25 %", "310 ms", "goal: at most 200 ms"]))
        #expect(layoutProblems(of: scene, options: options) == [])
    }

    @Test func longLatenciesAreInSeconds() {
        #expect([60_000, 250].map(Level("Latency", 0, unit: "ms").text(of:)) == ["60 s", "250 ms"])
    }

    @Test func aThumbnailKeepsNamesButNotTheShardKey() throws {
        var playground = Playground(SandboxConfiguration(shards: 2))
        try playground.run("sh.shardCollection('shop.a', { customer: 1 })")
        var options = RenderOptions()
        options.isThumbnail = true
        let source: String = RenderedScene(playground.scene(ShardsScene.self), options: options).markup.source
        #expect(source.contains(">Router<") && source.contains(">shard-02<") && !source.contains("customer"))
        for code in ["db.a.insertOne({ customer: 1 })", "wait('5s'); db.adminCommand({ removeShard: 'shard-01' })"] {
            try playground.run(code)
            let closeUp = RenderedScene(playground.scene(ShardsScene.self), options: options).markup.source
            #expect(!closeUp.contains(">Router<"))
            #expect(closeUp.contains("solid k1"))
        }
    }
}
