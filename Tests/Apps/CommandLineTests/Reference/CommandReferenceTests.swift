import Foundation
import SystemIO
import TestSupport
import Testing

@Suite("The command reference")
struct CommandReferenceTests {
    @Test("Docs/reference/Commands.md is up to date")
    func pageIsCurrent() throws {
        let file = Checkout.root.appending(path: "Docs/reference/Commands.md")
        let generated = try CommandReference(Shardlab()).markdown
        if Golden.isRecording {
            try Data(generated.utf8).write(to: file)
        }
        let isCurrent = try String(contentsOf: file, encoding: .utf8) == generated
        #expect(isCurrent, "Run this test with SHARDLAB_RECORD=1 to update the page.")
    }

    @Test("Describes the output of every command that has --json")
    func describesEveryJSONCommand() throws {
        let commands = try CommandInfo.root(of: Shardlab()).descendants
        let withJSON = commands.filter { $0.ownArguments.contains { $0.spelling == "--json" } }.map(\.name)
        #expect(Set(withJSON + ["learners export"]) == Set(JSONOutput.all.flatMap(\.commands)))
    }

    @Test("Describes every field that the commands print")
    func describesPrintedFields() throws {
        let shardlab = try Shardlab()
        let play = ":check\n:hint\ndb.items.insertOne({ _id: 1 })\n:check\n"
        let calls: KeyValuePairs = [
            "run": "sample/shop --learner Ada --script - --json", "list": "--json", "list": "--courses --json",
            "progress": "--json", "report": "sample/shop --learner Ada --json", "verify": "data/shardlab --json",
            "class": "data/shardlab --json", "learners list": "--json", "learners export": "Ada",
            "test": "--json --advice",
            "lint": "- --name labs/sample/bad.md --json", "store copy": "data/shardlab copy --json",
            "lti list": "--public-url https://labs.example.org --json", "bench run": "version --json",
            "version": "--json", "keys": "- --query {a:1} --json",
        ]
        for (command, options) in calls {
            let output = try shardlab(
                "\(command) \(options)".components(separatedBy: " "), input: command == "keys" ? "a,b\n1,2\n" : play
            ).output
            let json = command == "run" ? "[\(output.split(separator: "\n").joined(separator: ","))]" : output
            let printed = Self.keys(in: try JSONSerialization.jsonObject(with: Data(json.utf8)))
            let described = try #require(JSONOutput.all.first { $0.commands.contains(command) })
            #expect(!printed.isEmpty, "\(command)")
            #expect(printed.subtracting(Self.names(in: described)) == [], "\(command)")
        }
    }

    @Test("Lists every SHARDLAB_ variable that the sources name")
    func listsEveryVariable() throws {
        let sources = Checkout.root.appending(path: "Sources")
        var named: Set<String> = []
        for path in try FileManager.default.subpathsOfDirectory(atPath: sources.path) where path.hasSuffix(".swift") {
            let bytes = try Data(contentsOf: sources.appending(path: path))
            guard bytes.range(of: Data("\"SHARDLAB_".utf8)) != nil else { continue }
            named.formUnion(String(decoding: bytes, as: UTF8.self).matches(of: /"(SHARDLAB_\w+)"/).map { "\($0.1)" })
        }
        #expect(!named.isEmpty)
        let undocumented = named.subtracting(EnvironmentVariable.allCases.map(\.rawValue))
        #expect(undocumented.filter { !$0.hasPrefix("SHARDLAB_TEST_") } == [])
    }

    /// The contents of these fields are stored records or shard keys, or are defined by another product.
    private static let opaque: Set = ["tables", "records", "header", "journal", "canvasConfiguration", "key"]

    private static func keys(in value: Any) -> Set<String> {
        if let array = value as? [Any] { return Set(array.flatMap(keys)) }
        guard let object = value as? [String: Any] else { return [] }
        return Set(object.keys).union(object.filter { !opaque.contains($0.key) }.values.flatMap(keys))
    }

    private static func names(in output: JSONOutput) -> [String] {
        let fields = output.fields.flatMap { $0.key.split { !$0.isLetter } }
        let texts = [output.summary] + output.fields.map(\.value)
        return (fields + texts.flatMap { $0.matches(of: /`(\w+)`/).map(\.1) }).map(String.init)
    }
}
