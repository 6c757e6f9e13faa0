import LabSandbox
import LabShell
import Testing

@testable import LabMarkup

@Suite struct ReplyDigestTests {
    @Test(
        "Recognises the long replies as the shell prints them",
        arguments: [
            ("sh.status()", "balancer: {"), ("db.items.getShardDistribution()", "Totals: {"),
            ("db.items.find().explain()", "winningPlan"),
            ("db.items.insertMany(Array.from({ length: 30 }, () => ({})))", "... and 29 more"),
        ])
    func digest(command: String, words: String) throws {
        var sandbox = Sandbox(SandboxConfiguration(), seed: 7)
        var shell = Shell(database: "test")
        try #require(shell.run("sh.shardCollection('test.items', { _id: 1 })", on: &sandbox).error == nil)
        let reply = try #require(PrintedValue.read(shell.run(command, on: &sandbox).text))
        let lines = try #require(ReplyDigest.of(reply.values)).flatMap { $0.lines(width: 100) }
        #expect(lines.contains { $0.contains(words) }, "\(lines)")
    }
}
