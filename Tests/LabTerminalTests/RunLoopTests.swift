import LabEngine
import LabFormat
import LabLibrary
import LabViews
import Progress
import Testing

@testable import LabTerminal

@Suite("Playing a script")
struct RunLoopTests {
    /// Collects what a learner would read.
    private final class Transcript: Display {
        var lines: [String] = []
        var json: [String] = []

        func welcome(_ session: Session) {}
        func page(_ session: Session, held: Set<String>) {}
        func echo(_ line: String, prompt: String) {}
        func tell(_ lines: [String], word: String) { self.lines += lines }
        func problem(_ message: String) { lines.append(message) }
        func farewell(_ session: Session) {}

        func show(_ effects: [Effect], in session: Session, promptWidth: Int?) throws {
            lines += EffectText(surface: Surface(width: 200), plan: session.plan).lines(effects, promptWidth: nil)
            json += try effects.map { try JSONLine.encode(EffectRecord(effect: $0)) }
        }
    }

    private static let lab = """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 1 }
        ---

        ## Fill it

        ```step
        minutes: 5
        points: 4
        ```

        ```shell
        db.items.insertOne({ _id: 1 })
        ```

        ```fill size.txt points=1
        {{large | a size}}
        ```

        ```check points=3 "An item"
        db.items.countDocuments() == 1   // There is no item.
        ```
        """

    private func play(_ script: String) throws -> (result: PlayResult, transcript: Transcript) {
        let lab = try #require(parseLab(text: Self.lab, path: "labs/sample/shop.md").lab)
        let session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "ann"))
        let transcript = Transcript()
        var loop = RunLoop(
            PersistedSession(session), library: .bundled, display: transcript,
            reader: InputReader(ScriptLines(text: script)),
            surface: { .plain }, isScript: true, showsProgress: false, candidates: CompletionSource())
        return (try loop.run(), transcript)
    }

    @Test(
        "The result tells failed checks from failed inputs",
        arguments: [
            (":1\n:fill 1 large\n:check", PlayResult.success), (":check\n:1\n:fill 1 large\n:check", .success),
            (":check", .failedCheck), (":check\nnobody", .failedCheck), ("nobody", .failedInput),
            (":undo", .failedInput), (":nonsense", .failedInput), (":quit\nnobody", .success),
        ])
    func result(script: String, result: PlayResult) throws {
        #expect(try play(script).result == result)
    }

    @Test("Remedies name the terminal's commands")
    func remedies() throws {
        #expect(
            try play(":next\n:1\n:undo 3").transcript.lines.filter { $0.contains("Type") } == [
                "Step 1 has not passed yet. Type :check to see what is missing.",
                "Cannot undo 3 inputs: this step has only 1 to undo. Type :undo.",
            ])
    }

    @Test("Reasons and refusals keep their released JSON fields")
    func json() throws {
        let json = try play(":check\n:next").transcript.json.joined()
        let expected = [
            #"{"assertion":"db.items.countDocuments() == 1","details":["left 0, right 1"],"message":"There is no item."}"#,
            #"{"assertion":"","details":["blank 1 is empty"],"message":"Type :fill 1 VALUE."}"#,
            #"{"text":"Step 1 has not passed yet. Type :check to see what is missing.","type":"refused"}"#,
        ]
        for part in expected { #expect(json.contains(part), "\(json)") }
    }

    @Test("No number in a view traps", arguments: [Int.min, -1, 0, Int.max])
    func numbers(number: Int) throws {
        for line in [":text \(number)", ":chart \(number)", ":explain \(number)"] {
            #expect(try play(line).result == .failedInput, "\(line)")
        }
        _ = try play(":timeline \(number)\n:timeline \(number)d\n:help \(number)")
    }

    @Test("A script that cannot be read is reported by name")
    func missingScript() {
        let error = TerminalError("Cannot read /no/such.js. Pass the path of a script, or - for standard input.")
        #expect(throws: error) { try ScriptLines(path: "/no/such.js") }
    }
}
