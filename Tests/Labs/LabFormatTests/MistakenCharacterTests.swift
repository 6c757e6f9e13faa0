import LabFormat
import Testing

/// A lookalike of a syntax character is reported at its position, and causes no further diagnostics.
struct MistakenCharacterTests {
    private static let lab = """
        ---
        title: Base
        difficulty: beginner
        minutes: 5
        modes: [lab]
        sandbox: { shards: 2 }
        ---

        ## Insert

        ```step
        minutes: 5
        points: 3
        ```

        - Insert a document.

        ```shell
        load.start({})
        ```

        ```check "It runs"
        load.running
        ```

        """

    private static func lint(_ text: String, by other: String) -> [String] {
        Linter(vocabulary: .stub).lab(bytes: Array(lab.replacing(text, with: other).utf8), path: "lab.md").map {
            "\($0.line):\($0.column): \($0.message). \($0.remedy)."
        }
    }

    @Test(arguments: [
        (
            "## Insert", "##\u{A0}Insert",
            "9:3: A no-break space is not allowed after ##. Replace it with a regular space."
        ),
        (
            "```\n\n- I", "```\u{A0}\n\n- I",
            "14:4: A no-break space is not allowed after ```. Replace it with a regular space."
        ),
        (
            "- Insert", "-\u{A0}Insert",
            "16:2: A no-break space is not allowed after -. Replace it with a regular space."
        ),
        (
            "---\ntitle", "---\u{A0}\ntitle",
            "1:4: A no-break space is not allowed after ---. Replace it with a regular space."
        ),
        ("title: B", "title:\u{A0}B", "2:7: A no-break space is not allowed here. Replace it with a regular space."),
        (
            "{ shards: 2", "{\u{A0}shards:\u{A0}2",
            "6:11: A no-break space is not allowed here. Replace it with a regular space."
        ),
        (
            "minutes: 5\npoints", "minutes:\u{202F}5\npoints",
            "12:9: A narrow no-break space is not allowed here. Replace it with a regular space."
        ),
        ("Base", "Ba\u{200B}se", "2:10: A zero-width space is not allowed here. Remove it."),
        ("Base", "Base\u{200F}", "2:12: A text direction mark is not allowed here. Remove it."),
    ]) func reportsInvisibleCharacters(_ text: String, _ other: String, _ finding: String) {
        #expect(Self.lint(text, by: other) == [finding])
    }

    @Test func invisibleCharactersInRunningTextAreFine() {
        #expect(Self.lint("Base", by: "Pourquoi\u{A0}? \u{1F468}\u{200D}\u{1F469}") == [])
    }

    @Test(arguments: [
        ("check \"It runs\"", "check “It runs”", "22:10"), ("check \"It runs\"", "check „It’s on“", "22:10"),
        ("title: Base", "title: “Why: a question”", "2:8"), ("title: Base", "title: ‘Why: a question’", "2:8"),
        ("[lab]", "[lab]\nconcepts: [{ term: a, means: “one, two: b” }]", "6:30"),
    ]) func reportsTypographicQuotationMarks(_ text: String, _ other: String, _ place: String) {
        let found = Self.lint(text, by: other)
        #expect(found.count == 1)
        #expect(
            found.first?.hasPrefix("\(place): Curly quotes are not allowed here. Use a straight") == true,
            "\(found)")
    }

    @Test func typographicQuotationMarksInTextAreFine() {
        #expect(Self.lint("title: Base", by: "title: “Base” and “more”") == [])
        #expect(Self.lint("- Insert a document.", by: "“Insert”: a document.") == [])
    }

    @Test func aBacktickInATitleIsTheOnlyFinding() {
        #expect(
            Self.lint("It runs", by: "`It` runs") == [
                "22:11: The info string contains a backtick, so Markdown does not read this as a block. "
                    + "Remove the backticks from the title, or use ~~~ fences."
            ])
    }

    @Test func aBrokenDeclarationCausesNoFollowUpErrors() {
        let variables = "variables: { home: { pick: [de, fr] } }"
        #expect(Self.lint("title: Base", by: "title: Why: a ${home}\n\(variables)").count == 1)
        #expect(Self.lint("title: Base", by: "title: A ${home}\nvariables: { home: { pick: de } }").count == 1)
        #expect(Self.lint("title: Base", by: "title: A ${home}\nvariables: { home: { pick: [de } }").count == 1)
    }

    @Test(arguments: [
        ("docker compose up -d", "19:1: A `shell` block can only contain database shell commands."),
        ("cd /tmp", "19:1: A `shell` block can only contain database shell commands."),
        ("$ ls -l", "19:1: A `shell` block can only contain database shell commands."),
        ("test> load.start({})", "19:1: This command starts with a prompt."),
        ("shop [direct: mongos] test> load.start({})", "19:1: This command starts with a prompt."),
        ("$ load.start({})", "19:1: This command starts with a prompt."),
        ("conts x = 5", "19:7: x is not allowed here."),
    ]) func reportsCommandsForOtherShells(_ command: String, _ message: String) {
        let found = Self.lint("load.start({})", by: command)
        #expect(found.count == 1 && found[0].hasPrefix(message), "\(found)")
    }
}
