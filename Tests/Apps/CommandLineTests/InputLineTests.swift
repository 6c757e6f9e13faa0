import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Lines that belong together are one input")
    struct InputLineTests {
        /// Otherwise the second line would run by itself, whatever the condition says.
        @Test("The line after if (...) is its body")
        func body() throws {
            let shardlab = try Shardlab()
            let result = try shardlab(
                "run", "sample/shop", "--script", "-",
                input: """
                    db.items.insertOne({ _id: 1 })
                    if (false)
                      db.items.drop()
                    const total = 40 +
                      db.items.countDocuments()
                    total
                    """)
            #expect(result.status == 0, "\(result.output)")
            #expect(result.output.contains("shop> total\n41\n"), "\(result.output)")
        }

        private func output(_ lines: String, _ arguments: String...) throws -> Shardlab.Result {
            let shardlab = try Shardlab()
            return try shardlab(["run", "sample/shop", "--script", "-"] + arguments, input: lines)
        }

        @Test("Prompts in pasted text are removed")
        func copiedPrompts() throws {
            let result = try output(
                """
                > sh.listShards().length + 40
                mongos> sh.listShards().length + 41
                [direct: mongos] test> sh.listShards().length + 42
                1/1 0:00:00 shop> [
                              ... sh.listShards().length + 43
                              ... ]
                const shop = 50
                shop> 49
                """)
            #expect(result.status == 0, "\(result.output)")
            for value in ["\n42\n", "\n43\n", "\n44\n", "\n[ 45 ]\n", "\ntrue\n"] {
                #expect(result.output.contains(value), "\(value) \(result.output)")
            }
        }

        @Test("A line that can only continue the one before belongs to it")
        func leadingDots() throws {
            let result = try output(
                """
                db.items.insertOne({ _id: 41 }).acknowledged
                db.items
                  // the first
                  .find()

                  .map(d => d._id + 1)
                  .toArray()
                if (false) { print("then") }
                else { print("otherwise") }
                """)
            #expect(result.status == 0, "\(result.output)")
            #expect(result.output.contains("\n[ 42 ]\n"), "\(result.output)")
            #expect(result.output.contains("\notherwise\n"), "\(result.output)")
        }

        @Test(
            "mongosh's exit commands also work here",
            arguments: ["exit", "quit", "exit()", "quit(0);", ":q", ":quit"])
        func leaving(word: String) throws {
            let result = try output("\(word)\nnobody.reads.this\n")
            #expect(result.status == 0, "\(result.output)")
            #expect(result.output.contains("Resume with: shardlab run sample/shop"))
        }

        @Test("Every input has a record, so that a program knows when it is done")
        func records() throws {
            let result = try output("const a = 1\na\n", "--json")
            let types = result.output.split(separator: "\n").compactMap { $0.firstMatch(of: /"type":"(\w+)"/)?.1 }
            #expect(types == ["welcome", "step", "input", "output", "input", "output", "end"], "\(result.output)")
        }

        @Test("Invalid UTF-8 is reported with its line, and is not run")
        func bytes() throws {
            let shardlab = try Shardlab()
            try shardlab.folder.write([0x31, 0x0A, 0x27, 0xE9, 0x27, 0x0A], to: "latin")
            let result = try shardlab.startShell("\"$0\" run sample/shop --script - < latin").finish()
            #expect(result.status == 2)
            #expect(
                result.error
                    == "shardlab: Standard input is not valid UTF-8 on line 2. The lines before it were run.\n"
            )
        }

        @Test("A script file is UTF-8, or UTF-16 with a byte order mark")
        func encodings() throws {
            let shardlab = try Shardlab()
            let script = "'Ayşe'.toUpperCase()\r\n"
            for encoding in [String.Encoding.utf8, .utf16LittleEndian] {
                try shardlab.folder.write(Array(try #require(("\u{FEFF}" + script).data(using: encoding))), to: "a.js")
                let output = try shardlab("run", "sample/shop", "--script", "a.js").output
                #expect(output.contains("> 'Ayşe'.toUpperCase()\nAYŞE\n"), "\(output)")
            }
            try shardlab.folder.write(Array("'Ay".utf8) + [0xFE] + Array("e'".utf8), to: "a.js")
            let error = try shardlab("run", "sample/shop", "--script", "a.js").error
            #expect(error == "shardlab: a.js is not encoded as UTF-8. Save it as UTF-8.\n")
        }

        @Test("A script may be a named pipe, and may load others")
        func pipes() throws {
            let shardlab = try Shardlab()
            try shardlab.write("const a = 40\r\nload('missing.js')\r\na + 1\r\n", to: "setup.js")
            try #require(mkfifo(shardlab.folder.appending(path: "pipe").path, 0o600) == 0)
            let running = try shardlab.start(["run", "sample/shop", "--script", "pipe"])
            _ = try shardlab.startShell("cat > pipe").finish(input: "load('setup.js')\na + 2\n")
            let result = try running.wait()
            #expect(result.output.contains("\n42\n"), "\(result.output)")
            #expect(result.output.contains("Cannot read missing.js."), "\(result.output)")
            #expect(result.output.contains("setup.js stopped at its first error."), "\(result.output)")
            #expect(result.status == 2)
        }

        @Test("quit in a block ends the script, and a code other than 0 fails it", arguments: [0, 3])
        func quitting(_ code: Int) throws {
            let result = try output("if (true) {\n  print(6 * 7)\n  quit(\(code));\n}\n'not reached'\n")
            #expect(result.output.contains("\n42\n") && !result.output.contains("not reached"), "\(result.output)")
            #expect(result.status == (code == 0 ? 0 : 2))
        }

        @Test("Output is abbreviated for people, and complete for programs")
        func brief() throws {
            let source = "for (let i = 1; i <= 3; i++) nodes.add('n' + i)\nnodes.list()\nsh.enableSharding('x')\n"
            let shown = try output(source)
            #expect(shown.output.contains("In every row: port = 7000, active = true"), "\(shown.output)")
            #expect(shown.output.contains("\n{ ok: 1 }\n"), "\(shown.output)")
            let whole = try output(source, "--json")
            #expect(whole.output.contains("$clusterTime") && whole.output.contains("silentSeconds: 0"))
        }
    }
}
