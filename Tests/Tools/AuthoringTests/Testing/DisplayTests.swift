import BSON
import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Pictures and values in texts")
struct DisplayTests {
    private func lab(_ blocks: String, keys: String = "description: A shop.") throws -> Lab {
        try SampleLab.parsed(
            """
            ---
            title: Shop
            difficulty: beginner
            minutes: 5
            modes: [lab]
            sandbox: { shards: 2 }
            \(keys)
            ---

            ## Fill it

            ```step
            minutes: 5
            points: 4
            ```

            ```shell
            db.items.insertMany([{ _id: 1, size: { cm: 3 } }, { _id: 2, name: "[a](http://b)" }])
            wait("30s")
            ```

            ```check "Two items"
            const count = db.items.countDocuments()
            count == 2   // There are {{= count}} of {{= 1 + 1}}.
            ```

            \(blocks)
            """)
    }

    private func findings(_ lab: Lab) -> [ProofResult] {
        LabTest(LabEdition(lab: lab, enhancements: [])).run().results.filter { $0.failure != nil || $0.warning != nil }
    }

    private func session(_ lab: Lab) throws -> Session {
        try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
    }

    private func solved(_ lab: Lab) throws -> Session {
        let proof = StepProof(entry: try session(lab))
        return proof.solution(proof.routes[0]).end
    }

    @Test(
        "A picture or value that shows nothing fails at its line",
        arguments: [
            ("```table\ntitle: T\nrows: db.items.find().toArray()[5].name\n```", 27, "Cannot evaluate `rows`"),
            ("```table\ntitle: T\nrows: db.items.find()\ncolumns: [_id, colour]\n```", 27, "the field `colour`"),
            ("```chart\ntitle: T\nseries: chunk_count\n```", 27, "Did you mean chunk_counts?"),
            ("```chart\ntitle: T\nseries: batch_execution_times\n```", 27, "no data after the solution"),
            ("```timeline\nlast: soon\n```", 27, "last"),
            ("```passed\nFine.\nIt is {{= 0 / 0}}.\n```", 29, "not a finite number"),
            ("```passed\nIt is {{= (1 / 0).toFixed(1)}}.\n```", 28, "not a finite number"),
            ("```passed\n{{= 1}}\n\n{{= db.items.findOne({ _id: 9 }).name}}\n```", 30, "null"),
        ])
    func failures(blocks: String, line: Int, message: String) throws {
        let found = findings(try lab(blocks))
        #expect(found.map(\.line) == [line])
        #expect(found.first?.failure?.contains(message) == true, "\(found)")
    }

    @Test("A table has the fields of its documents, or the chosen ones")
    func rows() throws {
        let lab = try lab(
            "```table\ntitle: All\nrows: db.items.find()\n```\n\n"
                + "```table\ntitle: Some\nrows: db.items.find()\ncolumns: [size.cm]\n```\n\n"
                + "```table\ntitle: Many\nrows: Array.from({ length: 80 }, (_, i) => i)\n```")
        #expect(findings(lab).isEmpty)
        let end = try solved(lab)
        let tables = try end.pictures.map { try #require(end.rows(of: $0)).get() }
        #expect(tables.map(\.columns) == [["_id", "size", "name"], ["size.cm"], ["value"]])
        #expect(tables[1].cells.map { $0[0]?.double } == [3, nil])
        #expect([tables[2].cells.count, tables[2].count] == [50, 80])
    }

    @Test("Values are rounded, and names from the sandbox stay text")
    func closingText() throws {
        let name = "{{= db.items.findOne({ _id: 2 }).name}}"
        let lab = try lab("```passed\n{{= 1 / 3}} {{= 0.999}} {{= 1 / 3000}} {{= 12345.678901}} \(name) `\(name)`\n```")
        let text = try #require(solved(lab).closingText)
        let shown: [ProseText] = [.text("0.33 0.999 0.00033 12345.68 [a](http://b) "), .code("[a](http://b)")]
        #expect(Substitution.empty.blocks(of: text) == [.paragraph(shown)])
    }

    @Test("Backticks in a value mark code only if the author has written them")
    func codeInValues() throws {
        let lab = try lab(#"```passed\#n{{= true ? "Set `for` *now*." : ""}} {{= "\x60b\x60"}}\#n```"#)
        let text = try #require(solved(lab).closingText)
        let shown: [ProseText] = [.text("Set "), .code("for"), .text(" *now*. `b`")]
        #expect(Substitution.empty.blocks(of: text) == [.paragraph(shown)])
    }

    @Test("Advice can use the constants of its check")
    func advice() throws {
        var session = try session(lab(""))
        #expect(session.verdictsOfCheck().flatMap(\.reasons).map(\.message) == ["There are 0 of 2."])
    }

    @Test("Commands do not pass a step that has a question")
    func questions() throws {
        let quiz = "```quiz\nask: Why?\noptions: [{ text: So, right: true }, { text: Not so, why: No. }]\n```"
        #expect(!StepProof(entry: try session(lab(""))).shownCommandsOnly().passed)
        #expect(StepProof(entry: try session(lab(quiz))).shownCommandsOnly().passed)
        let only =
            SampleLab.headWithVariables + "## ${size} and ${other}\n\n```step\nminutes: 10\npoints: 2\n```\n\n\(quiz)\n"
        #expect(StepProof(entry: try session(SampleLab.parsed(only))).shownCommandsOnly().passed)
    }

    @Test(
        "A number answer may use the decimal separator of the lab's language",
        arguments: [
            ("de", "1234,5", true), ("de", "1.234,5", true), ("de", "1234.5", true), ("fr-CA", "1\u{202F}234,5", true),
            ("de", "1,234.5", true), ("de", "12,345", false), ("de", "12.34,5", nil), ("de-CH", "1234,5", nil),
            ("en", "1234,5", nil), ("fa", "\u{6F1}\u{6F2}\u{6F3}\u{6F4}\u{66B}\u{6F5}", true),
        ] as [(String, String, Bool?)])
    func decimalSeparator(language: String, answer: String, isRight: Bool?) throws {
        var session = try session(lab("```quiz\nask: How much?\nanswer: 1234.5\n```", keys: "language: \(language)"))
        let verdict = session.handle(.answer(1, answer)).compactMap { effect -> Bool? in
            if case .answered(_, let right, _) = effect { right } else { nil }
        }
        #expect(verdict.first == isRight)
    }

    @Test("Only a language that changes how answers are read changes the edition")
    func edition() throws {
        let hashes = try ["", "language: en-GB", "language: de"].map { LabDigest.logic(try lab("", keys: $0)) }
        #expect(hashes[0] == hashes[1] && hashes[1] != hashes[2])
    }
}
