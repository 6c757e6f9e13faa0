import ArgumentParser
import Benchmarks
import CloudPlatform
import Foundation
import LabLibrary
import LabTerminal
import LabViews
import ShardCluster
import ShellSyntax
import Swarms
import SystemIO

/// Measures this program on this machine.
struct Bench: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run benchmarks, swarms and fuzzers.",
        discussion: "Names: \(Benchmark.all.map(\.name).joined(separator: ", ")). Without a name, all benchmarks run.")

    @Argument(help: "The benchmarks to run.")
    var names: [String] = []

    @Flag(help: "Print a JSON list of {name, value, unit, better, conditions, peers}.")
    var json = false

    @Option(
        help: "With swarm, elastic-swarm or fuzz: the number of seeds to run. The swarms stop at the first failure.")
    var seeds: UInt64?

    @Option(help: "With --seeds: the first seed.")
    var from: UInt64?

    @Option(help: "With swarm, elastic-swarm or fuzz: run this seed, and print what it did.")
    var seed: UInt64?

    @Option(help: ArgumentHelp(visibility: .hidden))
    var plant: String?

    @Option(help: ArgumentHelp(visibility: .hidden))
    var without: String?

    /// Runs random inputs in this process, for the one that has started it.
    @Flag(help: ArgumentHelp(visibility: .hidden))
    var inProcess = false

    @Flag(help: "With --seeds: continue after a seed fails.")
    var goOn = false

    @Option(help: "With serve: measure this shardlab executable instead, such as an earlier version.")
    var server: String?

    @Option(name: .customLong("part"), help: "With serve: run only this part. Can be repeated.")
    var parts: [ServePart] = []

    @Option(
        help: ArgumentHelp(
            "With serve: measure this PostgreSQL database, in temporary schemas. SHARDLAB_STORE is used only as env:SHARDLAB_STORE.",
            valueName: "url"))
    var store: String?

    /// Divides the sizes in `serve`, for tests.
    @Option(help: ArgumentHelp(visibility: .hidden))
    var divisor = 1

    func validate() throws {
        if !parts.isEmpty, names != ["serve"] { throw ValidationError("--part can only be used with serve.") }
        if store != nil, names != ["serve"] { throw ValidationError("--store can only be used with serve.") }
        for part in parts where store == nil ? part.needsDatabase : !ServePart.withDatabase.contains(part) {
            throw ValidationError(
                "--part \(part.rawValue) \(store == nil ? "requires" : "cannot be used with") --store.")
        }
        if server != nil, names != ["serve"] { throw ValidationError("--server can only be used with serve.") }
        guard let from else { return }
        guard let seeds else {
            throw ValidationError("--from requires --seeds. Example: shardlab bench swarm --seeds 1000 --from 5001")
        }
        guard from > 0, !from.addingReportingOverflow(seeds).overflow else {
            throw ValidationError("--from must be at least 1, and the last seed at most \(UInt64.max).")
        }
    }

    func run() throws {
        if seed != nil || seeds != nil { return try runSwarm() }
        var chosen = try names.isEmpty ? Benchmark.all : names.map(Self.benchmark)
        if names == ["serve"] {
            let setup = ServeSetup(
                program: server.map { URL(filePath: $0).absoluteURL },
                database: try store.map { try StoreArgument.url($0, option: "--store") }, divisor: divisor)
            let all: [ServePart] = store == nil ? ServePart.withoutDatabase : ServePart.withDatabase
            chosen = [.serve(setup, parts: parts.isEmpty ? all : parts)]
        }
        let results = try chosen.flatMap { try $0.run(LabSearchPath()) }
        if json {
            try Console.print(try JSONText.pretty(results))
        } else {
            let surface = TerminalFacts.now().surface(isPlain: false)
            for line in BenchTable.lines(results, on: surface) { try Console.print(line) }
        }
    }

    private func runSwarm() throws {
        switch names {
        case ["swarm"]:
            let injectedBugs = Set(try Self.choice(plant, of: InjectedBug.allCases, option: "--plant"))
            let parts = SwarmPart.all.subtracting(
                try Self.choice(without, of: SwarmPart.allCases, option: "--without"))
            try runSeeds(SwarmRun(keepsGoing: goOn) { Swarm.run(seed: $0, injectedBugs: injectedBugs, parts: parts) })
        case ["elastic-swarm"]:
            let injectedBugs = Set(try Self.choice(plant, of: InjectedElasticBug.allCases, option: "--plant"))
            try runSeeds(SwarmRun(keepsGoing: goOn) { ElasticSwarm.run(seed: $0, injectedBugs: injectedBugs) })
        case ["fuzz"]:
            if let seed { return try FuzzRun.show(seed, library: LabSearchPath()) }
            let run = try FuzzRun(first: from ?? 1, count: seeds ?? 1, library: LabSearchPath())
            try inProcess ? run.runInProcess() : run.run()
        default:
            throw Problem(
                "--seed and --seeds apply only to swarm, elastic-swarm and fuzz. Example: shardlab bench swarm --seeds 1000"
            )
        }
    }

    private func runSeeds<Report: SeedReport>(_ run: SwarmRun<Report>) throws {
        if let seed { return try run.one(seed) }
        if let seeds { try run.many(seeds, from: from ?? 1) }
    }

    /// Names with commas between them.
    private static func choice<Name: RawRepresentable<String>>(
        _ text: String?, of all: [Name], option: String
    ) throws -> [Name] {
        try (text ?? "").split(separator: ",").map { word in
            if let name = Name(rawValue: String(word)) { return name }
            let known = all.map(\.rawValue).joined(separator: ", ")
            throw Problem("\"\(word)\" is not a valid value for \(option). Valid values: \(known).")
        }
    }

    private static func benchmark(_ name: String) throws -> Benchmark {
        if let benchmark = Benchmark.all.first(where: { $0.name == name }) { return benchmark }
        let names = Benchmark.all.map(\.name)
        let known = "Available benchmarks: \(names.joined(separator: ", "))."
        guard let nearest = nearest(name, in: names) else { throw Problem("Unknown benchmark \"\(name)\". \(known)") }
        throw Problem("Unknown benchmark \"\(name)\". Did you mean \(nearest)? \(known)")
    }
}

extension ServePart: ExpressibleByArgument {}
