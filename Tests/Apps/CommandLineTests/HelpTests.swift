import TestSupport
import Testing

@Suite("Help")
struct HelpTests {
    @Test("Every form of the overview has the groups and ends with examples", arguments: [[], ["-h"], ["help"]])
    func overview(arguments: [String]) throws {
        let headings = try Shardlab()(arguments).output.matches(of: /\n([A-Z ]+):\n/).map(\.1)
        #expect(headings == ["OPTIONS", "LEARN", "TEACH", "WRITE LABS", "CONNECT", "OPERATE", "EXAMPLES"])
    }

    @Test(
        "Suggests the command for a task",
        arguments: [("grades", "shardlab verify"), ("backup", "shardlab store copy")])
    func suggestion(word: String, command: String) throws {
        let result = try Shardlab()(word)
        #expect(result.status == 2)
        #expect(result.error.contains(command))
    }

    @Test("Each randomized test of bench has its own help", arguments: ["swarm", "elastic-swarm", "fuzz"])
    func benchSubcommand(name: String) throws {
        #expect(try Shardlab()("bench", name, "--help").output.contains("USAGE: shardlab bench \(name) [--seeds"))
    }

    @Test("Completions offer commands and options", arguments: ["bash", "zsh", "fish"])
    func completions(shell: String) throws {
        let script = try Shardlab()("--generate-completion-script", shell).output
        for name in ["sandbox", "roster", "delete", "elastic-swarm"] { #expect(script.contains(name), "\(name)") }
    }
}
