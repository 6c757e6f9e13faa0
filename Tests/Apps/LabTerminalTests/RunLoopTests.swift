import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabViews
import Storage
import SystemIO
import TestSupport
import Testing

@testable import LabTerminal

@Suite("Playing a script")
struct RunLoopTests {
    /// Collects what a learner would read.
    private final class Transcript: Display {
        var lines: [String] = []
        var json: [String] = []
        var page: [String] = []

        func welcome(_ session: Session) {}
        func page(_ session: Session, held: Set<String>) {
            page = StepPage(session, surface: Surface(width: 200), held: held).lines()
        }

        func echo(_ line: String, prompt: String) {}
        func showLines(_ lines: [String], word: String) { self.lines += lines }
        func problem(_ message: String) { lines.append(message) }
        func showEnd(_ session: Session) {}

        func show(_ effects: [Effect], in session: Session, promptWidth: Int?) throws {
            lines += EffectText(surface: Surface(width: 200), session: session).lines(effects, promptWidth: nil)
            json += try effects.map { try JSONLine.encode(EffectRecord(effect: $0, values: session.plan.values)) }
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

    private static let presentation = """


        ```quantity
        value: db.items.countDocuments()
        unit: items
        label: in the shop
        atLeast: 1
        ```

        ```shell given "size() counts the items."
        const size = () => db.items.countDocuments()
        ```

        ```quiz points=4
        ask: How many?
        answer: 7
        ```
        """

    private func present(_ script: String) throws -> Transcript {
        try play(script, lab: Self.lab.replacing("points: 4", with: "scene: shards") + Self.presentation).transcript
    }

    private func play(_ script: String, lab: String = Self.lab) throws -> (result: PlayResult, transcript: Transcript) {
        let lab = try #require(parseLab(text: lab, path: "labs/sample/shop.md").lab)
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

    @Test("A failed check shows its quantity and advice, but not its assertion")
    func failedCheck() throws {
        let transcript = try present(":check")
        #expect(transcript.lines[0].hasPrefix("[ ] An item"))
        #expect(transcript.lines[0].hasSuffix(" 0 items in the shop (goal: at least 1 item)"))
        #expect(transcript.lines[1] == "    There is no item.")
        #expect(transcript.json.joined().contains(#""quantity":{"atLeast":1,"#))
        #expect(try play(":check").transcript.lines.prefix(2) == ["[ ] An item", "    There is no item."])
    }

    @Test("A step shows quantities and costs, folds its helpers, and gives no advice")
    func stepPage() throws {
        let transcript = try present(":text given\n:answer 8\n:text")
        let page = transcript.page.joined(separator: "\n")
        #expect(page.contains("[ ] An item (3): 0 items in the shop (goal: at least 1 item)\n"))
        #expect(page.contains(":answer VALUE (a wrong answer costs 1 point)"))
        #expect(page.contains("size() counts the items.") && !page.contains("const size"))
        #expect(!page.contains("There is no item."))
        #expect(transcript.lines[0].contains("const size"))
        #expect(transcript.lines[1] == "Incorrect. The question is now worth 2 of 4 points.")
    }

    @Test(":scene describes the step's scene, or another one")
    func scene() throws {
        let text = try present(":scene").lines.joined(separator: "\n")
        #expect(text.contains("shard-01") && text.contains("0 items in the shop (goal: at least 1 item)"))
        #expect(try present(":scene replicas").lines.joined().contains(":scene shards"))
        #expect(try play(":scene nope").result == .failedInput)
    }

    @Test(
        ":svg saves scenes",
        arguments: [
            ("", "shards"), (" scene", "shards"), (" scene replicas", "replicas"), (" topology", "shards"),
            (" replication", "replicas"),
        ])
    func svg(view: String, kind: String) throws {
        let file = try temporaryFolder().appending(path: "view.svg")
        _ = try present(":svg \(file.path)\(view)")
        #expect(try String(contentsOf: file, encoding: .utf8).contains("data-scene=\"\(kind)\""))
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
        let error = PlainError("Cannot read /no/such.js. Pass the path of a script, or - for standard input.")
        #expect(throws: error) { try ScriptLines(path: "/no/such.js") }
    }
}
