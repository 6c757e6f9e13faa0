import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Messages for authors") struct AuthorMessageTests {
        private static let path = "labs/small/lab.md"
        private static let lab = """
            ---
            title: Small
            difficulty: beginner
            sandbox: { shards: 1 }
            ---
            ## Fill it
            ```step
            minutes: 5
            ```
            Add an item.
            ```check points=1 "An item"
            db.items.countDocuments({ n: 2 }) == 1   // It is missing.
            ```
            ```shell solution
            db.items.insertOne({ n: 2 })
            ```

            """

        private func output(_ command: String, _ lab: String, status: Int32 = 0) throws -> String {
            let shardlab = try Shardlab()
            try shardlab.write(lab, to: Self.path)
            let result = try command == "test" ? shardlab(command, Self.path, "--strict") : shardlab(command, Self.path)
            #expect(result.status == status, "\(result.output)")
            return result.output
        }

        @Test func lintMarksWarnings() throws {
            let lab = Self.lab.replacing("Add an item.", with: "Add an item.[^1]")
            #expect(try output("lint", lab).hasPrefix("\(Self.path):10:13: warning: "))
        }

        @Test func testWarnsOfWhatPackWouldRefuse() throws {
            let lab = Self.lab.replacing("minutes: 5", with: "minutes: 5\nenhancement: small.none")
            #expect(try output("test", lab).contains("\(Self.path):9: Warning: Unknown enhancement"))
        }

        @Test(arguments: [("", 17), ("## Read\n```step\nminutes: 1\npoints: 0\n```\nRead.\n", 23)])
        func aFailedSetupIsReportedAtItsLine(step: String, line: Int) throws {
            let text = try output("test", Self.lab + step + "```shell setup\nload.rate(\"x\", 1)\n```\n", status: 1)
            #expect(text.hasPrefix("\(Self.path):\(line): "))
            #expect(!text.contains("Run shardlab test"))
        }

        @Test func aSolutionNeedsNoName() throws {
            let lab = Self.lab.replacing("insertOne({ n: 2 })", with: "insertOne({})")
            #expect(try output("test", lab, status: 1).contains("solution \"unnamed\""))
        }

        @Test(arguments: 1...3) func aChoiceWhoseSolutionFailsGetsAWarning(solution: Int) throws {
            let controls = """
                ```controls
                settings:
                  - name: size
                    label: Size
                    choice: [{ value: 1, label: S }, { value: 2, label: M }, { value: 3, label: L }]
                    default: 1
                    solution: \(solution)
                run: |
                  db.items.insertOne({ n: ${size} })
                ```

                """
            let text = try output("test", Self.lab + controls)
            #expect(text.contains("Warning: These settings do not pass the step.") == (solution != 2))
        }

        @Test(arguments: [false, true]) func anAssertionInTheCheckGuardsTheData(isGuarded: Bool) throws {
            let check = "db.items.countDocuments({ n: 1 }) == 0   // One is left.\n"
            let guarded = "db.items.countDocuments() == 1   // It is missing.\n"
            let lab = """
                \(Self.lab.replacing("sandbox:", with: "documents: open\nsandbox:").split(separator: "```check")[0])
                ```shell setup
                db.items.insertOne({ n: 1 })
                ```
                ```check points=1 "Raised"
                \(check)\(isGuarded ? guarded : "")```
                ```check keep points=1 "Kept"
                \(guarded)```
                ```shell solution
                db.items.updateMany({}, { $inc: { n: 1 } })
                ```
                ```shell wrong "deleted" fails="Kept"\(isGuarded ? " fails=\"Raised\"" : "")
                db.items.deleteMany({})
                ```

                """
            #expect(try output("test", lab, status: isGuarded ? 0 : 1).contains("shortcut") != isGuarded)
        }

        @Test func aCourseHasTheDefaultModesOfALab() throws {
            let shardlab = try Shardlab()
            try shardlab.write("---\ntitle: Short\nlabs: [sample/shop]\n---\n", to: "labs/courses/short.md")
            #expect(try shardlab("show", "short").output.contains("modes: lab, demo"))
        }
    }
}
