import ArgumentParser
import LabLibrary
import LabTerminal
import SystemIO

/// A cluster to try commands on, without a lab.
struct ShellCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shell", abstract: "Try commands on an empty cluster, without a lab. Nothing is kept.")

    @Option(help: "How many shards the cluster has.")
    var shards = 2

    @Option(help: "How many members each shard's replica set has.")
    var replicas = 3

    @Option(help: "The size of the servers, M10 to M60.")
    var tier = "M40"

    @Option(help: "Another seed gives other latencies and elections.")
    var seed: UInt64 = 1

    @Option(help: "Read the commands from a file, a line each; - is standard input.")
    var script: String?

    @Flag(help: "Print one JSON object a line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    func validate() throws {
        guard !tier.isEmpty, tier.allSatisfy({ $0.isLetter || $0.isNumber }) else {
            throw ValidationError("--tier must be a size such as M40.")
        }
    }

    func run() throws {
        let session = try ClusterShell.session(
            sandbox: "{ shards: \(shards), replicas: \(replicas), tier: \(tier) }", seed: seed)
        let player = SessionPlayer(library: .current, script: script, isJSON: json, isPlain: plain, historyPath: nil)
        let status = try player.play(
            KeptSession(session), ClusterDisplay(base: player.display(RunCall())), comeBack: "shardlab shell")
        if status != .success { throw status }
    }
}
