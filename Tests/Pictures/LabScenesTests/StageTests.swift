import LabEngine
import LabFormat
import LabScenes
import Scenes
import Testing

/// A session in a lab of one step.
func session(sandbox: String = "{ shards: 2 }", step keys: String = "", _ blocks: String) throws -> Session {
    let text = """
        ---
        title: Sample
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: \(sandbox)
        database: shop
        ---

        ## Try it

        ```step
        minutes: 5
        points: \(blocks.contains("points=1") ? 1 : 0)
        \(keys)
        ```

        \(blocks)
        """
    let lab = try #require(parseLab(text: text, path: "labs/sample/lab.md").lab)
    return try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
}

func shell(_ code: String, _ kind: String = "") -> String { "```shell \(kind)\n\(code)\n```\n\n" }

extension Session {
    var stage: Stage { Stage(self, verdicts: currentVerdicts) }
}

@Suite struct StageTests {
    @Test(arguments: [
        (#"sh.shardCollection("shop.orders", { key: 1 })"#, "shards"),
        (#"rs.stepDown()"#, "replicas"),
        (#"traffic.service("web", { servers: 2, time: "20ms" })"#, "balancers"),
        (#"for (const name of ["a", "b"]) traffic.service(name, { time: "2ms" }); traffic.call("a/b")"#, "services"),
        (#"nodes.add("n1"); rebalancer.configure({ virtualNodes: 8 })"#, "ring"),
        (#"ec2.instances()"#, "cloud"),
    ])
    func aStepWithoutASceneGetsOneThatFitsItsCode(code: String, kind: String) throws {
        var session = try session(sandbox: kind == "replicas" ? "{ shards: 1 }" : "{ shards: 2 }", shell(code))
        _ = session.handle(.runShown(1))
        #expect(session.stage.scene.kind == kind)
    }

    @Test(arguments: [
        (#"connect("shard-03/admin").adminCommand({ replSetStepDown: 60 }); cluster.events()"#, "shard-03"),
        (#"faults.kill("shard-03-b"); cluster.events()"#, "shard-03"),
    ])
    func theDefaultSceneDrawsTheSetThatTheSolutionNames(solution: String, set: String) throws {
        let blocks = shell(#"cluster.members("shard-01")"#, "setup") + shell(solution, "solution")
        #expect(try session(sandbox: "{ shards: 3 }", blocks).stage.focus.names == [set])
    }

    @Test(arguments: [#"sh.shardCollection("shop.drivers", { _id: 1 })"#, "db.drivers.createIndex({ city: 1 })"])
    func theDefaultSceneDrawsTheCollectionThatTheSolutionNames(solution: String) throws {
        let setup = #"db.drivers.insertOne({}); sh.shardCollection("shop.rides", { _id: 1 }); db.rides.insertOne({})"#
        let stage = try session(shell(setup, "setup") + shell(solution, "solution")).stage
        #expect(stage.focus.names == ["shop.drivers"])
        #expect(stage.scene.caption.contains("drivers"))
    }

    @Test(arguments: ["", "parts: [shop.orders]"])
    func hostsAreDrawnWhileThereIsNothingElse(keys: String) throws {
        let session = try session(sandbox: "{ hosts: [a-1, a-2] }", step: keys, shell("rs.status()"))
        #expect(session.stage.scene.caption == "No process runs on these hosts yet.")
    }

    @Test func aStepWithoutCodeFollowsWhatIsTyped() throws {
        var session = try session("Try anything.")
        _ = session.handle(.command(#"nodes.add("n1")"#))
        #expect(session.stage.scene.kind == "ring")
        _ = session.handle(.command(#"sh.shardCollection("shop.orders", { key: 1 })"#))
        _ = session.handle(.command("1 + 1"))
        #expect(session.stage.scene.kind == "shards")
    }

    @Test func subjectsOfEarlierStepsStayOutButNewOnesComeIn() throws {
        let setup = #"for (const name of ["old", "web"]) traffic.service(name, { servers: 2, time: "20ms" })"#
        var session = try session(step: "scene: balancers\nparts: [web]", shell(setup, "setup") + "Look.")
        _ = session.handle(.command(#"traffic.service("mine", { servers: 1, time: "20ms" })"#))
        #expect(session.stage.focus.names == ["web", "mine"])
    }

    @Test func aTableInTheScenesPlaceHasNoPlaybackAndNoCardOfItsOwn() throws {
        let quiz = "```quiz points=1\nask: How many?\nanswer: 2\n```\n\n"
        var session = try session(quiz + "```table\ntitle: Shards\nrows: cluster.shards()\nplace: scene\n```")
        #expect(CardCutter(session.step, of: session.plan).cards.count == 1)
        #expect(Playable.capture(.command("wait('1m')"), in: &session).playable == nil)
    }

    @Test(arguments: [
        ("Look.", SceneLayout.wide, [String]()), ("Look.", .narrow, ["shards"]),
        ("[Look](scene:router,figures/asked).", .wide, ["Shards asked"]), ("[Look](scene:figures/cost).", .wide, []),
    ])
    func theStageHasOnlyHeadlinesThatNoTaskInViewHas(card: String, layout: SceneLayout, labels: [String]) throws {
        let setup = #"sh.shardCollection("shop.items", { n: 1 }); db.items.insertOne({ n: 1 })"#
        var session = try session(step: "scene: shards", shell(setup, "setup") + card + "\n\n" + threeShards)
        _ = session.handle(.command("db.items.find({ n: 1 }).toArray()"))
        var options = RenderOptions(layout: layout)
        options.isOnStage = true
        let texts = session.stage.rendered(options).texts.map(\.text)
        #expect(["shards", "Shards asked"].filter(texts.contains) == labels)
    }

    @Test func aQuantityBecomesAGoalOfTheStepsOwnSceneOnly() throws {
        let session = try session(step: "scene: shards", shell(#"sh.addShard("c")"#) + threeShards)
        #expect(session.stage.rendered().texts.map(\.text).contains("goal: at least 3"))
        #expect(Stage(session, verdicts: session.currentVerdicts, kind: "replicas").goals.isEmpty)
    }
}

let threeShards = """
    ```check points=1 "Three shards"
    cluster.shards().length >= 3
    ```

    ```quantity
    value: cluster.shards().length
    label: shards
    atLeast: 3
    ```
    """
