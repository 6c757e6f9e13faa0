import BSON
import CloudPlatform
import LabFormat
import LabShell
import PlatformCore
import Signatures
import Testing

@testable import LabEngine

@Suite("A fixed scenario")
struct ScenarioTests {
    /// Checks for each command which entries of `allow` it would need.
    private func expect(_ cases: KeyValuePairs<String, [String]>, keys: String = "", blocks: String = "") throws {
        let start: Session = try ScenarioLab.session(ScenarioLab.text(keys: keys, blocks: blocks))
        for (command, entries) in cases {
            var session: Session = start
            let errors: [String] = session.type(.command(command)).errors
            let found: [String] = session.scenarioChanges.map(\.entry)
            #expect(errors.isEmpty && found == entries, "\(command): \(errors) \(found)")
        }
    }

    @Test func everyOptionOfAMixedMethodDeclaresItsKind() {
        for (name, method) in Platform.methods where method.change == .byOption {
            let options: [MethodOption] = method.parameters.flatMap { $0.options ?? [] }
            let undeclared: [String] = options.filter { $0.change == nil }.map(\.name)
            #expect(!options.isEmpty && undeclared.isEmpty, "\(name): \(undeclared)")
        }
    }

    @Test func makingTheProblemEasierIsAChange() throws {
        try expect([
            #"traffic.rate("visits", 1)"#: ["traffic.rate(visits)"],
            #"traffic.stop("visits")"#: ["traffic.stop(visits)"],
            #"traffic.configure("visits", { rate: 1 })"#: ["traffic.configure(visits).rate"],
            #"traffic.configure("web", { time: "1ms", queue: 9 })"#: ["traffic.configure(web).time"],
            #"traffic.service("fast", { time: "1ms" })"#: ["traffic.service(fast).time"],
            #"traffic.slow("web-1", 0.01)"#: ["traffic.slow(web-1)"],
            #"scaler.capacity({ available: 99 })"#: ["scaler.capacity.available"],
            "faults.clear()": ["faults.clear"],
            #"db.adminCommand({ configureFailPoint: "failCommand", mode: "off" })"#: ["configureFailPoint"],
        ])
    }

    @Test func callsBelongToTheScenarioButTheirPoliciesAndCachesDoNot() throws {
        let setup = """
            ```shell setup
            traffic.call("web/api"); traffic.fail("api-1", 0.5); traffic.kill("web-1")
            ```
            """
        try expect(
            [
                #"traffic.configure("web/api", { timeout: "1s", retries: 1, breaker: true, mode: "async" })"#: [],
                #"traffic.cache("web/api", { size: 9, ttl: "1s", coalesce: true }); traffic.flush("web/api")"#: [],
                #"traffic.call("web/more", { to: "api" })"#: ["traffic.call(web/more)"],
                #"traffic.configure("web/api", { fanOut: 0 })"#: ["traffic.configure(web/api).fanOut"],
                #"traffic.cache("web/api", { size: 9, changeEvery: null })"#: ["traffic.cache(web/api).changeEvery"],
                #"traffic.configure("visits", { keys: { count: 1 } })"#: ["traffic.configure(visits).keys"],
                #"traffic.fail("api-1", 0)"#: ["traffic.fail(api-1)"],
                #"faults.restart("web-1")"#: ["traffic.restart(web-1)"],
            ], blocks: setup)
    }

    @Test func aStepCanAllowChangesOfOneQuery() throws {
        let setup = """
            ```shell setup
            load.start({ name: "shop", namespace: "a.b", queries: [{ name: "Big report", rate: 1 }, { name: "Cart", rate: 9 }] })
            ```
            """
        try expect(
            [
                #"load.pause("Big report")"#: [],
                #"load.pause("Cart")"#: ["load.pause(Cart)"],
                #"load.rate("Big report", 0)"#: ["load.rate(Big report)"],
                #"load.stop("shop")"#: ["load.stop(shop)"],
                "load.stop(1)": ["load.stop"],
                "load.pause()": ["load.pause"],
                #"load.start({ namespace: "a.b", queries: [{ name: "Own", rate: 1 }] }); load.rate("Own", 2)"#: [],
            ], keys: "allow: [load.pause(Big report)]", blocks: setup)
    }

    @Test func theSystemAndAddedLoadOrFaultsAreFree() throws {
        try expect([
            #"traffic.scale("web", 3); traffic.configure("web", { queue: 50 })"#: [],
            #"traffic.configure("visits", { timeout: null, retries: 2 })"#: [],
            #"traffic.start("own", { to: "web", rate: 5 }); traffic.rate("own", 1); traffic.stop("own")"#: [],
            #"traffic.slow("web-1", 3); traffic.slow("web-1", 1)"#: [],
            #"traffic.kill("web-1"); traffic.restart("web-1")"#: [],
            #"faults.kill("shard-01-b"); faults.restart("shard-01-b")"#: [],
        ])
    }

    @Test func itCountsWhereverTheLearnersCodeRunsExceptOnACopy() throws {
        let given =
            "```shell given\nconst rush = () => traffic.rate(\"visits\", 30)\nconst apply = f => f(\"visits\", 1)\n```"
        try expect(
            [
                #"const calm = () => traffic.rate("visits", 1); calm()"#: ["traffic.rate(visits)"],
                "apply((name, rate) => traffic.rate(name, rate))": ["traffic.rate(visits)"],
                "apply(traffic.rate)": ["traffic.rate(visits)"],
                #"events.on("*", () => traffic.rate("visits", 1)); nodes.add("n1"); wait("2m")"#: [
                    "traffic.rate(visits)"
                ],
                #"fork(() => traffic.rate("visits", 1))"#: [],
                #"fork(() => faults.clear())"#: [],
                "rush()": [],
            ], blocks: given)
    }

    @Test func aLearnerCannotReplaceWhatTheLabsFunctionsCall() throws {
        let given = "```shell given\nfunction settle() { wait(\"5s\") }\nconst rush = () => settle()\n```"
        let start: Session = try ScenarioLab.session(ScenarioLab.text(keys: "", blocks: given))
        for command in ["const wait = () => 0; rush()", "function settle() {}; rush()", "const settle = 1; rush()"] {
            var session: Session = start
            #expect(session.type(.command(command)).errors.isEmpty, "\(command)")
            #expect(session.state.now - start.state.now == 5_000_000, "\(command)")
        }
    }

    @Test func onlyShownLinesAsWrittenAreTheLabs() throws {
        try expect(
            [#"traffic.rate("visits", 30)"#: [], #"traffic.rate("visits", 3)"#: ["traffic.rate(visits)"]],
            blocks: "```shell\ntraffic.rate(\"visits\", 30)\n```")
        let blank = "```shell\ntraffic.rate(\"visits\", {{30 | the peak}})\n```"
        var session: Session = try ScenarioLab.session(ScenarioLab.text(blocks: blank))
        session.type(.fill(1, "1"), .runShown(1))
        #expect(session.scenarioWarning != nil)
    }

    @Test func aDriverCounts() throws {
        var session: Session = try ScenarioLab.session()
        let off: BSONDocument = ["configureFailPoint": "failCommand", "mode": "off"]
        session.type(.external([.open(1, application: "app"), .command(1, database: "admin", off)]))
        #expect(session.scenarioWarning?.remedy == .restoreScenario(inputs: 1))
    }

    @Test func aTryIsTheLabsButKeepsAnEarlierChange() throws {
        let controls = """
            ```controls
            settings: [{ name: load, label: Load, slider: { min: 0.5, max: 2, step: 0.5 } }]
            run: traffic.rate("visits", ${load}); wait("20s")
            ```
            """
        let start: Session = try ScenarioLab.session(ScenarioLab.text(blocks: controls))
        var session: Session = start
        #expect(session.type(.runTry("load=1.50")).errors.isEmpty && session.scenarioWarning == nil)
        session = start
        let effects: [Effect] = session.type(.command(#"traffic.slow("web-1", 0.01)"#), .runTry(""))
        #expect(effects.last == session.scenarioWarning.map(Effect.scenarioChanged))
        #expect(session.scenarioWarning?.remedy == .restoreScenario(inputs: 2))
    }

    @Test func shownCommandsAreNotWorkThatATryDiscards() throws {
        let blocks = """
            ```shell
            wait("2s")
            ```

            ```controls
            start: step
            settings: [{ name: load, label: Load, slider: { min: 1, max: 2 } }]
            run: traffic.rate("visits", ${load}); wait("2s")
            ```
            """
        var session: Session = try ScenarioLab.session(ScenarioLab.text(blocks: blocks))
        let steps: [(input: Input, warns: Bool)] = [
            (.runShown(1), false), (.command(#"traffic.scale("web", 2)"#), true), (.command("wait('2s')"), true),
            (.restart, false), (.command("wait('2s')"), false), (.runTry(""), false), (.runShown(1), true),
        ]
        for (index, step) in steps.enumerated() {
            session.type(step.input)
            #expect(session.tryDiscardsWork == step.warns, "input \(index + 1)")
        }
    }

    @Test(arguments: [("queue: 9", "the option queue"), ("queue: 9, workers: 2", "what traffic.configure controls")])
    func theWarningNamesTheOnlyOptionOfAFixedMethod(options: String, words: String) throws {
        var session: Session = try ScenarioLab.session(ScenarioLab.text(keys: "fixed: [traffic.configure]"))
        session.type(.command("traffic.configure('web', { \(options) })"))
        #expect(session.scenarioWarning?.message.contains(words) == true)
    }

    @Test func theMostSpecificEntryDecides() throws {
        try expect(
            [
                #"traffic.configure("web", { workers: 4, queue: 9 })"#: [],
                #"traffic.configure("api", { workers: 4 })"#: ["traffic.configure(api).workers"],
                #"traffic.configure("web", { time: "1ms" })"#: ["traffic.configure(web).time"],
                #"traffic.configure("visits", { timeout: null })"#: ["traffic.configure(visits).timeout"],
                #"traffic.configure("visits", { retries: 1 })"#: [],
                #"traffic.scale("api", 1)"#: ["traffic.scale(api)"],
                #"traffic.scale("web", 2)"#: [],
                #"traffic.stop("visits")"#: ["traffic.stop(visits)"],
            ],
            keys: """
                allow: [traffic.configure(web).workers, traffic.scale(web), traffic.stop]
                fixed: [traffic.configure(visits).timeout, traffic.scale, traffic.stop]
                """)
    }

    @Test func tasksEarnNothingUntilTheChangeIsUndone() throws {
        var session: Session = try ScenarioLab.session()
        let effects: [Effect] = session.type(.command("let a = 1"), ScenarioLab.lowerRate)
        let message =
            "You changed the lab's scenario: the request rate of visits. Tasks earn no points until you undo that."
        #expect(effects.last == .scenarioChanged(Refusal(message, remedy: .restoreScenario(inputs: 1))))
        session.type(.command(#"traffic.rate("visits", 20)"#), ScenarioLab.solution, .command("print(a)"), .check)
        #expect(session.points == 0 && session.scenarioWarning?.remedy == .restoreScenario(inputs: 3))
        session.type(.undo(3))
        #expect(session.type(.command("print(a)")).printed.contains("1"))
        session.type(ScenarioLab.solution, .check)
        #expect(session.points == 5)
    }

    @Test func aChangeNeverReachesALaterStep() throws {
        var session: Session = try ScenarioLab.session()
        let effects: [Effect] = session.type(ScenarioLab.solution, .check, ScenarioLab.lowerRate, .next)
        #expect(effects.refusals.map(\.remedy) == [.restoreScenario(inputs: 1)] && session.points == 5)
        var givenUp: Session = session
        givenUp.type(.giveUp, .next)
        session.type(.undo(1), .next)
        for next in [session, givenUp] { #expect(next.stepNumber == 2 && next.scenarioChanges.isEmpty) }
    }

    @Test func questionsAboutTheSandboxWait() throws {
        let quiz = "```quiz points=1\nask: How many servers?\nanswer: traffic.servers(\"web\").length\n```"
        var session: Session = try ScenarioLab.session(ScenarioLab.text(blocks: quiz))
        #expect(session.type(ScenarioLab.lowerRate, .answer(1, "1")).refusals.count == 1)
        #expect(session.type(.undo(1), .answer(1, "1")) == [.answered(quiz: 1, right: true, why: [])])
    }

    @Test func anOpenScenarioOnlyLocksItsServices() throws {
        var session: Session = try ScenarioLab.session(
            ScenarioLab.text().replacing("scenario: fixed", with: "scenario: open"))
        let errors: [String] = session.type(.command(#"traffic.configure("web", { queue: 9 })"#)).errors
        #expect(errors.first?.contains("set by the lab") == true)
        session.type(ScenarioLab.lowerRate, .check)
        #expect(session.points == 5 && session.scenarioWarning == nil)
    }

    @Test(arguments: [
        ("trafic", "Did you mean `traffic`?"), ("traffic.rat", "Did you mean `rate`?"),
        ("traffic.configure(web).qeue", "Did you mean `queue`?"), ("traffic.rate(visit)", "Did you mean `visits`?"),
        ("traffic.servers", "changes nothing"), ("sh.addShard", "cannot be allowed or fixed"),
        ("traffic(web)", "Write it like"), ("faults.kill(web)", "Remove the part in parentheses"),
    ])
    func lintExplainsAnEntryThatNamesNothing(entry: String, words: String) {
        let found: [String] = ScenarioLab.lint(ScenarioLab.text(keys: "allow: [\(entry)]")).map(\.rendered)
        #expect(found.count == 1 && found.first?.contains(words) == true, "\(found)")
    }

    @Test func lintAcceptsEveryFormOfEntry() {
        let entries = "scaler, faults.restart, configureFailPoint, traffic.slow(web-4), 'traffic.slow(${culprit})'"
        #expect(ScenarioLab.lint(ScenarioLab.text(keys: "fixed: [\(entries)]")).map(\.rendered) == [])
    }

    @Test(arguments: ["```table\ntitle: Data\nseries: shard_byte\n```", "```quiz\nask: How many?\nanswer: 1,500\n```"])
    func anUnknownMetricOrAGroupedNumberIsAnError(_ block: String) {
        let text: String = ScenarioLab.text(blocks: block.replacing("```quiz", with: "```quiz points=1"))
        #expect(ScenarioLab.lint(text).map(\.severity) == [.error])
    }
}
