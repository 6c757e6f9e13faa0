import Testing

@testable import LabEngine

@Suite("Checks with actions")
struct CheckActionTests {
    private func verdict(after action: String) throws -> Verdict {
        let step = """
            ## Disturb

            ```step
            minutes: 10
            ```

            ```shell given
            const add = () => { db.items.insertOne({}) }
            ```

            ```shell
            wait(1)
            ```

            ```check each points=4 "One item"
            \(action)
            db.items.countDocuments() == 1   // There are {{= db.items.countDocuments()}}.
            ```

            """
        var session = try Session(
            Sample.lab(Sample.head + step), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
        let verdicts = session.verdictsOfCheck()
        #expect(session.printed("db.items.countDocuments()") == "0")
        return try #require(verdicts.first)
    }

    @Test("An action runs on the copy", arguments: ["void add()", "[1].forEach(add)", "for (const n of [1]) add()"])
    func runs(_ action: String) throws {
        #expect(try verdict(after: action).holds)
    }

    @Test("An action earns no points, and advice sees its effect")
    func advice() throws {
        let found = try verdict(after: "[1, 2].forEach(add)")
        #expect(found.points == 0)
        #expect(found.reasons.map(\.message) == ["There are 2."])
    }

    @Test("A failed action or a call that finds nothing fails the check", arguments: ["void [][0].a", "[].find(add)"])
    func fails(_ line: String) throws {
        #expect(try !verdict(after: "void add()\n\(line)").holds)
    }
}
