import ArgumentParser
import Foundation
import LabEngine
import LabLibrary
import LabShell
import LabTerminal
import RemoteCluster
import Storage
import SystemIO

/// A cluster to try commands on, without a lab.
struct ShellCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "shell", abstract: "Open a shell on a simulated or a real cluster.",
        discussion: """
            By default, commands run on an empty simulated cluster, and nothing is saved. With --uri, they run on a \
            real MongoDB deployment, and their changes are permanent. A script has the same exit codes as in run.
            """)

    @Option(
        help: ArgumentHelp(
            "Connect to a real cluster: mongodb://[user@]host:port/[database].",
            discussion: "A missing password is read from $\(EnvironmentVariable.mongoDBPassword), or asked for."))
    var uri: String?

    @Option(
        help: ArgumentHelp("Simulate the MongoDB services of a Docker Compose file.", valueName: "file"),
        completion: .file())
    var compose: String?

    @Option(
        help: ArgumentHelp("With --compose, read variables from this file instead of .env.", valueName: "file"),
        completion: .file())
    var envFile: String?

    @Option(
        help: ArgumentHelp(
            "The number of shards. With --load, use 0 for a replica set without routers.", valueName: "count"))
    var shards = 2

    @Option(help: ArgumentHelp("The number of members in each shard's replica set.", valueName: "count"))
    var replicas = 3

    @Option(help: "The size of the servers, M10 to M60.")
    var tier = "M40"

    @Option(help: "The seed for latencies and elections.")
    var seed: UInt64 = 1

    @Option(help: ArgumentHelp("Read commands from a file, one per line. Use - for standard input.", valueName: "file"))
    var script: String?

    @Flag(help: "With --uri, continue a script after an error. By default it stops there.")
    var keepGoing = false

    @OptionGroup var loading: LoadOptions

    @Flag(help: "Print one JSON object per line.")
    var json = false

    @Flag(help: "For screen readers: no drawings, no colour, no cursor movement.")
    var plain = false

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: PackFolder

    func validate() throws {
        guard !tier.isEmpty, tier.allSatisfy({ $0.isLetter || $0.isNumber }) else {
            throw ValidationError("--tier must be a size such as M40.")
        }
        guard compose == nil || uri == nil && loading.load == nil && (shards, replicas, tier) == (2, 3, "M40") else {
            throw ValidationError(
                "--compose describes the cluster. Omit --uri, --load, --shards, --replicas and --tier.")
        }
        guard uri != nil || !keepGoing else { throw ValidationError("--keep-going needs --uri.") }
        guard envFile == nil || compose != nil else { throw ValidationError("--env-file needs --compose.") }
        guard uri == nil || loading.load == nil else {
            throw ValidationError("--load fills a simulated cluster. For a real one, use mongoimport.")
        }
        guard uri == nil || (shards, replicas, tier, seed) == (2, 3, "M40", 1) else {
            throw ValidationError(
                "--shards, --replicas, --tier and --seed describe a simulated cluster. Omit them with --uri.")
        }
    }

    private func run(on uri: String) throws {
        let cluster: MongoCluster
        do throws(RemoteError) {
            cluster = try MongoCluster(
                uri: Passwords.original(of: uri) ?? uri,
                password: ProcessInfo.processInfo.environment[EnvironmentVariable.mongoDBPassword.rawValue],
                readPassword: SessionPlayer.readPassword)
        } catch {
            throw PlainError(error.message)
        }
        defer { cluster.close() }
        for name in cluster.ignoredOptions { Console.printError("Ignoring the unsupported URI option \"\(name)\".") }
        let player = SessionPlayer(library: try labs.searchPath(data), script: script, isJSON: json, isPlain: plain)
        try player.play(on: cluster, keepsGoing: keepGoing).check()
    }

    func run() throws {
        if let uri { return try run(on: uri) }
        let file = try loading.file()
        let isSharded = shards != 0 || file == nil
        let sets = isSharded ? "shards: \(shards)" : "names: [rs0]"
        let sandbox = "{ \(sets), replicas: \(replicas), tier: \(tier) }"
        let (session, startup) =
            try compose.map { try ClusterShell.session(compose: $0, variablesFile: envFile, seed: seed) }
            ?? (ClusterShell.session(sandbox: sandbox, isSharded: isSharded, seed: seed, loading: file), [])
        let player = SessionPlayer(library: try labs.searchPath(data), script: script, isJSON: json, isPlain: plain)
        let display = ClusterDisplay(base: player.display(RunCall()), loaded: file, startup: startup)
        try player.play(PersistedSession(session), display, resumeCommand: "shardlab shell").check()
        if display.hasFailedStartup, !player.isTyped { try PlayResult.failedInput.check() }
    }
}
