import ArgumentParser
import LabLibrary
import LabTerminal
import Progress
import SystemIO

/// A cluster to try commands on, without a lab.
struct ShellCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shell", abstract: "Try commands on an empty cluster, without a lab. Nothing is saved.")

    @Option(help: "The number of shards.")
    var shards = 2

    @Option(help: "The number of members in each shard's replica set.")
    var replicas = 3

    @Option(help: "The size of the servers, M10 to M60.")
    var tier = "M40"

    @Option(help: "The seed for latencies and elections.")
    var seed: UInt64 = 1

    @Option(help: "Read commands from a file, one per line. Use - for standard input.")
    var script: String?

    @Flag(help: "Print one JSON object per line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    @OptionGroup var labs: LabsOptions

    func validate() throws {
        guard !tier.isEmpty, tier.allSatisfy({ $0.isLetter || $0.isNumber }) else {
            throw ValidationError("--tier must be a size such as M40.")
        }
    }

    func run() throws {
        let session = try ClusterShell.session(
            sandbox: "{ shards: \(shards), replicas: \(replicas), tier: \(tier) }", seed: seed)
        let player = SessionPlayer(library: try labs.searchPath(), script: script, isJSON: json, isPlain: plain)
        let result = try player.play(
            PersistedSession(session), ClusterDisplay(base: player.display(RunCall())), resumeCommand: "shardlab shell")
        try result.check()
    }
}
