import LabEngine
import LabFormat
import Testing

@testable import Authoring

@Suite("Strict tests of scenes and leaks")
struct PresentationTestTests {
    private func results(step keys: String = "", _ blocks: String) throws -> [ProofResult] {
        let text = """
            ---
            title: Shop
            difficulty: beginner
            minutes: 5
            modes: [lab]
            sandbox: { shards: 2 }
            variables:
              count: { int: [21, 90] }
            ---

            ## Fill it

            ```step
            minutes: 5
            points: 4
            \(keys)
            ```

            ```shell
            for (let i = 0; i < ${count}; i++) db.items.insertOne({ _id: i })
            ```

            \(blocks)
            """
        let parsed = parseLab(text: text, path: "labs/t/shop.md")
        try #require(parsed.diagnostics == [])
        return PresentationTest(test: LabTest(LabEdition(lab: try #require(parsed.lab), enhancements: []))).results()
    }

    private func check(advice: String = "Insert more.", value: String? = nil, limit: String = "atLeast: 1") -> String {
        "```check \"Items\"\ndb.items.countDocuments() > 0   // \(advice)\n```\n\n"
            + (value.map { "```quantity\nvalue: \($0)\nlabel: in stock\n\(limit)\n```\n\n" } ?? "")
    }

    private func quiz(_ answer: String, ask: String = "What is the result?") -> String {
        "```quiz\nask: \(ask)\n\(answer)\n```\n"
    }

    private func findings(_ kind: ProofResult.Kind, step keys: String = "scene: cloud", _ blocks: String) throws
        -> [String]
    {
        try results(step: keys, blocks).filter { $0.kind == kind }.compactMap(\.failure)
    }

    @Test func aQuantityAnswersAQuestionButNotAPrediction() throws {
        let blocks = check(value: "db.items.countDocuments()") + quiz("answer: db.items.countDocuments()")
        let found = try findings(.leak, blocks)
        #expect(found.count == 1 && found.allSatisfy { $0.contains(#"the quantity of "Items" after shown command 1"#) })
        #expect(try findings(.leak, blocks.replacing("answer:", with: "predict: true\nanswer:")) == [])
    }

    @Test func feedbackWithTheAnswerIsAWarning() throws {
        let found = try results(step: "scene: cloud", check() + quiz("text: hashed\nwhy: Use a hashed key."))
        #expect(found.first { $0.kind == .leak }?.warning?.contains("the feedback on a wrong answer") == true)
    }

    @Test(arguments: [
        ("Found ${count}.", "predict: true\nanswer: db.items.countDocuments()", true),
        ("That is ${count} %.", "answer: ${count} / 100\nwithin: 0.001", true),
        ("There are 1,231.", "answer: 1231", true), ("You need 7 crates.", "answer: 7", true),
        ("Use a hashed key.", "text: Hashed", true), ("Look at web-7.", "answer: 7", false),
        ("Use 7 shelves.", "answer: 7", false), ("Wait 100 seconds.", "answer: 100", false),
        ("It is 0:37:00.", "answer: 37", false), ("Use a rehashed key.", "text: hashed", false),
    ])
    func adviceLeaksUnlessByCoincidence(advice: String, answer: String, isLeak: Bool) throws {
        let blocks = check(advice: advice) + quiz(answer, ask: "How many crates are on the shelves?")
        #expect(try findings(.leak, blocks).count == (isLeak ? 1 : 0))
    }

    @Test func aMatchForOneLearnerIsNotALeak() throws {
        let found = try findings(.leak, check(advice: "Found ${count}.") + quiz("answer: ${count}"))
        let first = try #require(found.first?.firstMatch(of: /\d+/)?.output)
        #expect(
            try findings(.leak, check(advice: "Found \(first) crates.") + quiz("answer: ${count}", ask: "Crates?"))
                == [])
    }

    @Test(arguments: [
        ("db.items.countDocuments({ _id: { $lt: 7 } })", true), ("db.items.countDocuments()", false), ("7", false),
        ("${count}", false),
    ])
    func warnsOfAComputedAnswerThatIgnoresTheSeed(answer: String, isWarned: Bool) throws {
        let found = try results(check() + quiz("answer: '\(answer)'")).filter { $0.kind == .value }
        #expect(
            found.map { $0.passed && $0.warning?.hasPrefix("The answer is 7 ") == true } == (isWarned ? [true] : []))
    }

    @Test func theSceneLeaksAFigure() throws {
        let blocks = "```shell setup\nsh.shardCollection('test.items', { _id: 1 })\n```\n\n" + check()
        let found = try findings(.leak, step: "scene: shards", blocks + quiz("answer: db.items.countDocuments()"))
        #expect(found.count == 1 && found.allSatisfy { $0.contains("scene") })
    }

    @Test(
        arguments: [
            ("parts: [shard-01]", "atLeast: 1", nil), ("parts: [shard-09]", "atLeast: 1", "never has this part"),
            ("scene: hashing\nshowGoal: true", "atLeast: 1", "Remove `showGoal`"), ("", "atLeast: 1\nmarks: lost", nil),
            ("", "atMost: 3", "The check passes after the solution"),
            ("", "atLeast: null", "Its limit has no value"), ("", "atLeast: 1\nmarks: nope", "has no measure `nope`"),
        ] as [(String, String, String?)])
    func sceneFindings(keys: String, limit: String, finding: String?) throws {
        let blocks = check(value: "db.items.countDocuments()", limit: limit)
        let found = try findings(.scene, step: keys.hasPrefix("scene") ? keys : "scene: shards\n\(keys)", blocks)
        #expect(found.count == (finding == nil ? 0 : 1) && found.allSatisfy { $0.contains(finding ?? "") }, "\(found)")
    }

    @Test(arguments: [("later, shop, later-too", 0), ("later, shpo", 1), ("a, shop, c, d", 1)])
    func theCloudSceneOnlyAcceptsNamesOfItsStops(parts: String, unknown: Int) throws {
        let blocks = "```shell\natlas.createProject({ name: 'shop' })\n```\n\n" + check()
        let found = try findings(.scene, step: "scene: cloud\nparts: [\(parts)]", blocks)
        #expect(found.count == unknown && found.allSatisfy { $0.contains("never has this part") }, "\(found)")
    }

    @Test(arguments: [("router,shard-02", 0), ("trial", 0), ("router,logs", 1)])
    func aSpotlightMustNameSomethingInTheScene(names: String, unknown: Int) throws {
        let blocks = "See [this](scene:\(names)).\n\n```shell\nfork(() => sh.addShard('trial'))\n```\n\n" + check()
        let found = try findings(.scene, step: "scene: shards", blocks)
        #expect(found.count == unknown && found.allSatisfy { $0.contains("never has this name") }, "\(found)")
    }

    @Test func theTemplatePassesStrictTests() throws {
        let workspace = try Workspace()
        var options = LabTest.Options()
        (options.isStrict, options.mutants) = (true, true)
        let report = try LabTests(LabPaths.labs([], in: workspace.library), in: workspace.library, options: options)
            .run()[0]
        #expect(report.failures == [] && report.results.contains { $0.kind == .scene })
    }

    @Test func lintKnowsTheRegisteredScenes() throws {
        let workspace = try Workspace()
        try workspace.save(replacing: "scene: shards", with: "scene: shard")
        #expect(try LintPaths.diagnostics([], in: workspace.library).map(\.remedy) == ["Did you mean `shards`?"])
    }
}
