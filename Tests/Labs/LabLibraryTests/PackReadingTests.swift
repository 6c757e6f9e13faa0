import Foundation
import LabFormat
import SimKernel
import SystemIO
import Testing

@testable import LabLibrary

@Suite struct PackReadingTests {
    private typealias Entry = ZipFile.Entry

    private static let lab = Entry("labs/t/a.md")

    private func read(_ entries: [Entry]) throws -> Pack { try Pack(bytes: ZipFile.bytes(entries), fileName: "x.zip") }

    private func refusal(_ bytes: [UInt8]) -> String {
        do {
            return "accepted \(try Pack(bytes: bytes, fileName: "x.zip").files.keys.sorted())"
        } catch {
            return error.message
        }
    }

    private func manifest(_ text: String) -> Entry { Entry("shardlab-pack.json", text) }

    @Test func aPackRoundTripsWithoutTimestamps() throws {
        let files: [String: [UInt8]] = ["t/a.md": [1], "t/bilder/größe 1.png": [2], "t/empty.csv": []]
        let bytes = try Pack(name: "ops", files: files, requires: ["basics"]).archive()
        let pack = try Pack(bytes: bytes, fileName: "renamed (1).labs")
        #expect(pack.files == files)
        #expect((pack.name, pack.requires) == ("ops", ["basics"]))
        // The time and date of the first entry: 1 January 1980.
        #expect(bytes[10..<14] == [0, 0, 0x21, 0])
    }

    @Test func aPlainZipFileIsOldOnlyIfItsStoreSaysSo() throws {
        #expect(try read([Self.lab]).folder.labOrigin == .current)
        let stored = try Pack(bytes: ZipFile.bytes([Self.lab]), fileName: "x.zip", origin: .before14)
        #expect(stored.folder.labOrigin == .before14)
    }

    @Test(arguments: [(1, LabOrigin.before14), (2, LabOrigin.release14)])
    func theFormatDecidesIfAPackStatesNoOrigin(format: Int, origin: LabOrigin) throws {
        let pack = try read([Self.lab, manifest(#"{"format": \#(format), "name": "ops"}"#)])
        #expect(pack.folder.labOrigin == origin)
    }

    @Test func plainZipFilesWorkAsEachSystemWritesThem() throws {
        let (markdown, image) = ("t/a.md", "t/images/\u{E9}.png")
        let folder = Entry("labs/", "", mode: S_IFDIR)
        let layouts: [String: [Entry]] = [
            "Explorer": [folder, Self.lab, Entry("labs/" + image), Entry("labs/t/Thumbs.db")],
            "PowerShell": [Entry("labs\\t\\", ""), Entry("labs\\t\\a.md"), Entry("labs\\t\\images\\\u{E9}.png")],
            "Finder": [
                folder, Self.lab, Entry("labs/t/images/e\u{301}.png"), Entry("labs/t/.DS_Store"),
                Entry("__MACOSX/labs/t/._a.md"),
            ],
            "GitHub": [
                Entry("ops-main/README.md", "# Ops"), Entry("ops-main/docs/index.md"),
                Entry("ops-main/labs/" + markdown),
                Entry("ops-main/labs/" + image), Entry("ops-main/labs/t/README.md", "# Topic"),
                Entry("ops-main/latest", "docs", mode: S_IFLNK), Entry("ops-main/tests/labs/u/b.md"),
            ],
            "topics only": [Entry("./" + markdown), Entry(image)],
            "another name": [Entry("Kurs/README.md", "# Kurs"), Entry("Kurs/" + markdown), Entry("Kurs/" + image)],
        ]
        for (system, entries) in layouts {
            let pack = try read(entries)
            #expect(
                pack.files.keys.sorted().map { Array($0.utf8) } == [markdown, image].map { Array($0.utf8) }, "\(system)"
            )
            #expect(pack.name == "t", "\(system)")
        }
        #expect(try read([Self.lab, Entry("labs/courses/Ops 1.md")]).name == "ops-1")
        #expect(try read([Self.lab, Entry("labs/u/b.md")]).name == "x")
    }

    @Test func unsafeAndAmbiguousEntriesAreRefused() {
        let ops = manifest(#"{"format": 1, "name": "ops"}"#)
        let cases: [([Entry], String)] = [
            ([Entry("labs/t/../../../x")], #"The path "labs/t/../../../x" leaves its folder"#),
            ([Entry("labs\\..\\..\\x")], "leaves its folder"),
            ([Entry("/tmp/x")], "leaves its folder"),
            ([Entry("C:/x")], "leaves its folder"),
            ([Entry("labs/t/b.png", "a.md", mode: S_IFLNK)], #""labs/t/b.png" is a link"#),
            ([Entry("labs/u", "t", mode: S_IFLNK)], "is a link"),
            ([ops, Entry("other", "labs", mode: S_IFLNK)], "is a link"),
            ([Entry("labs//t/a.md")], #"It contains "labs/t/a.md" twice"#),
            ([Entry("labs/t/a.md/b")], "twice"),
            ([Entry("labs/t/\u{E9}"), Entry("labs/t/e\u{301}")], "twice"),
            ([ops, ops], "twice"),
            ([Entry("labs/t/A.md")], #""t/A.md" and "t/a.md" differ only in case"#),
            ([Entry("labs/T/b.md")], #""T" and "t" differ only in case"#),
            ([Entry("labs/t/\u{1B}[2J")], #""t/?[2J" is a hidden file, or has a backslash or control character"#),
            ([Entry("labs/t/" + String(repeating: "n", count: 239))], "is longer than 240 bytes"),
            ([Entry("labs/t/2/3/4/5/6/7/8/9")], "has more than 8 parts"),
            ([Entry(String(repeating: "x/", count: 30) + "x")], "has more than 8 parts"),
            ([Entry("labs/t/big", statedSize: PackLimits.maxUnpackedBytes)], "exceed 128 MiB in total"),
            ((1...200).map { Entry("labs/t/\($0).md", "") }, "more than 200 Markdown files"),
            ((1...2_000).map { Entry("labs/t/\($0)", "") }, "more than 2000 files"),
            ([manifest("{")], "Its shardlab-pack.json is missing or damaged"),
            ([manifest(#"{"format": 3, "name": {}}"#)], "It uses pack format 3"),
            ([manifest(#"{"format": 1, "name": "../x"}"#)], #""../x" is not a valid pack name"#),
        ]
        for (entries, reason) in cases {
            let message = refusal(ZipFile.bytes([Self.lab] + entries))
            #expect(message.contains(reason), "\(message)")
        }
    }

    @Test func filesThatAreNotWholePacksAreRefused() {
        let whole = ZipFile.bytes([Self.lab, Entry("labs/t/b.md")])
        var (flipped, crowded) = (whole, whole)
        flipped[30 + Self.lab.name.count + 3] ^= 1
        crowded[whole.count - 11] = 0x40
        let cases: [([UInt8], String)] = [
            ([], "It is not a zip file"), (Array(whole.dropLast(30)), "its end is missing"),
            (flipped, "It cannot be unpacked"), (crowded, "more than 10000 entries"),
            ([UInt8](repeating: 0, count: PackLimits.maxBytes + 1), "larger than 32 MiB"),
            (ZipFile.bytes([]), "It has no labs"), (ZipFile.bytes([Entry("labs/a.md")]), "It has no labs"),
            (ZipFile.bytes([Entry("a/labs/t/a.md"), Entry("b/labs/t/a.md")]), #"both "a/labs" and "b/labs""#),
        ]
        for (bytes, reason) in cases {
            let message = refusal(bytes)
            #expect(message.contains(reason), "\(message)")
        }
    }

    @Test func mutatedPacksAreRefusedOrStayInTheirFolder() throws {
        var generator = Generator(seed: 1)
        func random(below limit: Int) -> Int { Int(generator.next() % UInt64(limit)) }
        let files: [String: [UInt8]] = ["t/a.md": Array("---\n".utf8), "t/i/b.csv": Array(repeating: 7, count: 300)]
        let originals = [
            try Pack(name: "ops", files: files).archive(), ZipFile.bytes([Self.lab, Entry("labs/t/i/b")]),
        ]
        let pieces = [
            "labs", "t", "a.md", "A.md", "..", ".", "/", "/", "/", "\\", "\u{301}", "\0", ":", "shardlab-pack.json",
        ]
        var accepted = 0
        for round in 0..<3_000 {
            var bytes = originals[round % 2]
            if round % 3 == 0 {
                // Changing single bytes would only make the two copies of a name disagree.
                let name = (0..<6).map { _ in pieces[random(below: pieces.count)] }.joined()
                bytes = ZipFile.bytes([Self.lab, Entry((round % 2 == 0 ? "labs/t/" : "") + name)])
            } else {
                for _ in 0...round % 4 {
                    bytes[random(below: bytes.count)] = UInt8(random(below: 256))
                }
            }
            guard let pack = try? Pack(bytes: bytes, fileName: "x.zip") else { continue }
            accepted += 1
            for (path, _) in pack.contents {
                let parts = path.utf8.split(separator: UInt8(ascii: "/"), omittingEmptySubsequences: false)
                #expect(parts.allSatisfy { $0.first ?? 46 != 46 && !$0.contains(0) }, "round \(round): \(path)")
            }
        }
        #expect((300..<2_700).contains(accepted))
    }
}
