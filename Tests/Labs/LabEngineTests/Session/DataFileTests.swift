import BSON
import DataFiles
import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import ShardStorage
import Testing

@testable import LabEngine

@Suite("Data files and setup scripts")
struct DataFileTests {
    private static let text = """
        ---
        title: Parcels
        difficulty: beginner
        minutes: 2
        modes: [lab]
        sandbox: { shards: 2 }
        database: post
        variables:
          town: { pick: [Bonn] }
        data:
          - { file: data/parcels.csv, into: parcels }
        ---

        ```shell setup file=seed.js
        ```

        ```shell setup before-data
        const before = db.parcels.countDocuments()
        db.parcels.createIndex({ code: 1 }, { unique: true })
        ```

        ## Look

        ```step
        minutes: 1
        points: 0
        ```

        ## More

        ```step
        minutes: 1
        points: 0
        data:
          - { file: more.json, into: post.parcels }
        ```
        """

    private static let files: [String: String] = [
        "data/parcels.csv": "code,kg\na,1\nb,2\n", "more.json": #"{"code": "c"}"#,
        "seed.js": "// Counts.\ndb.log.insertOne({ _id: '${town}', before, after: db.parcels.countDocuments() })\n",
    ]

    private func parsed(_ text: String = text, _ changes: [String: String] = [:]) -> ParsedLab {
        let files = Self.files.merging(changes) { $1 }
        return parseLab(text: text, path: "labs/t/p.md", files: LabFiles { path in files[path].map { Array($0.utf8) } })
    }

    private func session(_ changes: [String: String] = [:]) throws -> Session {
        try Session(#require(parsed(Self.text, changes).lab), identity: SessionIdentity(lab: "t/p", learner: "a"))
    }

    private func value(_ source: String, in session: Session) -> BSONValue? {
        var (shell, sandbox) = (Shell(database: "post"), session.state.sandbox)
        return shell.run(source, on: &sandbox).value
    }

    private func lint(_ text: String = text, _ changes: [String: String] = [:]) -> [String] {
        Linter(vocabulary: Shell.vocabulary).diagnostics(of: parsed(text, changes)).map(\.rendered)
    }

    @Test("Data is loaded between the blocks marked before-data and the others, and when a step begins")
    func order() throws {
        var session = try session()
        #expect(lint() == [])
        #expect(value("Object.values(db.log.findOne()).join()", in: session) == "Bonn,0,2")
        _ = session.handle(.check)
        _ = session.handle(.next)
        #expect(value("db.parcels.distinct('code').join()", in: session) == "a,b,c")
    }

    private static let failures: [(String, String, String)] = [
        ("seed.js", "const a = null\n\na.b.c", "line 14 failed: labs/t/seed.js:3: TypeError"),
        ("data/parcels.csv", "code\na\n\na\n", "line 11 failed: labs/t/data/parcels.csv:4: Cannot insert into"),
        ("data/parcels.csv", "code\n1.234\n", "line 11 failed: labs/t/data/parcels.csv:2: `1.234` in `code` is amb"),
    ]

    @Test("An error at run time names the line in the file", arguments: failures)
    func failure(_ path: String, _ content: String, _ message: String) {
        let error = #expect(throws: SessionError.self) { try session([path: content]) }
        #expect(error?.message.contains(message) == true, "\(error?.message ?? "")")
    }

    @Test("Diagnostics name the line in the file")
    func diagnostics() {
        let places = lint(Self.text, ["seed.js": "'${town}'\n  db.x.fnid('${twon}')", "more.json": "{}\n{"])
            .map { $0.prefix { $0 != " " } }
        #expect(places == ["labs/t/more.json:2:1:", "labs/t/seed.js:2:8:", "labs/t/seed.js:2:14:"])
        #expect(
            lint(Self.text.replacing("more.json", with: "less.json")).first?.hasPrefix("labs/t/p.md:35:13:") == true)
    }

    @Test("The edition depends on contents, options and order, but not on names and line endings")
    func edition() throws {
        func logic(_ old: String = "Parcels", _ new: String = "Parcels", _ changes: [String: String] = [:]) -> String? {
            parsed(Self.text.replacing(old, with: new), changes).lab.map(LabDigest.logic)
        }
        #expect(logic("data/parcels.csv", "x.CSV", ["x.CSV": "\u{FEFF}code,kg\r\na,1\r\nb,2\r\n"]) == logic())
        var editions: [String?] = Self.files.keys.map { logic("Parcels", "Parcels", [$0: "other"]) }
        editions += [logic(), logic(" before-data", ""), logic("into: parcels", "into: p")]
        editions += ["types: { kg: long }", "decimal: comma", "missing: [a]"].map {
            logic("into: parcels", "into: parcels, " + $0)
        }
        #expect(Set(editions).count == editions.count)
    }

    @Test("Texts are encoded with the hashes of their files, if they have any")
    func encoding() throws {
        let plain = LogicTexts(path: "p.md", lab: "", enhancements: [])
        #expect(
            try JSONLine.encode(plain)
                == #"{"enhancements":[],"lab":"","origin":\#(plain.origin.rawValue),"path":"p.md"}"#)
        let lab = try #require(parsed().lab)
        let json = try JSONLine.encode(
            LogicTexts(path: lab.path, lab: Self.text, enhancements: [], files: lab.attachedFiles))
        let decoded = try JSONLine.decode(LogicTexts.self, from: json)
        #expect(!json.contains("code,kg") && decoded.edition?.logic == LabDigest.logic(lab))
        #expect(decoded.edition(withFilesOf: []) == nil)
        let completed = decoded.edition(withFilesOf: [LabEdition(lab: lab, enhancements: [])])
        #expect(completed?.lab.data.first?.file.content === lab.data[0].file.content)
    }

    @Test("Sandboxes share the memory of the documents")
    func sharing() throws {
        let csv = "_id,code\n1," + String(repeating: "x", count: 2_000)
        let sessions: [Session] = try (0..<2).map { _ in try session(["data/parcels.csv": csv]) }
        let addresses: [Int] = try sessions.map { session in
            let shards = session.state.sandbox.cluster.shards
            let parcels = try #require(shards.compactMap { $0.collections[Namespace("post", "parcels")] }.first)
            let document = try #require(parcels.record(withID: .int32(1)).flatMap(parcels.document))
            return document.bytes.withUnsafeBytes { Int(bitPattern: $0.baseAddress) }
        }
        #expect(addresses[0] == addresses[1])
    }
}
