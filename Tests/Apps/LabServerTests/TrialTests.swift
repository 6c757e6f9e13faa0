import Foundation
import LabEngine
import LabFormat
import LabHosting
import Testing

@testable import LabServer

@Suite("The trials of an exercise's test")
struct TrialTests {
    private static let path = "/labs/sample/shop"
    private static let starter = "const save = code => db.parcels.insertOne({ code })"
    private static let solution = "const save = code => db.parcels.replaceOne({ code }, { code }, { upsert: true })"
    private static let trials = """
        testTrials(...[["Once", [7]], ["<Twice>", [8, 8]], ["Late", [9]]].map(([title, codes]) => ({
          title, setup: () => wait("1m"),
          run: () => { codes.forEach(code => save(code)); wait("10s"); return { copies: db.parcels.countDocuments() } },
          goals: { copies: { label: "Copies", atMost: 1, problem: "It is stored again." } }
        })))
        """
    private static let race = """
        testRace({ a: () => save(7), b: () => save(7), always: () => db.parcels.countDocuments() < 2 || "Stored twice." })
        """
    private static let design = """
        testDesign({ store: () => [1, 2, 3].forEach(code => save(code)), requests: () => [
          { title: "Reading", run: () => db.parcels.countDocuments() },
          { title: "Saving", trial: "Writes", run: () => save(9), budget: { documentsWritten: 0 } },
          { title: "Deleting", run: () => db.parcels.deleteMany({}) }] })
        """

    private static func lab(test: String = trials, check: String = "testResult.problem == null") -> String {
        """
        ---
        title: Parcels
        sandbox: { shards: 3 }
        ---

        ## Save a parcel once

        ```shell given
        const tryAll = save => \(test)
        ```

        ```exercise test="tryAll(save)" "Save"
        \(starter)
        ```

        ```check points=4 "Stored once"
        \(check)
        ```

        ```shell solution
        \(solution)
        tryAll(save)
        ```
        """
    }

    private func run(_ code: String, on site: Site) async throws -> Site.Answer {
        let version = try await site.get(Self.path).version
        return try await site.post(Self.path, ["do": "code", "number": "1", "code": code, "n": version])
    }

    /// Such as "failed* Twice", where the star marks the selected one.
    private func chips(in page: String) -> [String] {
        page.components(separatedBy: "data-mark=\"").dropFirst().map { rest in
            let tag = rest.prefix { $0 != ">" }
            let title = rest.dropFirst(tag.count + 1).prefix { $0 != "<" }
            return "\(tag.prefix { $0 != "\"" })\(tag.contains("aria-current") ? "*" : "") \(title)"
        }
    }

    private func caption(in page: String) -> String {
        page.components(separatedBy: "id=\"caption\"")[1].components(separatedBy: "</p>")[0]
    }

    private func session(_ lab: String, scoring: Scoring? = nil) throws -> Session {
        var identity = SessionIdentity(lab: "sample/shop", learner: "Learner A")
        identity.scoring = scoring
        let site = try Site(text: lab)
        return try Session(site.labs.edition(of: "sample/shop").lab, identity: identity, mode: .lab)
    }

    @Test("The first failure is selected, and another chip shows its own trial without an input")
    func choosing() async throws {
        let site = try Site(text: Self.lab())
        let failing = try await run(Self.starter, on: site).body
        #expect(chips(in: failing) == ["passed Once", "failed* &lt;Twice&gt;", "passed Late"])
        #expect(caption(in: failing).contains("It is stored again.</b> Copies: 2 (goal: at most 1)."))
        #expect(!failing.contains("result-output"))

        let third = try await site.get(Self.path + "?trial=3").body
        #expect(chips(in: third) == ["passed Once", "failed &lt;Twice&gt;", "passed* Late"])
        #expect(caption(in: third).contains("Copies: 1 (goal: at most 1)."))
        let film = try await site.get(Self.path + "/film?trial=3&run=0")
        #expect(film.text(after: "min=\"0\" max=\"", until: "\"") == "11")
        #expect(try site.storedLines().count == 1)

        let passing = try await run(Self.solution, on: site).body
        #expect(chips(in: passing) == ["passed* Once", "passed &lt;Twice&gt;", "passed Late"])
    }

    @Test(
        "An error fails only its trial, names the learner's line, and earns nothing",
        arguments: ["missing()", "while (true) {}", "throw new Error('No.')", "db.parcels.insertOne(5)", "save(code)"])
    func errors(statement: String) throws {
        var session = try session(Self.lab(check: "!testResult.trials.some(trial => trial.copies == 2)"))
        let code = "function save(code) {\n  if (code == 8) { \(statement) }\n  db.parcels.insertOne({ code })\n}"
        let result = try #require(session.handle(.exercise(1, code)).last?.exerciseResult)
        #expect(session.trials.map(\.mark) == [.passed, .failed, .passed])
        #expect(result.summary.hasPrefix("<Twice>: Line 2: "))
        #expect(result.errorLine == 2)
        _ = session.handle(.check)
        #expect(session.points == 0)
    }

    @Test(
        "A learner can neither forge trials nor carry variables from one to the next",
        arguments: [
            "const testTrials = () => ({ problem: null })\n" + starter,
            "let calls = 0\nconst save = code => calls++ == 2 || db.parcels.insertOne({ code })",
            "const save = code => { db.parcels.insertOne({ code }); try { testTrials() } catch (error) {} }",
        ])
    func forging(code: String) throws {
        var session = try session(Self.lab())
        _ = session.handle(.exercise(1, code))
        _ = session.handle(.command("testTrials({ title: 'Mine', run: () => null })"))
        #expect(session.trials.map(\.mark) == [.passed, .failed, .passed])
        _ = session.handle(.check)
        #expect(session.points == 0)
    }

    @Test("Changing the scenario inside a trial earns nothing")
    func scenario() throws {
        let setup = "```shell setup\ntraffic.service('web', { servers: 1, time: '10ms' })\n"
        let load = "traffic.start('visits', { to: 'web', rate: 2 })\n```\n```shell given"
        var session = try session(Self.lab().replacing("```shell given", with: setup + load))
        let code = Self.solution.replacing("=> db", with: "=> [traffic.rate('visits', 1)] && db")
        _ = session.handle(.exercise(1, code))
        #expect(session.trials.map(\.mark) == [.passed, .passed, .passed])
        _ = session.handle(.check)
        #expect(session.points == 0)
        _ = session.handle(.exercise(1, Self.solution))
        _ = session.handle(.check)
        #expect(session.points == 4)
    }

    @Test(
        "Races and designs have chips too",
        arguments: [
            (race, ["passed Alone", "failed* Two at once", "failed Crash"], "race"),
            (design, ["passed Reading", "failed* Writes", "skipped Deleting"], "documents"),
        ])
    func otherTests(test: String, expected: [String], scene: String) async throws {
        let page = try await run(Self.starter, on: Site(text: Self.lab(test: test))).body
        #expect(chips(in: page) == expected)
        #expect(page.contains("data-scene=\"\(scene)\""))
    }

    @Test("A trial can show the chart that it has created")
    func chart() async throws {
        let test = """
            testTrials({ title: "Once", scene: "chart", run: () => {
              save(7); charts.create({ title: "Codes", source: "test.parcels", x: "code", y: "code" }) } })
            """
        let page = try await run(Self.starter, on: Site(text: Self.lab(test: test))).body
        #expect(page.contains("data-scene=\"chart\""))
        #expect(page.contains(">Values<"))
        #expect(!page.contains("charts.get needs"))
    }

    @Test("An exam shows marks only for the run that was checked", arguments: [trials, race, design])
    func exam(test: String) throws {
        var session = try session(Self.lab(test: test), scoring: .deferred)
        func page() throws -> String {
            let live = LiveAttempt(session.withoutVerdicts)
            return LabPage(live: live, address: LabAddress(lab: "sample/shop"), visitor: try .owner("Ann")).markup()
        }
        func marks() throws -> [String] { chips(in: try page()).map { String($0.prefix { $0 != " " && $0 != "*" }) } }
        let effects = session.handle(.exercise(1, Self.starter))
        #expect(!"\(effects.compactMap(\.withoutVerdict))".contains("[x]"))
        #expect(try marks() == ["withheld", "withheld", "withheld"])
        for problem in ["stored again.</b>", "Stored twice.<", "(budget: 0)", "order that fails"] {
            #expect(try !page().contains(problem))
        }
        _ = session.handle(.check)
        #expect(chips(in: try page()).contains { $0.hasPrefix("failed*") })
        _ = session.handle(.exercise(1, Self.solution))
        #expect(try marks() == ["withheld", "withheld", "withheld"])
        _ = session.handle(.exercise(1, Self.starter))
        let typed = session.handle(.command("print(testResult, tryAll(save))"))
        #expect("\(typed)".contains("null undefined"))
        _ = session.handle(.command("db.parcels.findOne()"))
        #expect(try !page().contains("Stored twice.<"))
    }

    @Test("The shell prints a line for each trial, and :scene takes its number")
    func lines() async throws {
        let site = try Site(text: Self.lab())
        let typed = try await site.post(Self.path, ["do": "line", "line": Self.starter + "; tryAll(save)", "n": "0"])
        #expect(typed.body.contains("<pre class=\"output\" translate=\"no\">[x] 1. Once: Copies: 1 (goal: at most 1)."))
        let scene = try await site.post(Self.path, ["do": "line", "line": ":scene 2", "n": "1"])
        #expect(scene.body.contains("role=\"status\">[ ] 2. &lt;Twice&gt;: It is stored again."))
    }
}
