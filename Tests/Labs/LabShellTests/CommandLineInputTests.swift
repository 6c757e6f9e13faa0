import LabSandbox
import LabShell
import ShellSyntax
import Testing

@Suite struct CommandLineInputTests {
    @Test(
        "Hosts take command lines, except in a replay of older work",
        arguments: [("mkdir d && ls", "d"), ("ps", "PID   COMMAND"), ("# note\n1", "1")])
    func oldInput(source: String, output: String) {
        var sandbox = Sandbox(SandboxConfiguration(shards: 0, hosts: ["a"]), seed: 1)
        var shell = Shell(database: "test")
        shell.allowsCommandLines = false
        #expect(shell.run(source, on: &sandbox).error != nil)
        shell.allowsCommandLines = true
        #expect(shell.run(source, on: &sandbox).text == output)
    }

    @Test func numbersMayHaveLeadingZeros() {
        var bench = Bench()
        #expect(bench.run("[010, 019.5]") == "[ 8, 19.5 ]")
    }

    @Test(
        "A terminal collects all lines of a command, even of one that it refuses",
        arguments: [
            "mongod \\\n--port 1", "mongosh <<EOF\n\nexit\nEOF", "for x in a b\ndo\necho $x\ndone", "ls &&\nls",
            "echo 'a\nb'", "rm -r d/*", "mongosh 2>log <<'EOF'\ndb.c.drop()\nEOF", "if ls; then\nrm a\nfi",
            "until ls\ndo\nsleep 1\ndone", "ls ||\nls",
        ])
    func continuedLines(text: String) {
        var input = OpenInput(isCommandLine: HostScript.starts(text))
        let open = text.split(separator: "\n", omittingEmptySubsequences: false).map { input.append($0) }
        #expect(open.firstIndex(of: false) == open.count - 1)
    }

    @Test func aWrappedCommandLineHasTheSameWords() throws {
        let line = "mongosh mongodb://a,b/shop --quiet --eval 'db.c.find({ a: 1, b: 2 })' -u admin -p secret"
        let lines = CommandWrapping.lines(line, width: 30)
        #expect(lines.count > 2)
        #expect(
            try HostScript.parse(lines.joined(separator: "\n")).commands.map(\.words) == [HostScript.words(of: line)])
    }
}
