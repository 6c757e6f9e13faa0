import Foundation
import TestSupport
import Testing

extension CommandLineTests {
    @Suite("Exit codes and messages")
    struct ExitCodeTests {
        @Test(
            "A usage error exits with 2 and prints one line on standard error",
            arguments: [
                (["--bad"], "shardlab: Unknown option '--bad'. See: shardlab --help\n"),
                (
                    ["test", "--seeds", "0"],
                    "shardlab: --seeds must be between 1 and 10000. See: shardlab test --help\n"
                ),
                (
                    ["frob"],
                    "shardlab: Unknown command \"frob\". Available commands: run, serve, list, show, submit, report, add, remove, docs, progress, class, verify, export, learners, new, preview, lint, test, schema, pack, sandbox, shell, keys, store, lti, bench, version.\n"
                ),
                (
                    ["sumbit", "sample/shop"],
                    "shardlab: Unknown command \"sumbit\". Did you mean submit? Available commands: run, serve, list, show, submit, report, add, remove, docs, progress, class, verify, export, learners, new, preview, lint, test, schema, pack, sandbox, shell, keys, store, lti, bench, version.\n"
                ),
                (
                    ["learners", "lits"],
                    "shardlab: Unknown command \"learners lits\". Did you mean list? Available commands: list, link, rename, merge, export, delete.\n"
                ),
                (
                    ["lint", "nofile"],
                    "shardlab: No such file or folder: nofile. Pass a lab file or a folder of labs.\n"
                ),
                (
                    ["show", "sample/shp"],
                    "shardlab: There is no lab \"sample/shp\". Did you mean sample/shop? Run shardlab list to see the available labs.\n"
                ),
                (
                    ["submit", "shop", "--learner", "ann"],
                    "shardlab: There is no lab \"shop\". Did you mean sample/shop? Run shardlab list to see the available labs.\n"
                ),
                (
                    ["submit", "sample/shop", "--learner", "Ann O'Neil"],
                    "shardlab: Ann O'Neil has no work on sample/shop. Start with: shardlab run sample/shop --learner 'Ann O'\\''Neil'\n"
                ),
                (
                    ["learners", "delete", "eve"],
                    "shardlab: There is no learner \"eve\". Run shardlab learners list to see all learners.\n"
                ),
                (
                    ["progress", "--learner", "eve"],
                    "shardlab: There is no learner \"eve\". Run shardlab learners list to see all learners.\n"
                ),
            ])
        func usageErrors(arguments: [String], message: String) throws {
            let shardlab = try Shardlab()
            let result = try shardlab(arguments)
            #expect(result.status == 2)
            #expect(result.error == message)
            #expect(result.output == "")
        }

        @Test("Successful commands exit with 0")
        func answers() throws {
            let shardlab = try Shardlab()
            #expect(try shardlab("--version").output == "0.15.0\n")
            let list = try shardlab("list", "--plain")
            #expect(list.status == 0)
            let row =
                "lab sample/shop, title The Shop, from own, minutes 5, difficulty beginner, points 4, modes lab, demo"
            #expect(list.output.hasPrefix("\nYour labs\n\(row)\n"))
            #expect(try shardlab("lint").status == 0)
            #expect(try shardlab("show", "sample/shop").output.hasSuffix("Start with: shardlab run sample/shop\n"))
            let test = try shardlab("test", "--seeds", "2", "--junit", "report.xml")
            #expect(test.output.hasSuffix(" tests passed with 2 seeds.\n"))
            #expect(test.status == 0)
            #expect(try shardlab.read("report.xml").contains("<testsuite name=\"sample/shop\""))
        }

        @Test("lint and test exit with 1 or 2 on an invalid lab, and report the position")
        func mistakes() throws {
            let shardlab = try Shardlab()
            try shardlab.write(
                Shardlab.lab.replacingOccurrences(of: "fails=\"An item\"", with: "fails=\"A thing\""),
                to: "labs/sample/shop.md")
            let lint = try shardlab("lint")
            #expect(lint.status == 1)
            #expect(lint.output.contains("labs/sample/shop.md:"))
            try shardlab.write(
                Shardlab.lab.replacingOccurrences(of: "[{ _id: 1 }, { _id: 2 }]", with: "[{ _id: 1 }]"),
                to: "labs/sample/shop.md")
            let test = try shardlab("test")
            #expect(test.status == 1)
            #expect(
                test.output.contains(
                    "wrong answer \"two items\" (learner-1): It should fail \"An item\", but fails no check."))
        }

        @Test(
            "A command whose reader has exited keeps its exit status",
            arguments: [("list", 0), ("schema lab", 0), ("lint bad.md", 1)])
        func closedPipe(command: String, status: Int32) throws {
            let shardlab = try Shardlab()
            try shardlab.write("# No front matter\n", to: "bad.md")
            // Descriptor 4 is a pipe without a reader.
            let script = "mkfifo pipe; exec 3<>pipe 4>pipe 3<&-; \"$0\" \(command) >&4"
            let result = try shardlab.startShell(script).finish()
            #expect(result.status == status)
            #expect(result.error == "")
        }

        @Test("Endless input stops when the reader of the output has exited")
        func endlessInput() throws {
            let result = try Shardlab().startShell("yes 1 2>/dev/null | \"$0\" shell | head -1").finish()
            #expect(result.error.hasPrefix("shardlab: Standard output was closed before line"))
        }

        @Test("A full disk is reported on standard error")
        func fullDisk() throws {
            let shardlab = try Shardlab()
            let result = try shardlab.startShell("\"$0\" list > /dev/full").finish()
            #expect(result.status == 2)
            #expect(
                result.error.hasPrefix(
                    "shardlab: Cannot write to standard output: No space left on device."))
        }
    }
}
