import LabFormat
import Testing

/// Encodings, line ends and sizes.
struct FileReadingTests {
    private static let lab = """
        ---
        title: Ärger
        difficulty: beginner
        minutes: 1
        modes: [lab]
        sandbox: { shards: 2 }
        ---

        ## Read

        ```step
        minutes: 1
        points: 0
        ```

        Größe ${x}.

        """

    private static let undeclared =
        "a/b.md:16:7: Unknown variable `x`. Declare it in the front matter's `variables`, "
        + "or write \\${x} to keep it literally. [variable-undeclared]"

    private func rendered(_ bytes: [UInt8]) -> [String] {
        Linter().lab(bytes: bytes, path: "a/b.md").map(\.rendered)
    }

    @Test func byteOrderMarkAndLineEndingsDoNotShiftPositions() {
        let bytes = Array(Self.lab.utf8)
        #expect(rendered(bytes) == [Self.undeclared])
        #expect(rendered([0xEF, 0xBB, 0xBF] + bytes) == [Self.undeclared])
        #expect(rendered(Array(Self.lab.replacing("\n", with: "\r\n").utf8)) == [Self.undeclared])
        #expect(rendered(Array(Self.lab.replacing("\n", with: "\r").utf8)) == [Self.undeclared])
    }

    /// The position follows a family emoji, which is one character of eight code units.
    @Test func editorsCountCodeUnits() throws {
        let text = "a\r\n\u{1F468}\u{200D}\u{1F469}\u{200D}\u{1F467}\u{E9}x\n"
        let source = try LabSource.read(Array(text.utf8), path: "x.md").get()
        #expect((1...4).map { source.utf16Column(of: SourcePosition(line: 2, column: $0)) } == [1, 9, 10, 11])
        #expect(source.utf16Column(of: SourcePosition(line: 9, column: 1)) == 1)
    }

    @Test func lineEndsDoNotShowInTheLab() {
        let unix = parseLab(text: Self.lab, path: "a/b.md").lab
        let windows = parseLab(text: Self.lab.replacing("\n", with: "\r\n"), path: "a/b.md").lab
        #expect(unix != nil)
        #expect(unix == windows)
    }

    @Test func reportsNULAndInvalidBytesAtTheirPosition() {
        let bytes = Array(Self.lab.utf8)
        let letter = bytes.firstIndex(of: 0xC3) ?? 0
        var nul = bytes
        nul.insert(0, at: letter + 2)
        #expect(rendered(nul) == ["a/b.md:2:9: NUL characters are not allowed. Remove it. [file-encoding]"])
        var latin = bytes
        latin.replaceSubrange(letter..<(letter + 2), with: [0xC4])
        #expect(
            rendered(latin) == ["a/b.md:2:8: This byte is not valid UTF-8. Save the file as UTF-8. [file-encoding]"])
        #expect(
            rendered([0xFF]) == ["a/b.md:1:1: This byte is not valid UTF-8. Save the file as UTF-8. [file-encoding]"])
    }

    /// Some Windows programs save text as UTF-16, with or without a byte order mark.
    @Test(arguments: [true, false], [true, false]) func reportsUTF16(littleEndian: Bool, hasMark: Bool) {
        let units = (hasMark ? [0xFEFF] : []) + Array(Self.lab.utf16)
        let bytes = units.flatMap { unit in
            let pair = [UInt8(unit & 0xFF), UInt8(unit >> 8)]
            return littleEndian ? pair : pair.reversed()
        }
        #expect(rendered(bytes) == ["a/b.md:1:1: The file is encoded as UTF-16. Save it as UTF-8. [file-encoding]"])
    }

    @Test func theFinalNewlineIsOptional() {
        #expect(rendered(Array(Self.lab.utf8.dropLast())) == [Self.undeclared])
    }

    @Test func aFileOverTheLimitIsRefusedBeforeItIsRead() {
        let limit = LabSource.maximumBytes
        #expect(limit == 128 * 1024)
        #expect(
            rendered(Array(repeating: 0x0A, count: limit + 1)) == [
                "a/b.md:1:1: The file has 129 KiB, more than the limit of 128 KiB. "
                    + "Split it into two labs, or move data to a file. [file-size]"
            ])
        #expect(!rendered(Array(repeating: 0x0A, count: limit)).contains { $0.contains("file-size") })
    }

    @Test func reportsControlCharactersAtTheirPosition() {
        func found(_ character: String) -> String? {
            rendered(Array(Self.lab.replacing("${x}", with: "é\(character)").utf8)).first
        }
        #expect(
            found("\u{1B}[31m")
                == "a/b.md:16:8: The control character U+001B is not allowed. Remove it, or describe it in words. [control-character]"
        )
        for character in ["\u{7F}", "\u{85}", "\u{9B}", "\u{2028}", "\u{202E}", "\u{2066}", "\u{8}"] {
            #expect(found(character)?.hasSuffix("[control-character]") == true)
        }
        #expect(found("\t\u{A0}\u{2014}\u{1F600}") == nil)
    }

    @Test func theIDIsTopicAndName() {
        #expect(LabPath.id(of: "labs/scale-out/overview.md") == "scale-out/overview")
        #expect(LabPath.id(of: "/a/b/c.md") == "b/c")
        #expect(LabPath.id(of: "./c.md") == "c")
        #expect(LabPath.name(of: "labs/courses/grow.md") == "grow")
    }
}
