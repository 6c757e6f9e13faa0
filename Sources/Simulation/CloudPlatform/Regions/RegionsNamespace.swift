import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import Signatures
import SimKernel

private let storeName = Parameter.string("store")
private let regionName = Parameter.string("region")
private let keyName = Parameter.string("key")

extension Platform {
    package static let regionsNamespace = PlatformNamespace(
        "regions", "Regions, links between them, stores with a leader in each",
        network + stores + storedValues + (probes + users).map(\.roundingFigures))

    private static let network: [PlatformMethod] = [
        .reads("list", [], "Lists the regions.") { _, _, _ in
            .array(RegionLatency.regions.map { .string($0) })
        },
        .reads(
            "roundTrip", [.string("a"), .string("b")], "Returns the round-trip time in milliseconds.",
            #""us-east1", "us-west1""#, unit: "ms"
        ) { _, call, _ in
            let (a, b) = (try call.region(0), try call.region(1))
            let micros = RegionLatency.roundTrip(a, b) ?? RegionLatency.farthest
            return micros % 1_000 == 0 ? .number(micros / 1_000) : .double(micros.inSeconds * 1_000)
        },
        .writes(
            "partition", .starts(.fault, "a partition"), [regionName, .string("other").optional],
            "Cuts two regions off from each other, or one from all.",
            #""us-east1", "us-west1""#
        ) { platform, call, _ in try platform.partitionRegions(call) },
        .writes(
            "heal", .changes(.fault, "a partition"), [regionName.optional, .string("other").optional],
            "Restores one link, all links of a region, or all.",
            #""us-east1", "us-west1""#
        ) { platform, call, _ in try platform.healRegions(call) }.with {
            $0.subjectPosition = nil
        },
        .reads("partitions", [], "Lists the links that are cut.") { platform, _, _ in
            .array(platform.regions.network.cuts.map { .document($0.document) })
        },
    ]

    private static let stores: [PlatformMethod] = [
        .writes(
            "store", .system, [.options(MultiLeaderStore.options)], "Creates a store with a leader in each region.",
            #"{ name: "cart", regions: ["us-east1", "us-west1"], policy: "lastWriterWins" }"#
        ) { platform, call, _ in try platform.makeStore(try call.options(0)) },
        .reads("stores", [], "Lists the stores.") { platform, _, _ in
            .array(
                platform.regions.stores.map {
                    .document($0.status(now: platform.now, network: platform.regions.network))
                })
        },
        storeMethod("status", "Shows a store's leaders, clocks and lost writes.") { platform, store in
            .document(store.status(now: platform.now, network: platform.regions.network))
        },
        .writes(
            "skew", .starts(.data, "the clock"), [storeName, regionName, .span("ahead")],
            "Sets how far a leader's clock is ahead; \"-2s\" is behind.",
            #""cart", "us-west1", "-2s""#
        ) { platform, call, _ in try platform.skew(call) },
        .reads(
            "history", [storeName, keyName.optional], "Lists all writes, and the outcome of each.", #""cart", "basket""#
        ) { platform, call, _ in try platform.history(call) },
        storeMethod("lost", "Lists acknowledged writes that were dropped, and the writes that replaced them.") {
            _, store in
            .array(store.lost().map { .document($0) })
        },
        storeMethod("converged", "Returns whether all leaders have the same data.") { _, store in .bool(store.converged)
        },
    ]

    private static let storedValues: [PlatformMethod] = [
        writing("put", [.any("value"), .options(putOptions).optional], "Writes a value", "{ milk: 1 }", key: "basket"),
        .reads(
            "get", [storeName, regionName, keyName], "Returns a key's value at a region's leader, or null.",
            #""cart", "us-east1", "basket""#
        ) { platform, call, _ in try platform.read("get", call) },
        .reads(
            "siblings", [storeName, regionName, keyName], "Lists concurrent values of a key.",
            #""cart", "us-east1", "basket""#
        ) { platform, call, _ in try platform.read("siblings", call) },
        writing("increment", [.number("by").optional], "Raises a counter", "1", store: "likes"),
        writing("add", [.any("element")], "Adds an element to a set", "\"new\"", store: "tags"),
        writing("remove", [.any("element")], "Removes an element from a set", "\"new\"", store: "tags"),
    ]

    private static let probes: [PlatformMethod] = [
        .writes(
            "probe", .starts(.load, "the load"), [.options(ProbeSpecification.options)],
            "Starts a client that measures availability and latency.",
            #"{ name: "app", from: "us-east1", store: "cart", reads: 10, writes: 5, duration: "2m" }"#
        ) { platform, call, _ in try platform.beginProbe(call) },
        .reads("probes", [], "Lists the probes.") { platform, _, _ in
            .array(
                platform.regions.plainProbes.latest(by: \.specification.name).map { .document(platform.heading($0)) })
        },
        .reads(
            "figures", [.string("probe"), .window],
            "Shows what a probe measured: availability, stale reads, lost writes, latencies.", #""app", { last: "1m" }"#
        ) { platform, call, cluster in
            let probe = try platform.probe(named: try call.string(0, "the probe's name"))
            let window = try Window(call.value(1), now: platform.now)
            return .document(platform.figures(probe, window, cluster: &cluster))
        },
    ]

    private static let users: [PlatformMethod] = [
        .writes(
            "users", .starts(.load, "the load"), [.options(RegionUsers.options)], "Starts users in several regions.",
            #"{ name: "day", users: { EU_WEST_1: 20, US_EAST_1: 20 }, uri: "mongodb://shard-01-a/?replicaSet=shard-01&readPreference=nearest" }"#
        ) { platform, call, cluster in
            try platform.startRegionUsers(try call.options(0), cluster: &cluster)
        },
        .reads(
            "report", [.string("users"), .window],
            "Shows latency, the share within 100 ms, staleness and who served, by region; over all: lost writes, recovery point, and the longest time without an answer.",
            #""day", { last: "1m" }"#
        ) { platform, call, cluster in
            try platform.reportRegionUsers(call, cluster: &cluster)
        },
    ]

    // MARK: Kinds of methods

    private static func storeMethod(
        _ name: String, _ summary: String, _ view: @escaping @Sendable (Platform, MultiLeaderStore) -> BSONValue
    ) -> PlatformMethod {
        .reads(name, [storeName], summary, #""cart""#) { platform, call, _ in
            view(platform, platform.regions.stores[try platform.store(call)])
        }
    }

    /// A write at a region's leader.
    private static func writing(
        _ name: String, _ parameters: [Parameter], _ summary: String, _ example: String, store named: String = "cart",
        key: String = "home"
    ) -> PlatformMethod {
        .writes(
            name, .system, [storeName, regionName, .string("key")] + parameters, summary + " at a region's leader.",
            "\"\(named)\", \"us-east1\", \"\(key)\", \(example)"
        ) { platform, call, _ in try platform.write(name, call) }
    }

    private static let putOptions = [
        MethodOption(
            "context", .names("what regions.get returned as context"), "Replaces the values that were read with it.")
    ]
}

extension Platform {
    mutating func reportRegionUsers(_ arguments: Arguments, cluster: inout Cluster) throws(CommandError) -> BSONValue {
        let wanted = try arguments.string(0, "the users' name")
        guard let users = regions.users.last(where: { $0.name == wanted }) else {
            let names = regions.users.map(\.name).joined(separator: ", ")
            throw .badValue(
                "There are no users \"\(wanted)\". "
                    + (names.isEmpty ? "regions.users({...}) starts some." : "Available: \(names)."))
        }
        let window = try Window(arguments.value(1), now: now)
        return .document(regionReport(users, window, quickMs: RegionUsers.quick, cluster: &cluster))
    }
}
