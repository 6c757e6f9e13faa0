import ArgumentParser
import Benchmarks
import CloudPlatform
import LabLibrary
import ShardCluster
import Swarms
import SystemIO

struct SwarmCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "swarm", abstract: "Test the simulated cluster with random operations and faults.")

    @OptionGroup var seeds: SeedOptions

    @Option(help: .hidden)
    var plant: String?

    @Option(help: .hidden)
    var without: String?

    func run() throws {
        let bugs = Set(try choices(plant, among: InjectedBug.allCases, option: "--plant"))
        let parts = SwarmPart.all.subtracting(try choices(without, among: SwarmPart.allCases, option: "--without"))
        try seeds.run { Swarm.run(seed: $0, injectedBugs: bugs, parts: parts) }
    }
}

struct ElasticSwarmCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "elastic-swarm", abstract: "Test the simulated cloud platform with random load and faults.")

    @OptionGroup var seeds: SeedOptions

    @Option(help: .hidden)
    var plant: String?

    func run() throws {
        let bugs = Set(try choices(plant, among: InjectedElasticBug.allCases, option: "--plant"))
        try seeds.run { ElasticSwarm.run(seed: $0, injectedBugs: bugs) }
    }
}

struct FuzzCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "fuzz", abstract: "Look for crashes and hangs with random input.")

    @OptionGroup var seeds: SeedOptions

    /// Runs a batch of seeds as a child of the process that started this one.
    @Flag(help: .hidden)
    var inProcess = false

    func run() throws {
        if let seed = seeds.seed { return try FuzzRun.show(seed, library: LabSearchPath()) }
        let run = try FuzzRun(first: seeds.from ?? 1, count: seeds.count ?? 1, library: LabSearchPath())
        try inProcess ? run.runInProcess() : run.run()
    }
}

struct SeedOptions: ParsableArguments {
    @Option(name: .customLong("seeds"), help: ArgumentHelp("The number of seeds to run.", valueName: "count"))
    var count: UInt64?

    @Option(help: ArgumentHelp("With --seeds: the first seed. (default: 1)", valueName: "seed"))
    var from: UInt64?

    @Option(help: "Run only this seed, and print what it did.")
    var seed: UInt64?

    @Flag(help: "With --seeds: continue after a seed fails, as fuzz always does.")
    var keepGoing = false

    func validate() throws {
        if from != nil, count == nil { throw ValidationError("--from requires --seeds.") }
        if seed == nil, count == nil { throw ValidationError("Specify --seeds or --seed, such as --seeds 1000.") }
        if let from, let count, from == 0 || from.addingReportingOverflow(count).overflow {
            throw ValidationError("--from must be at least 1, and the last seed at most \(UInt64.max).")
        }
    }

    func run(_ swarm: @escaping @Sendable (UInt64) -> some SeedReport) throws {
        let run = SwarmRun(keepsGoing: keepGoing, run: swarm)
        if let seed { return try run.one(seed) }
        if let count { try run.many(count, from: from ?? 1) }
    }
}

/// Parses a comma-separated list of names.
private func choices<Name: RawRepresentable<String>>(_ text: String?, among all: [Name], option: String) throws
    -> [Name]
{
    try (text ?? "").split(separator: ",").map { word in
        if let name = Name(rawValue: String(word)) { return name }
        let known = all.map(\.rawValue).joined(separator: ", ")
        throw PlainError("\"\(word)\" is not a valid value for \(option). Valid values: \(known).")
    }
}
