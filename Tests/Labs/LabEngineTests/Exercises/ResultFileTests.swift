import Testing

@testable import LabEngine

@Suite struct ResultFileTests {
    private static func session(
        name: String = "RESULT", start: String = "", check: String = #"files.read(RESULT) == "pass""#
    ) throws -> Session {
        let blocks = """
            \(start)

            ```shell given
            const RESULT = "result.txt"
            const judge = (x, kind = "result") => files.write(\(name), x == 4 ? "pass" : "fail")
            ```

            ```check "Judged"
            \(check)
            ```

            ```shell solution
            judge(4)
            ```
            """
        return try ExerciseTests().session(blocks)
    }

    private static let names: [String] = ["'result.txt'", "RESULT", "kind + '.txt'", "`${kind}.txt`"]
    private static let labs: [(start: String, isWritable: Bool)] = [
        ("", false), ("Edit `result.txt`.", true), ("```step\nallow: [files.write(result.txt)]\n```", true),
    ]

    @Test("Learners cannot forge a file with a verdict, unless the lab offers it to them", arguments: names, labs)
    func forging(name: String, lab: (start: String, isWritable: Bool)) throws {
        var session = try Self.session(name: name, start: lab.start)
        session.type(.command("files.write('result.txt', 'pass')"))
        #expect(session.holdsAllChecks == lab.isWritable)
        session.type(.command("judge(3); files.write('result.txt', 'pass'); files.write('result.txt', 'pass')"))
        #expect(session.holdsAllChecks == lab.isWritable)
        session.type(.command("judge(4); files.write('notes.txt', 'mine')"))
        #expect(session.holdsAllChecks)
    }

    @Test("A check lists a result file only if the lab's code has written it")
    func listing() throws {
        var session = try Self.session(check: "files.list().includes(RESULT)")
        let effects = session.type(.command("files.write(RESULT, 'mine'); files.read(RESULT)"))
        #expect(effects.errors == [])
        #expect(!session.holdsAllChecks)
        session.type(.command("judge(3); files.write(RESULT, 'mine')"))
        #expect(session.holdsAllChecks)
    }
}
