import LabSandbox
import Testing

@testable import LabShell

struct CommandHelpTests {
    @Test(arguments: [
        ("rebalancer.configure", "not 0. A number from 0 to 1."), ("atlas.accessList", "accessList(project)"),
    ])
    func aMethodsHelpSaysWhatItAccepts(method: String, expected: String) {
        var bench = Bench()
        let text = bench.run("help('\(method)')")
        #expect(text.contains(expected))
    }

    @Test("The example in a command's help works", arguments: CommandHelp.examples.keys.sorted())
    func example(name: String) throws {
        var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: 1)
        var shell = Shell(database: "shop", constants: [])
        let setup =
            #"sh.shardCollection("shop.orders", { customer: 1 }); db.orders.createIndex({ customer: 1, order: 1 })"#
        #expect(shell.run(setup, on: &sandbox).error == nil)
        let help = shell.run("help(\"\(name)\")", on: &sandbox).text
        let example = try #require(help.split(separator: "For example: ").dropFirst().first)
        #expect(shell.run(String(example), on: &sandbox).error == nil)
    }
}
