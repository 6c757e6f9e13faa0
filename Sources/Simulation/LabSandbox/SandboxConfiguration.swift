package import BSON
package import CloudPlatform
import PlatformCore
import QueryLanguage
import ShardCluster
package import SimKernel
import Wording

/// The initial state of a sandbox, from the front matter's `sandbox:`.
package struct SandboxConfiguration: Sendable, Hashable {
    /// 0 where the learner makes the cluster, with Atlas or on hosts.
    package var shards: Int
    /// Members of each shard's replica set.
    package var replicas: Int
    /// Instance size of the shards' members, M10 to M60.
    package var tier: String
    /// Region in Atlas' spelling.
    package var region: String
    /// The region of each member of a replica set, in order. If nil, all members are in `region`, as the routers are.
    package var regions: [String]?
    /// The regions of the shards that specify their own, by shard name.
    package var shardRegions: [String: String] = [:]
    /// The shards' names; by default shard-01, shard-02 and so on.
    package var names: [String]?
    package var routers: Int
    /// Whether commands need a user with the privileges for them.
    package var authorization: Bool
    /// Hosts on which the learner builds a cluster; empty if it exists from the start or comes from Atlas.
    package var hosts: [String]
    /// Other names and addresses of the learner's machine.
    var localhostNames: [String] = []
    /// The time that passes after a member is started, stopped or reconfigured.
    package var settle: Micros?
    /// Writes are refused above this many stored bytes.
    package var memoryLimitBytes: Int64
    /// The sandbox's maximum age in virtual time.
    package var maxLifetime: Micros
    package var models = ModelOptions()
    var indexBuildRate: Int?
    /// In MB/s.
    var copySpeed: Int?

    package static let indexBuildRates: ClosedRange<Int> = 1...1_000_000
    package static let copySpeeds: ClosedRange<Int> = 1...10_000

    package init(
        shards: Int = 2, replicas: Int = 3, tier: String = "M40", region: String = "EU_WEST_2", names: [String]? = nil,
        routers: Int = 1, authorization: Bool = false, hosts: [String] = [],
        memoryLimitBytes: Int64 = Limits.memoryBytes, maxLifetime: Micros = Limits.virtualTime
    ) {
        self.shards = shards
        self.replicas = replicas
        self.tier = tier
        self.region = region
        self.names = names
        self.routers = routers
        self.authorization = authorization
        self.hosts = hosts
        self.memoryLimitBytes = memoryLimitBytes
        self.maxLifetime = maxLifetime
    }

    /// The keys of a lab file. `init(parameters:)` also knows those of legacy editions.
    package static let keys = [
        "shards", "replicas", "tier", "region", "regions", "names", "routers", "auth", "hosts", "filesystemCache",
        "realisticOplog", "indexBuildRate", "copySpeed", "compose", "files", "settle", "localhost", "fileOwners",
        "prometheus",
    ]

    package init(parameters: BSONDocument) throws(SandboxProblem) {
        self.init()
        for (key, value) in parameters {
            switch key {
            case "shards":
                if let list = value.array {
                    try placeShards(list)
                } else {
                    shards = try Self.count(value, key, in: 0...Limits.shards)
                }
            case "replicas": replicas = try Self.replicas(value)
            case "routers": routers = try Self.count(value, key, in: 1...Limits.routers)
            case "auth": authorization = try Self.flag(value, key)
            case "tier": tier = try Self.tier(value)
            case "region": region = try Self.region(value)
            case "regions": regions = try Self.regions(value)
            case "names": names = try Self.names(value)
            case "hosts": hosts = try Self.hosts(value, key)
            case "localhost": localhostNames = try Self.hosts(value, key)
            case "compose", "files": break  // LabFormat reads these files.
            case "settle": settle = try Self.settle(value)
            case "filesystemCache": models.hasFilesystemCache = try Self.flag(value, key)
            case "fileOwners": models.hasFileOwners = try Self.flag(value, key)
            case "oplogDiffs": models.hasOplogDiffs = try Self.flag(value, key)
            case "realisticOplog": models.hasRealisticOplog = try Self.flag(value, key)
            case "realisticProcesses": models.limitsApplyRate = try Self.flag(value, key)
            case "prometheus": models.hasPrometheus = try Self.flag(value, key)
            case "keepFileSizes": models.keepsFileSizes = try Self.flag(value, key)
            case "indexBuildRate": indexBuildRate = try Self.count(value, key, in: Self.indexBuildRates)
            case "copySpeed": copySpeed = try Self.count(value, key, in: Self.copySpeeds)
            case "loadTest": models.loadTestVersion = try Self.count(value, key, in: ModelOptions.loadTestVersions)
            default:
                throw SandboxProblem(
                    message: "sandbox has no \"\(key)\". Valid keys: \(Self.keys.joined(separator: ", ")).", keys: [])
            }
        }
        if hosts.isEmpty, parameters["compose"] != nil { hosts = [ServerRegistry.localhost] }
        if hosts.isEmpty, parameters["files"] != nil { throw SandboxProblem("needs hosts or compose.", of: "files") }
        if !hosts.isEmpty {
            guard names == nil, parameters["routers"] == nil, !authorization, (parameters["shards"]?.int64 ?? 0) == 0,
                parameters["shards"]?.array == nil
            else {
                throw SandboxProblem(
                    message:
                        "sandbox: with hosts the cluster is built manually. Remove shards, names, routers and auth.",
                    keys: ["hosts", "routers"])
            }
            shards = 0
        }
        if !localhostNames.isEmpty, hosts.isEmpty || hosts.contains(where: localhostNames.contains) {
            throw SandboxProblem("needs hosts or compose, and names that no host has.", of: "localhost")
        }
        if let names {
            guard parameters["shards"]?.int64 == nil || shards == names.count else {
                throw SandboxProblem(
                    message: "sandbox: \(names.count) names are given for \(shards) shards. Remove shards or names.",
                    keys: ["names", "shards"])
            }
            shards = names.count
        }
    }

    /// Names of the initial shards.
    package var shardNames: [String] {
        names ?? (0..<shards).map { ShardNames.name($0 + 1) }
    }
}

extension SandboxConfiguration {
    /// Reads shards with a name and a region each: `[{ name: frankfurt, region: EU_CENTRAL_1 }]`.
    private mutating func placeShards(_ list: [BSONValue]) throws(SandboxProblem) {
        var names: [BSONValue] = []
        for value in list {
            guard let shard = value.document else {
                throw SandboxProblem("must be a number, or a list of { name: ..., region: ... }.", of: "shards")
            }
            for key in shard.keys where key != "name" && key != "region" {
                throw SandboxProblem("have no \"\(key)\", only a name and a region.", of: "shards", part: key)
            }
            guard let name = shard["name"]?.string else {
                throw SandboxProblem("in a list must have names, such as { name: frankfurt }.", of: "shards")
            }
            names.append(.string(name))
            guard let region = shard["region"] else { continue }
            shardRegions[name] = try Self.knownRegion(region, of: "shards")
        }
        self.names = try Self.names(.array(names), of: "shards")
    }

    /// A region of the latency table, in Atlas' spelling.
    private static func knownRegion(_ value: BSONValue, of key: String) throws(SandboxProblem) -> String {
        let text = value.string ?? ""
        if RegionLatency.index(of: text) != nil { return RegionLatency.atlasName(text) }
        let known = RegionLatency.regions.map(RegionLatency.atlasName)
        let near = nearest(RegionLatency.atlasName(text), in: known) ?? "EU_WEST_1 or US_EAST_1"
        throw SandboxProblem("contains the unknown region \"\(text)\". Did you mean \(near)?", of: key, part: text)
    }

    private static func count(_ value: BSONValue, _ key: String, in range: ClosedRange<Int>) throws(SandboxProblem)
        -> Int
    {
        guard let number = value.int64, let count = Int(exactly: number), range.contains(count) else {
            throw SandboxProblem("must be a whole number from \(range.lowerBound) to \(range.upperBound).", of: key)
        }
        return count
    }

    private static func flag(_ value: BSONValue, _ key: String) throws(SandboxProblem) -> Bool {
        guard let flag = value.bool else { throw SandboxProblem("must be true or false.", of: key) }
        return flag
    }

    private static func settle(_ value: BSONValue) throws(SandboxProblem) -> Micros {
        guard value.string != nil, let span = try? Span.parse(value, named: "settle"),
            (.seconds(1 as Int64)...Micros.hours(1)).contains(span)
        else { throw SandboxProblem("must be a duration from 1s to 1h, such as 15s.", of: "settle") }
        return span
    }

    private static func hosts(_ value: BSONValue, _ key: String) throws(SandboxProblem) -> [String] {
        let hosts = value.array?.compactMap(\.string) ?? []
        for name in hosts where !isHostName(name) {
            throw SandboxProblem(
                "cannot contain \"\(name)\". A host is a name of lowercase letters, digits, '-' and '_', "
                    + "or an IPv4 address.", of: key, part: name)
        }
        guard (1...Limits.hosts).contains(hosts.count), hosts.count == value.array?.count else {
            throw SandboxProblem(
                "must be a list of 1 to \(Limits.hosts) host names or IPv4 addresses.", of: key)
        }
        for (index, name) in hosts.enumerated() where hosts[..<index].contains(name) {
            throw SandboxProblem("contains \"\(name)\" twice.", of: key, part: name)
        }
        return hosts
    }

    /// Accepts names such as "cfg-1", "db-1.example.net" and "10.0.0.5".
    private static func isHostName(_ name: String) -> Bool {
        let labels = name.split(separator: ".", omittingEmptySubsequences: false)
        guard (1...40).contains(name.utf8.count), labels.allSatisfy(isLabel) else { return false }
        guard labels.count > 1, labels.allSatisfy({ $0.allSatisfy(\.isNumber) }) else { return true }
        return labels.count == 4 && labels.allSatisfy { UInt8($0) != nil } && labels[0] != "0" && labels[0] != "127"
    }

    private static func isLabel(_ label: Substring) -> Bool {
        !label.isEmpty
            && label.utf8.allSatisfy { (48...57).contains($0) || (97...122).contains($0) || $0 == 45 || $0 == 95 }
    }

    private static func replicas(_ value: BSONValue) throws(SandboxProblem) -> Int {
        let count = try count(value, "replicas", in: 1...Limits.replicas)
        guard count % 2 == 1 else {
            throw SandboxProblem("must be 1, 3, 5 or 7, so that votes cannot tie.", of: "replicas")
        }
        return count
    }

    private static func tier(_ value: BSONValue) throws(SandboxProblem) -> String {
        guard let name = value.string, Tier.named(name) != nil else {
            throw SandboxProblem("must be one of \(Tier.names).", of: "tier")
        }
        return name
    }

    private static func region(_ value: BSONValue) throws(SandboxProblem) -> String {
        guard let name = value.string, Region(atlas: name) != nil else {
            throw SandboxProblem("must be one of \(Region.atlasNames).", of: "region")
        }
        return name
    }

    private static func regions(_ value: BSONValue) throws(SandboxProblem) -> [String] {
        let regions = value.array?.compactMap(\.string) ?? []
        guard (2...Limits.replicas).contains(regions.count), regions.count == value.array?.count else {
            throw SandboxProblem(
                "must be a list of 2 to \(Limits.replicas) regions, such as EU_WEST_1 and US_EAST_1.", of: "regions")
        }
        var known: [String] = []
        for region in regions { known.append(try knownRegion(.string(region), of: "regions")) }
        return known
    }

    private static func names(_ value: BSONValue, of key: String = "names") throws(SandboxProblem) -> [String] {
        let names = value.array?.compactMap(\.string) ?? []
        let sound = names.allSatisfy { name in
            (1...40).contains(name.utf8.count)
                && name.utf8.allSatisfy { byte in
                    (48...57).contains(byte) || (97...122).contains(byte) || (65...90).contains(byte) || byte == 45
                        || byte == 95
                }
        }
        guard sound, (1...Limits.shards).contains(names.count), names.count == value.array?.count else {
            throw SandboxProblem(
                "must be a list of 1 to \(Limits.shards) shards with names of letters, digits, '-' and '_'.", of: key)
        }
        for (index, name) in names.enumerated() where names[..<index].contains(name) || name == "config" {
            throw SandboxProblem("contains \"\(name)\", which is taken. Choose another one.", of: key, part: name)
        }
        return names
    }
}
