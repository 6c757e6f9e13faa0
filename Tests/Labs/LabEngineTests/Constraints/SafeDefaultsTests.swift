import LabFormat
import SimKernel
import Testing

@testable import LabEngine

@Suite("The constraints that every lab has")
struct SafeDefaultsTests {
    private static let removal = #"db = connect("shard-01-a/shop"); rs.remove(rs.conf().members[2].host)"#
    private static let weakWrite = "db.notes.insertOne({}, { writeConcern: { w: 1 } })"

    private func broken(in lab: ConstraintLab, after commands: String...) throws -> [String] {
        var session = try lab.session()
        for command in commands { #expect(session.errors(of: command) == []) }
        return session.currentVerdicts.brokenConstraints.map(\.id)
    }

    @Test(arguments: [
        (#"faults.kill("shard-01-c")"#, "member-down"), (removal, "no-failover"), ("sh.stopBalancer()", "balancer-off"),
        (#"connect("shard-01-a/shop").setProfilingLevel(2)"#, "diagnostics-on"),
    ])
    func harmCostsThePointsUnlessTheStepAcceptsIt(_ command: String, _ id: String) throws {
        var session = try ConstraintLab().session()
        session.type(ConstraintLab.solution, .command(command), .check)
        #expect(session.currentVerdicts.brokenConstraints.map(\.id) == [id])
        #expect(session.points == 0)
        #expect(try broken(in: ConstraintLab(keys: "accepts: { \(id): Fine. }"), after: command) == [])
        #expect(try broken(in: ConstraintLab(origin: .before14), after: command) == [])
        #expect(try broken(in: ConstraintLab(head: "rejects: [harm]", origin: .before14), after: command) == [id])
    }

    @Test func theHarmsShareOneVerdictWhileTheyHold() throws {
        let session = try ConstraintLab(keys: "rejects: [no-headroom]").session()
        #expect(session.currentVerdicts.constraints.map(\.id) == ["documents", "no-headroom", "harm"])
    }

    @Test func acceptingOneRiskHidesNoOther() throws {
        let lab = ConstraintLab(keys: "accepts: { no-failover: One host. }")
        #expect(try broken(in: lab, after: #"faults.kill("shard-01-c")"#) == ["member-down"])
    }

    @Test func theScenarioAndTheDocumentsCanBeOpened() throws {
        #expect(try broken(in: ConstraintLab(), after: "db.orders.drop()") == ["documents"])
        let open = ConstraintLab(head: "documents: open\nscenario: open")
        #expect(try broken(in: open, after: "db.orders.drop()") == [])
        #expect(try ConstraintLab().session().plan.lab.fixesScenario && !open.session().plan.lab.fixesScenario)
    }

    @Test func theEditionHasTheEffectiveSettings() throws {
        let edition = { (lab: ConstraintLab) in LabDigest.logic(try Sample.lab(lab.text)) }
        let spelledOut = ConstraintLab(head: "documents: fixed\nsandbox: { realisticOplog: true, oplogDiffs: false }")
        #expect(try edition(spelledOut) == edition(ConstraintLab()))
        let reasons = ["One", "Another"].map { ConstraintLab(keys: "accepts: { outage: \($0) }") }
        #expect(try edition(reasons[0]) == edition(reasons[1]))
    }

    @Test(arguments: [(LabOrigin.current, ["weak-write-concern"]), (LabOrigin.before14, [])])
    func twoOfFiveIsNoMajority(origin: LabOrigin, _ expected: [String]) throws {
        let lab = ConstraintLab(
            head: "sandbox: { replicas: 5 }", origin: origin, keys: "rejects: [weak-write-concern]")
        #expect(try broken(in: lab, after: Self.weakWrite.replacing("w: 1", with: "w: 2")) == expected)
        #expect(try broken(in: lab, after: Self.weakWrite.replacing("w: 1", with: "w: 3")) == [])
    }

    @Test(arguments: ["shell setup", "shell"])
    func aRepeatedWeakWriteIsTheLearners(_ block: String) throws {
        let lab = ConstraintLab(keys: "rejects: [weak-write-concern]", blocks: "```\(block)\n\(Self.weakWrite)\n```")
        let own = Self.weakWrite.replacing("notes", with: "drafts")
        if block == "shell" { #expect(try broken(in: lab, after: Self.weakWrite) == []) }
        #expect(try broken(in: lab, after: own, Self.weakWrite) == ["weak-write-concern"])
    }

    @Test(arguments: [#"{ $out: "copy" }"#, #"{ $merge: { into: { db: "shop", coll: "copy" } } }"#])
    func aPipelineThatWritesIsAWrite(_ stage: String) throws {
        var session = try ConstraintLab(keys: "rejects: [weak-write-concern]").session()
        #expect(session.errors(of: "db.orders.aggregate([\(stage)], { writeConcern: { w: 1 } }).toArray()") == [])
        #expect(session.type(.command("cluster.writes().map(write => write.namespace).join()")).printed == "shop.copy")
        #expect(session.currentVerdicts.brokenConstraints.map(\.id) == ["weak-write-concern"])
    }

    @Test func anOutageIsNotReportedAsTheLearnersDamage() throws {
        // On a dropped collection, getIndexes fails with an error of the server.
        let assertion = "db.orders.getIndexes().length >= 1   // You deleted an order."
        let keep = "```check keep constraint \"Kept\"\n\(assertion)\n```"
        let wrong = "```shell wrong \"emptied\" fails=Kept fails=Indexed\ndb.orders.drop()\n```"
        let lab = ConstraintLab(head: "sandbox: { shards: 1 }\ndocuments: open", blocks: keep + "\n\n" + wrong)
        var session = try lab.session()
        var emptied = session
        emptied.type(.command("db.orders.drop()"))
        #expect(emptied.damage == ["You deleted an order."])
        session.type(.command(#"faults.kill("shard-01-a", "50s"); faults.kill("shard-01-b", "50s"); wait("1m")"#))
        #expect(session.damage.first?.hasPrefix("The database did not answer this check. Mongo") == true)
    }

    @Test func nextDoesNotLeadToADeadEnd() throws {
        let constraint =
            "```check constraint \"No drafts\"\ndb.drafts.countDocuments() == 0\n```\n\n```check points=1 \"Noted\""
        let text =
            ConstraintLab().text.replacing("```check points=1 \"Noted\"", with: constraint)
            + "\n```shell wrong \"a draft\" fails=\"No drafts\" fails=Noted\ndb.drafts.insertOne({})\n```\n"
        var session = try Session(Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
        session.type(ConstraintLab.solution, .answer(1, "total"), .check, .command("db.drafts.insertOne({})"))
        session.type(.command("db.other.insertOne({})"))
        #expect(session.type(.next).refusals.map(\.remedy) == [.restoreConstraint(inputs: 2)])
        session.type(.undo(2), .next)
        #expect(session.stepNumber == 2)
    }

    @Test(arguments: [
        (
            "```shell solution \"quiet\"\nsh.stopBalancer()\n\(ConstraintLab.solution.line())\n```",
            "add `accepts: { balancer-off: REASON }`"
        ),
        (
            "```shell\ndb.notes.insertOne({})   // fails: DuplicateKey\n```",
            "should fail with DuplicateKey, but succeeds"
        ),
        ("```shell\ndb.orders.insertOne({ _id: 1 })   // fails: \"not found\"\n```", "It fails: MongoServerError"),
        (
            "```shell\ndb.orders.findOne()   // mutant ok: it only reads\n```",
            "comment (mutant ok): This comment silences"
        ),
    ])
    func theTestsReport(_ blocks: String, _ words: String) throws {
        let findings = try ConstraintLab(blocks: blocks).findings(isStrict: true)
        #expect(findings.contains { $0.contains(words) }, "\(findings)")
    }

    @Test func aRunThatFailsCallsNoCommentNeedless() throws {
        let blocks = "```shell wrong \"right after all\" fails=Indexed\n\(ConstraintLab.solution.line())\n```"
        let lab = ConstraintLab(blocks: blocks, comment: "// shortcut ok: nothing is drawn")
        let findings = try lab.findings(isStrict: true)
        #expect(!findings.isEmpty)
        #expect(!findings.contains { $0.contains("silences") }, "\(findings)")
    }

    @Test func commentsThatHoldAreNoFindings() throws {
        let blocks = """
            ```shell
            db.orders.insertOne({ _id: 1 })   // fails: E11000
            ```

            ```shell solution "with a note"
            db.drafts.insertOne({})   // mutant ok: nothing needs it
            \(ConstraintLab.solution.line())
            ```

            ```shell wrong "another field" fails=Indexed
            db.orders.createIndex({ to: 1 })
            ```
            """
        var lab = ConstraintLab(blocks: blocks)
        #expect(try lab.findings(isStrict: true) == [])
        lab.comment = "// shortcut ok:"
        #expect(try lab.findings(isStrict: true) == ["comment (Indexed): This comment gives no reason. Add one."])
    }

    @Test func foldedCodeHasTheVariablesValue() throws {
        let runbook = "<details>\n<summary>Runbook</summary>\n\n```javascript\nconnect(\"${home}\")\n```\n\n</details>"
        let lab = ConstraintLab(head: "variables: { home: { pick: [north] } }", blocks: runbook)
        #expect(ScenarioLab.lint(lab.text).allSatisfy { $0.rule != "variable-in-code" })
        let texts = try lab.session().step.nodes.compactMap {
            if case .prose(let prose) = $0 { prose.markdown } else { nil }
        }
        #expect(texts.joined().contains("connect(\"north\")"))
    }

    @Test func aSetThatWasReplacedHasNoMembersDown() throws {
        func start(in directory: String) -> [String] {
            let options = "--bind_ip_all --replSet rs0 --dbpath \(directory) --fork --logpath log"
            let members = #"["a", "b", "c"].map((name, _id) => ({ _id, host: name + ":27017" }))"#
            return ["a", "b", "c"].flatMap { ["ssh \($0) mkdir -p \(directory)", "ssh \($0) mongod \(options)"] }
                + [#"connect("a:27017/admin").runCommand({ replSetInitiate: { _id: "rs0", members: \#(members) } })"#]
                + ["sleep 20"]
        }
        let setup = start(in: "/data/old") + [#"db = connect("mongodb://a,b,c/shop?replicaSet=rs0")"#]
        let lab = ConstraintLab(
            head: "sandbox: { hosts: [a, b, c] }", setup: setup.joined(separator: "\n"))
        var session = try lab.session()
        let stops = ["a", "b", "c"].map { "ssh \($0) pkill -9 mongod" }
        for command in ["mongodump --host rs0/a,b,c"] + stops + start(in: "/data/new") + [
            "mongorestore --host rs0/a,b,c"
        ] {
            #expect(session.errors(of: command) == [], "\(command)")
        }
        #expect(session.damage == [])
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func randomHarmlessChangesToAStandaloneBreakNothing(seed: UInt64) throws {
        let setup = #"servers.start("a", "mongod --bind_ip_all"); db = connect("a:27017/shop")"#
        var session = try ConstraintLab(head: "sandbox: { hosts: [a] }", setup: setup).session()
        var generator = Generator(seed: seed)
        var directory = "/data/db"
        var set = ""
        func run(_ commands: [String]) {
            for command in commands { #expect(session.errors(of: command) == [], "\(command)") }
        }
        for round in 1...4 {
            run(["mongodump --host a --out dump\(round)", "ssh a mongod --dbpath \(directory) --shutdown"])
            let keepsData = generator.next() % 3 == 0
            let wasSet = !set.isEmpty
            if generator.next() % 2 == 0, !(keepsData && wasSet) { set = "--replSet set\(round)" }
            if !keepsData, generator.next() % 2 == 0 {
                run(["ssh a 'rm -rf \(directory)/*'"])
            } else if !keepsData {
                directory = "/data/new\(round)"
                run(["ssh a mkdir -p \(directory)"])
            }
            run(["ssh a mongod --bind_ip_all --dbpath \(directory) \(set) --fork --logpath log"])
            if !set.isEmpty, !(keepsData && wasSet) {
                run([#"connect("a:27017/admin").runCommand({ replSetInitiate: {} })"#])
            }
            run(["sleep 20"])
            if !keepsData {
                #expect(session.currentVerdicts.brokenConstraints.map(\.id) == ["documents"], "round \(round)")
                run(["mongorestore --host a dump\(round)"])
            }
            #expect(session.damage == [], "round \(round)")
        }
    }
}
