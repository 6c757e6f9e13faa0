import LabEngine
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Practice gives away nothing of graded work")
    struct PracticeTests {
        @Test("A demonstration, --step and --seed with a graded seed all play other values")
        func otherValues() throws {
            let shardlab = try Shardlab()
            let lab = Shardlab.lab
                .replacing("database: shop\n", with: "database: shop\nvariables:\n  code: { int: [100000, 999999] }\n")
                .replacing("Insert one item.", with: "Insert item ${code}.")
            try shardlab.write(lab, to: "labs/sample/shop.md")
            func code(_ learner: String, _ options: String...) throws -> Substring {
                let result = try shardlab(["run", "sample/shop", "--learner", learner] + options)
                return try #require(result.output.firstMatch(of: /Insert item (\d+)/), "\(result.error)").1
            }
            let seed = "\(SessionIdentity(lab: "sample/shop", learner: "Ada").seed)"
            // An author reproduces a failed test with the values of a learner who has no work here.
            let reproduced = try code("Ada", "--step", "1")
            let beforeStarting = try code("Ada", "--seed", seed)
            let graded = try code("Ada")
            #expect(reproduced == graded)
            #expect(beforeStarting != graded)
            #expect(try code("Ada", "--seed", seed) == beforeStarting)
            #expect(try code("Bo", "--seed", seed) != graded)
            #expect(try code("Ada", "--step", "1") != graded)
            #expect(try code("Ada", "--mode", "demo") != graded)
            #expect(try code("Ada") == graded)

            let next = SessionIdentity(lab: "sample/shop", learner: "Ada", attempt: 2).seed
            let practised = try code("Bo", "--seed", "\(next)")
            let again = try code("Ada", "--again")
            #expect(again != practised && again != graded)
            #expect(try code("Ada", "--attempt", "1") == graded)
            #expect(try code("Ada") == graded)
            let missing = try shardlab("run", "sample/shop", "--learner", "Ada", "--attempt", "9")
            #expect(missing.error == "shardlab: There is no attempt 9 on sample/shop. Your attempts: 1 and 3.\n")
        }
    }
}
