import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("Tests of advice")
struct AdviceTestTests {
    private func results(says: String = "", condition: String = "item.size > 9", note: String = "") throws
        -> [ProofResult]
    {
        let step = """
            ## Fill

            ```step
            minutes: 10
            ```

            ```controls
            settings:
              - { name: n, label: Size, default: 1, solution: 3, choice: [{ value: 1 }, { value: 3 }] }
            run: "db.items.insertOne({ size: ${n} })"
            ```

            ```check points=1 "Right size"
            \(note)
            const item = db.items.findOne()
            item?.size == 3
              //> if (!item) Insert an item.
              //> if (\(condition)) Far too large.
              //> if (item.size > 3) A `size` of {{= item.size}} is too large.
              //> else Too small.
            ```

            ```shell solution
            db.items.insertOne({ size: 3 })
            ```

            ```shell wrong "four" fails="Right size" \(says)
            db.items.insertOne({ size: 4, colour: null })
            ```

            """
        var options = LabTest.Options()
        options.isStrict = true
        options.listsAdvice = true
        return try LabTest(
            LabEdition(lab: SampleLab.parsed(SampleLab.headWithVariables + step), enhancements: []), options: options
        ).run()
            .results
    }

    @Test func aWrongAnswerMustGetTheAdviceThatItNames() throws {
        let met = try results(says: #"says="size of 4" says="too large""#).filter { $0.kind == .wrong }
        #expect(met.map(\.failure) == [nil])
        let missed = try results(says: #"says="size of 4" says="Too small""#).filter { $0.kind == .wrong }
        #expect(missed.map(\.failure) == [#"The advice should say "Too small", but is: A size of 4 is too large."#])
    }

    @Test(arguments: ["item.sise > 9", "item?.sise", "[item].some(one => one.sise > 9)"])
    func aMisspeltFieldIsReportedOnce(condition: String) throws {
        let warnings = try results(condition: condition).filter { $0.kind == .advice }.compactMap(\.warning)
        try #require(warnings.count == 1)
        #expect(warnings[0].contains("reads `sise`, which its object does not have. Did you mean `size`?"))
    }

    @Test(arguments: [("item.colour", ""), ("item.weight", "// advice ok: learners may add it")])
    func anOptionalFieldIsNotReported(condition: String, note: String) throws {
        let found = try results(condition: condition, note: note).filter { $0.kind == .advice }
        #expect(found.compactMap(\.warning) == [])
    }

    @Test func theListHasEachSituationAndTheBranchesThatNoneReaches() throws {
        let listed = try results().flatMap { result in (result.advice ?? []).map { "\(result.subject) > \($0)" } }
        let expected = [
            "untouched > Right size: Insert an item.", "four > Right size: A size of 4 is too large.",
            ":try n=1 > Right size: Too small.", "not reached > Right size: Far too large.",
        ]
        #expect(listed == expected)
    }
}
