import LabFormat
import Signatures
import TestSupport
import Testing

@testable import LabEngine

@Suite("Constraints")
struct ConstraintTests {
    private static let addShard = Input.command(#"sh.addShard("shard-03")"#)

    private static func budget(_ flags: String, wrong: Bool = true) -> String {
        """
        ```check \(flags) "At most two shards"
        sh.listShards().filter(shard => !shard.draining).length <= 2   // Remove the new shard.
        ```

        ```goal points=2 "Few indexes"
        value: db.orders.getIndexes().length
        better: lower
        ```

        """
            + (wrong
                ? "```shell wrong \"grown\" fails=\"At most two shards\"\n\(ConstraintLab.solution.line())\n\(addShard.line())\n```"
                : "")
    }

    @Test(arguments: [("constraint", true), ("keep constraint", false), ("constraint keep", false)])
    func costsChecksAndGoalsButNotQuestions(_ flags: String, _ canBeRepaired: Bool) throws {
        var session = try ConstraintLab(blocks: Self.budget(flags)).session()
        #expect(session.step.points == 7)
        session.type(ConstraintLab.solution, .answer(1, "total"), Self.addShard)
        #expect(
            session.checked() == [
                "Indexed: 0", "At most two shards: - 0", "The lab's documents are kept: 0",
                "The cluster is not harmed: 0", "Which field?: 1",
                "Few indexes: - 0",
            ])
        #expect(session.points == 1)
        #expect(session.damage == ["Remove the new shard."])
        var repaired = session
        repaired.type(.command(#"db.adminCommand({ removeShard: "shard-03" })"#), .check)
        #expect(repaired.hasPassed(step: 1) == canBeRepaired)
        #expect(repaired.inputsToUndo(for: "check-2") == (canBeRepaired ? nil : 2))
        session.type(.undo(1), .check)
        #expect(session.points == 7)
    }

    @Test func anEarlierCheckKeepsItsPoints() throws {
        var session = try ConstraintLab(blocks: Self.budget("constraint")).session()
        session.type(ConstraintLab.solution, .check, Self.addShard, .check)
        #expect(session.points == 4)
    }

    @Test("A rejected risk can be repaired, and a replay without explanations gives the same verdicts")
    func rejectedRisk() throws {
        let lab = ConstraintLab(keys: "rejects: [weak-write-concern]")
        var session = try lab.session()
        session.type(ConstraintLab.solution, .answer(1, "total"), .command(SampleLab.weakDefault), .check)
        #expect(session.points == 1)
        #expect(session.currentVerdicts.brokenConstraints.map(\.id) == ["weak-write-concern"])
        #expect(session.damage.first?.hasSuffix(RiskKind.weakWriteConcern.definition.advice) == true)
        session.type(
            .command(#"db.adminCommand({ setDefaultRWConcern: 1, defaultWriteConcern: { w: "majority" } })"#), .check)
        #expect(session.points == 5)
        let replayed = try Replay.session(
            Sample.lab(lab.text), header: session.journal.header, lines: Array(session.journal.lines), explains: false)
        #expect(replayed.points == 5)
    }

    @Test(arguments: ["shell setup", "shell"])
    func aRiskOfTheLabsOwnIsNotRejected(_ block: String) throws {
        let lab = ConstraintLab(
            keys: "rejects: [weak-write-concern]", blocks: "```\(block)\n\(SampleLab.weakDefault)\n```")
        var session = try lab.session()
        session.fillsExplanations = false
        session.type(.command(SampleLab.weakDefault), ConstraintLab.solution, .check)
        #expect(session.points == 4)
    }

    @Test func aRiskShowsNoFiguresWhereCasesAreHidden() throws {
        let cases = "cases: [{ id: a, title: A, observe: 'true' }, { id: b, title: B, observe: 'false' }]"
        let lab = try #require(
            parseLab(text: ConstraintLab(head: cases, keys: "rejects: [weak-write-concern]").text, path: "labs/a/b.md")
                .lab)
        var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        session.type(.command(SampleLab.weakDefault))
        #expect(session.damage == [RiskKind.weakWriteConcern.definition.advice])
    }

    @Test func eachKeyIsPartOfTheEdition() throws {
        let labs = [
            ConstraintLab(head: "documents: open"), ConstraintLab(), ConstraintLab(keys: "rejects: [no-headroom]"),
            ConstraintLab(blocks: Self.budget("constraint")), ConstraintLab(blocks: Self.budget("points=0")),
            ConstraintLab(blocks: Self.budget("keep constraint")), ConstraintLab(blocks: Self.budget("keep points=0")),
        ]
        #expect(Set(try labs.map { LabDigest.logic(try Sample.lab($0.text)) }).count == labs.count)
    }

    @Test(arguments: [
        (ConstraintLab(keys: "rejects: [no-failovr]"), "Unknown risk `no-failovr`. Did you mean `no-failover`?"),
        (ConstraintLab(keys: "rejects: [locked-out]\naccepts: { locked-out: Fine. }"), "both accepts and rejects"),
        (ConstraintLab(blocks: budget("constraint points=2")), "A constraint has no points. Remove `points=`"),
        (ConstraintLab(blocks: budget("each constraint")), "Use only one of each, keep, constraint or keep constraint"),
        (ConstraintLab(blocks: budget("constraint", wrong: false)), "No wrong answer breaks this constraint"),
        (ConstraintLab(keys: "allow: [documents(shop.ordres)]"), "never mentions `ordres`. Did you mean `orders`?"),
        (ConstraintLab(keys: "allow: [documents(orders)]"), "Write `shop.orders`"),
        (ConstraintLab(keys: "allow: [documents.updat(shop.orders)]"), "Did you mean `update`?"),
        (ConstraintLab(keys: "allow: [document(shop.orders)]"), "Write it like `documents`"),
        (ConstraintLab(head: "documents: open", keys: "allow: [documents]"), "Remove `documents: open`"),
        (
            ConstraintLab(blocks: "```shell wrong \"a\" fails=document\ndb.orders.drop()\n```"),
            "Did you mean `documents`?"
        ),
    ])
    func lintNamesTheMistake(_ lab: ConstraintLab, _ words: String) {
        let errors = ScenarioLab.lint(lab.text).filter { $0.severity == .error }.map(\.rendered)
        #expect(errors.count == 1)
        #expect(errors.first?.contains(words) == true, "\(errors)")
    }

    @Test func wrongAnswersNameWhatIsFalse() throws {
        let wrongs = """
            ```shell wrong "emptied" fails=documents says="40 documents"
            db.orders.deleteMany({})
            db.orders.createIndex({ total: 1 })
            ```

            ```shell wrong "weak" fails=weak-write-concern fails="Indexed"
            \(SampleLab.weakDefault)
            ```

            ```shell wrong "only the task is named" fails=Indexed
            db.orders.drop()
            ```

            ```shell wrong "nothing is named"
            db.orders.drop()
            ```
            """
        let lab = ConstraintLab(
            keys: "rejects: [weak-write-concern]", blocks: Self.budget("constraint") + "\n\n" + wrongs)
        #expect(
            try lab.findings() == [
                #"wrong answer (only the task is named): It should fail "Indexed", but fails "Indexed", "documents"."#
            ])
    }

    @Test(arguments: [
        (
            ConstraintLab(blocks: "```shell solution \"tidy\"\ndb.orders.deleteOne({ _id: 1 })\n```"),
            "solution (tidy): It loses or changes the lab's documents. If that is intended, add `allow: [documents.delete(shop.orders)]`"
        ),
        (
            ConstraintLab(blocks: "```shell\ndb.orders.updateOne({ _id: 1 }, { $set: { total: 0 } })\n```"),
            "documents (the shown commands): It loses or changes the lab's documents. If that is intended, add `allow: [documents.update(shop.orders)]`"
        ),
        (
            ConstraintLab(blocks: budget("constraint").replacing("<= 2", with: "<= 1")),
            "untouched (At most two shards): The constraint is broken before the learner has done anything."
        ),
        (
            ConstraintLab(head: "documents: open"),
            "damage (dropping shop.orders first): The solution still earns full points. Remove `documents: open`"
        ),
        (
            ConstraintLab(
                head: "documents: open",
                blocks:
                    "```check constraint \"Counted\"\ndb.orders.countDocuments() == 40\n```\n\n```shell wrong \"a\" fails=Counted fails=Indexed\ndb.orders.deleteMany({})\n```"
            ),
            "damage (overwriting the field to in a document of shop.orders)"
        ),
    ])
    func theTestsReport(_ lab: ConstraintLab, _ finding: String) throws {
        let findings = try lab.findings(isStrict: true)
        #expect(findings.contains { $0.hasPrefix(finding) }, "\(findings)")
    }

    @Test func aProtectedLabLacksOnlyAWrongAnswer() throws {
        let findings = try ConstraintLab().findings(isStrict: true)
        #expect(findings.map { $0.prefix { $0 != "." } } == ["wrong answer (none): This step has no wrong answer"])
    }
}
