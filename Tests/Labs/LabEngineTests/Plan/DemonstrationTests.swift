import LabFormat
import Testing

@testable import LabEngine

@Suite("A demonstration gives away nothing of graded work")
struct DemonstrationTests {
    @Test("Variables, option order and sandbox differ from the graded attempt's", arguments: 1...12)
    func otherValues(learner: Int) throws {
        let graded = try Shop.session(learner: "learner-\(learner)", options: .drawn)
        let demo = try Shop.session(learner: "learner-\(learner)", mode: .demo, options: .drawn)
        for (own, shown) in zip(graded.plan.variables, demo.plan.variables) { #expect(own.value != shown.value) }
        #expect(graded.step.quizzes[0].rightOptions != demo.step.quizzes[0].rightOptions)
    }

    @Test("A lab without variables gets another sandbox too")
    func otherSandbox() throws {
        let text = """
            ---
            title: Plain
            difficulty: beginner
            minutes: 1
            modes: [lab, demo]
            sandbox: { shards: 2 }
            ---

            ## Read

            ```step
            minutes: 1
            points: 0
            ```
            """
        let measure = #"load.start({ namespace: "shop.items", batch: 1000, batches: 5 }); wait("1m"); load.p95()"#
        let latencies = try [Mode.lab, .lab, .demo].map { mode in
            let identity = SessionIdentity(lab: "sample/sample", learner: "ann")
            var session = try Session(Sample.lab(text), identity: identity, mode: mode)
            return session.type(.command(measure))
        }
        #expect(latencies[0] == latencies[1])
        #expect(latencies[0] != latencies[2])
    }

    @Test("Expert mode hides the code of enhancements", arguments: Mode.allCases)
    func enhancements(mode: Mode) throws {
        let text = """
            ---
            title: More
            ---

            ## sample.more

            Some prose.

            ```javascript
            db.items.insertOne({ _id: 2 })
            ```

            ```fill insert.js
            db.items.insertOne({ _id: {{1 | a number}} })
            ```
            """
        let file = try #require(parseEnhancements(bytes: Array(text.utf8), path: "labs/sample/enhancements.md").file)
        let lab = try Sample.lab(Shop.text.replacing("minutes: 2\n", with: "minutes: 2\nenhancement: sample.more\n"))
        let identity = SessionIdentity(lab: lab.id, learner: "ann")
        let session = try Session(lab, enhancements: file.enhancements, identity: identity, mode: mode)
        #expect(session.plan.enhancements.map(\.nodes.count) == [mode == .expert ? 1 : 3])
    }
}
