import Foundation
import TestSupport
import Testing

@testable import LabFormat

struct ImageLintTests {
    private static let files = LabFiles([
        "images/Drain.PNG": SampleImages.png(), "images/grün 1.svg": SampleImages.svg(), "a.png": SampleImages.jpeg(),
        "large.png": [UInt8](repeating: 0, count: LabImage.maxBytes + 1),
    ])

    /// The text starts on line 16.
    private static func lab(_ text: String, files: LabFiles = files, heading: String = "Read") -> ParsedLab {
        let head = SampleLab.frontMatter
        let step = "\n## \(heading)\n\n```step\nminutes: 1\npoints: 0\n```\n\n"
        return parseLab(text: head + step + text + "\n", path: "t/lab.md", files: files)
    }

    private static func found(_ parsed: ParsedLab) -> [Diagnostic] {
        Linter().diagnostics(of: parsed).filter { Rule.imageRules.map(\.name).contains($0.rule) }
    }

    @Test(arguments: [
        "![A shard](./images/Drain.PNG?raw=true \"Title\")", "![A shard](images/../a.png#gh-light-mode-only)",
        "![A shard](images/gr%C3%BCn%201.svg) ![A shard](<images/grün 1.svg>)", "`![](b c.png)` \\![x](b c.png)",
    ])
    func accepts(_ text: String) {
        #expect(Self.found(Self.lab(text)).map(\.rendered) == [])
    }

    @Test(arguments: [
        ("![A shard](images/drain.png)", "File names are case-sensitive. Did you mean `images/Drain.PNG`?"),
        ("![A shard](images\\Drain.PNG)", "Separate folders with `/`. Did you mean `images/Drain.PNG`?"),
        ("![A shard](C:\\Users\\me\\a.png)", "Did you mean `a.png`?"),
        ("![A shard](images/drian.png)", "Did you mean `images/Drain.PNG`?"),
        ("![A shard](<grün 1.png>)", "Did you mean `images/grün%201.svg`?"),
        ("![A shard](zones.png) ![Again](zones.png)", "does not exist. Write its path relative to this file."),
        ("![A shard](/etc/a.png)", "`/etc/a.png` is outside the folder"),
        ("![A shard](%2E%2E/a.png)", "`../a.png` is outside the folder"),
        ("![A shard](//example.org/a.png)", "external images are not loaded"),
        ("![A shard](data:image/png;base64,AAAA)", "cannot be embedded"),
        ("![A shard]()", "The image has no path"),
        ("![A shard](large.png)", "is 5.1 MiB, and the limit is 5 MiB"),
        ("![ ](a.png)", "The image has no description"),
        ("![alt text](a.png)", "`alt text` does not describe the image"),
        ("<img src=\"a.png\" width=\"80\">", "The image has no description"),
        ("<IMG SRC='b.png' ALT='A shard'>", "The image `b.png` does not exist"),
        ("![[my a.png]]", "Write `![description](my%20a.png)`"),
        ("![A shard](a.png =250x)", #"Write `<img src="a.png" alt="A shard" width="250">`"#),
    ])
    func reports(_ text: String, _ words: String) {
        let found = Self.found(Self.lab("See " + text))
        #expect(found.map { [$0.line, $0.column] } == [[16, 5]])
        #expect(found.first?.sentences.contains(words) == true, "\(found.map(\.rendered))")
    }

    @Test func aMissingImageIsAnErrorInEveryText() {
        let text = """
            ![A shard](1.png)

            ```hint
            ![A shard](2.png)
            ```

            ```quiz
            ask: What is ![a shard](3.png)?
            options:
              - { text: "![A shard](4.png)", right: true }
              - { text: b, why: "![A shard](5.png)" }
            ```

            ![A shard][six]

            ```text
            a
            ```

            [six]: 6.png
            """
        let parsed = Self.lab(text, heading: "![A shard](0.png)")
        #expect(parsed.isPlayable)
        #expect(parsed.lab?.imagePaths == (0...6).map { "\($0).png" })
        #expect(Self.found(parsed).map(\.line) == [9, 16, 19, 23, 25, 26, 29])
        #expect(Self.found(parsed).allSatisfy { $0.severity == .error })

        let course = "---\ntitle: x\nlabs: [t/lab]\nmodes: [lab]\nstory: '![](a.png)'\n---\n\n![A shard](1.png)\n"
        let inCourse = Linter().diagnostics(of: parseCourse(bytes: Array(course.utf8), path: "c.md", files: Self.files))
        #expect(inCourse.map { "\($0.line) \($0.severity)" } == ["5 error", "8 error"])

        let bytes = Array("---\ntitle: x\n---\n\n## t.a\n\n![A shard](a.png)\n\n### Tips\n\n- ![A shard](1.png)\n".utf8)
        let inTip = Linter().diagnostics(of: parseEnhancements(bytes: bytes, path: "e.md", files: Self.files))
        #expect(inTip.map { "\($0.line) \($0.severity)" } == ["11 error"])
    }

    @Test(arguments: [(101, 0, "more than 100 different images"), (6, LabImage.maxBytes - 100, "exceed 25 MiB")])
    func limitsTheImagesOfAFile(count: Int, padding: Int, words: String) {
        let image = SampleImages.png() + [UInt8](repeating: 0, count: padding)
        let text = (0..<count).map { "![A shard](\($0).png)" }.joined(separator: "\n")
        #expect(Self.found(Self.lab(text, files: LabFiles { _ in image })).map { $0.message.contains(words) } == [true])
    }

    @Test func refusesASymbolicLinkThatLeavesTheFolder() throws {
        let manager = FileManager.default
        let root = try temporaryFolder()
        for file in ["outside.png", "t/images/own.png"] { try root.write(SampleImages.png(), to: file) }
        for (link, target) in [("t/out.png", "../outside.png"), ("t/in.png", "images/own.png")] {
            try manager.createSymbolicLink(atPath: root.appending(path: link).path, withDestinationPath: target)
        }
        let text = "![A shard](out.png) ![A shard](in.png) ![A shard](images) ![A shard](own.png)"
        let found = Self.found(Self.lab(text, files: LabFiles(folder: root.path + "/t")))
        #expect(
            found.map(\.message) == [
                "`out.png` points outside the folder of this file through a symbolic link", "Cannot read `images`",
                "The image `own.png` does not exist",
            ])
        #expect(found.last?.remedy == "Did you mean `images/own.png`?")
    }
}
