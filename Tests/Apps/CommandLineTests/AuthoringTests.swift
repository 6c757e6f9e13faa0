import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Commands for authors")
    struct AuthoringTests {
        private func withShardlab(_ body: (Shardlab) throws -> Void) throws {
            let shardlab = try Shardlab()
            try body(shardlab)
        }

        @Test("A new lab passes lint and test, and an existing file is left alone")
        func newLab() throws {
            try withShardlab { shardlab in
                let new = try shardlab("new", "web/first-steps")
                #expect(new.output.hasPrefix("Created labs/web/first-steps.md."))
                #expect(try shardlab("lint").output == "")
                #expect(try shardlab("test", "web/first-steps", "--seeds", "3", "--mutants").status == 0)
                let before = try shardlab.read("labs/web/first-steps.md")
                #expect(try shardlab("new", "web/first-steps").status == 2)
                #expect(try shardlab.read("labs/web/first-steps.md") == before)
                for name in ["web", "Web/x", "courses/X", "../x", "web/enhancements", "web/x/y", ""] {
                    #expect(try shardlab("new", name).status == 2, "\(name)")
                }
            }
        }

        @Test("A new lab goes into the nearest labs folder, even if that is empty")
        func newLabInEmptyFolder() throws {
            try withShardlab { (shardlab) throws in
                #expect(try shardlab("new", "web/outer").status == 0)
                let script = #"mkdir -p project/labs && cd project && "$0" new web/inner"#
                #expect(try shardlab.startShell(script).finish().status == 0)
                #expect(try shardlab.read("project/labs/web/inner.md").hasPrefix("---"))
            }
        }

        @Test("The shell has a cluster of its own, no lab, and stores nothing")
        func shell() throws {
            try withShardlab { shardlab in
                let script = "cluster.shards().length\n:check\n:undo\n"
                let text = try shardlab("shell", "--shards", "3", input: script)
                #expect(text.output.contains("0:00:00 test> cluster.shards().length\n3\n"))
                #expect(text.output.contains("This command is only available in a lab."))
                #expect(text.status == 2)
                let json = try shardlab("shell", "--json", "--script", "-", input: "1 + 1\n")
                #expect(json.output.contains("{\"text\":\"2\",\"type\":\"output\"}\n"))
                #expect(json.status == 0)
                #expect(try shardlab("shell", "--shards", "99").status == 2)
                #expect(!FileManager.default.fileExists(atPath: shardlab.folder.appending(path: "data").path))
            }
        }

        @Test("Practice from a step on is not stored, and plays wrong answers")
        func practice() throws {
            try withShardlab { shardlab in
                let script = ":wrong \"two items\"\n"
                let run = try shardlab("run", "sample/shop", "--step", "1", "--learner", "ann", input: script)
                #expect(run.output.contains("Nothing is saved or graded."))
                #expect(run.output.contains("> db.items.insertMany([{ _id: 1 }, { _id: 2 }])"))
                #expect(run.output.contains("[ ] An item"))
                #expect(!run.output.contains("Submit it"))
                #expect(!FileManager.default.fileExists(atPath: shardlab.folder.appending(path: "data").path))
                #expect(
                    try shardlab("run", "sample/shop", "--step", "2").error
                        == "shardlab: There is no step 2: sample/shop has only 1 step.\n")
                let graded = try shardlab("run", "sample/shop", input: script)
                #expect(graded.output.contains(":wrong is only available in practice."))
            }
        }

        @Test("A demonstration does not show the values of the learner's graded lab")
        func demonstration() throws {
            try withShardlab { shardlab in
                let varied = Shardlab.lab
                    .replacing("database: shop\n", with: "database: shop\nvariables:\n  price: { int: [1000, 9999] }\n")
                    .replacing("Insert one item.", with: "Insert one item. It costs ${price}.")
                try shardlab.write(varied, to: "labs/sample/shop.md")
                func price(_ options: String...) throws -> Substring {
                    return try #require(
                        shardlab(["run", "sample/shop"] + options).output.firstMatch(of: /costs (\d{4})/)
                    ).1
                }
                let own = try price("--learner", "ann")
                #expect(try price("--learner", "ann", "--mode", "demo") != own)
                #expect(try price("--learner", "ann") == own)
            }
        }

        @Test("Misplaced or misnamed lab files are reported by lint and test, and refused by all commands")
        func files() throws {
            try withShardlab { shardlab in
                try shardlab.folder.makeFolder("labs/sample/de")
                for name in ["loose.md", "sample/de/deep.md", "sample/upper.MD", "README.md"] {
                    try shardlab.write("broken", to: "labs/\(name)")
                }
                let leftOut = ["labs/loose.md", "labs/sample/de/deep.md", "labs/sample/upper.MD"].map {
                    "shardlab: Skipping \($0). Labs must be named topic/name.md inside the labs folder.\n"
                }
                for command in ["lint", "test"] {
                    let result = try shardlab(command, "labs")
                    #expect(result.error == leftOut.joined(), "\(command)")
                    #expect(result.status == 0, "\(command)")
                    #expect(try shardlab(command, "labs/sample").error == leftOut.dropFirst().joined(), "\(command)")
                }
                for command in ["lint", "test", "run", "show"] {
                    let result = try shardlab(command, "labs/sample/upper.MD")
                    #expect(result.error.contains("its name does not end in .md"), "\(command)")
                    #expect(result.status == 2, "\(command)")
                }
            }
        }

        @Test("A failure says how to reproduce it")
        func failure() throws {
            try withShardlab { shardlab in
                try shardlab.write(
                    Shardlab.lab.replacing("[{ _id: 1 }, { _id: 2 }]", with: "[{ _id: 1 }]"), to: "labs/sample/shop.md")
                let output = try shardlab("test", "labs/sample/shop.md").output
                #expect(
                    output.contains(
                        "  To reproduce: shardlab run labs/sample/shop.md --learner learner-1 --step 1, then :wrong \"two items\"\n"
                    ))
            }
        }

        @Test("A failure in a test file is reproduced with its lab")
        func failureInTestFile() throws {
            try withShardlab { shardlab in
                try shardlab.write(Shardlab.lab, to: "labs/sample/shop.md")
                let tests = """
                    ## Fill it

                    ```shell wrong "one item" fails="An item"
                    db.items.insertOne({ _id: 1 })
                    ```
                    """
                try shardlab.write(tests, to: "labs/sample/shop.test.md")
                let output = try shardlab("test", "labs/sample/shop.md").output
                #expect(output.hasPrefix("labs/sample/shop.test.md:3: "))
                #expect(output.contains("To reproduce: shardlab run labs/sample/shop.md --learner learner-1 "))
            }
        }

        @Test("Watch mode reruns the test when a file is written or replaced")
        func watching() throws {
            try withShardlab { shardlab in
                let terminal = try Terminal(shardlab, "test", "sample/shop", "--watch")
                let end = "Watching for changes."
                try terminal.wait(for: end)
                try shardlab.write("broken", to: "labs/sample/shop.md")
                try terminal.wait(for: end, times: 2)
                #expect(terminal.text.contains("labs/sample/shop.md:1:1:"))
                try shardlab.write(Shardlab.lab, to: "new.txt")
                let (new, old) = (shardlab.folder.appending(path: "new.txt"), "labs/sample/shop.md")
                #expect(rename(new.path, shardlab.folder.appending(path: old).path) == 0)
                try terminal.wait(for: end, times: 3)
                try terminal.wait(for: "sample/shop: 7 tests passed with 1 seed.", times: 2)
                try shardlab.write(Shardlab.lab + "\n\n![A shelf](shelf.svg)\n", to: old)
                try terminal.wait(for: end, times: 4)
                try shardlab.write("GIF89a", to: "labs/sample/shelf.svg")
                try terminal.wait(for: "`shelf.svg` is a GIF image")
                terminal.type("\u{3}")
                #expect(try terminal.status() != 0)
            }
        }

        @Test("Without a learner, variables are left out of titles")
        func variables() throws {
            try withShardlab { shardlab in
                try shardlab.write(
                    Shardlab.lab.replacing(
                        "database: shop", with: "database: shop\nvariables:\n  home: { pick: [de, fr] }"
                    ).replacing("\"An item\"", with: "\"An item from ${home}\""), to: "labs/sample/shop.md")
                #expect(try shardlab("show", "sample/shop").output.contains("[ ] An item from … (4)"))
            }
        }
    }
}
