import ShardCluster
import Wording

/// The hosts of a cluster that the learner builds, grouped into config servers, routers and replica sets.
///
/// A host without a process is placed by its name: "a-2" stands beside "a-1", and "cfg-1" among the config servers.
struct HostPlan: Sendable, Equatable {
    struct Group: Sendable, Equatable {
        let role: HostSnapshot.Role
        var hosts: [HostSnapshot]

        var replicaSet: String? { hosts.lazy.compactMap(\.replicaSet).first }
        var shard: String? { hosts.lazy.compactMap(\.shard).first }
        var isEmpty: Bool { hosts.allSatisfy { $0.state == .empty } }
        /// Whether the group has a primary or a running router.
        var isServing: Bool { hosts.contains { $0.state == .primary || $0.state == .running } }
    }

    private(set) var groups: [Group] = []

    var hosts: [HostSnapshot] { groups.flatMap(\.hosts) }
    var sets: [Group] { groups.filter { $0.role == .data } }

    /// Whether nothing belongs to a sharded cluster, so that the app connects to the sets directly.
    var isUnsharded: Bool { !groups.isEmpty && groups.allSatisfy { $0.role == .data && $0.shard == nil } }

    func group(_ role: HostSnapshot.Role) -> Group { groups.first { $0.role == role } ?? Group(role: role, hosts: []) }

    init(_ all: [HostSnapshot], focus: Focus) {
        let inFocus = Set(focus.select(Self.families(of: all.map(\.host))) { $0 })
        let started = all.filter { $0.role != nil }
        var keys: [String] = []
        for host in all {
            let family = Self.family(of: host.host)
            let model = host.role == nil ? started.first { Self.family(of: $0.host) == family } : host
            guard model != nil || inFocus.contains(family) else { continue }
            let role = model?.role ?? Self.role(ofFamily: family)
            let key = role == .data ? model?.replicaSet.map { "set " + $0 } ?? "hosts " + family : "\(role)"
            if let index = keys.firstIndex(of: key) {
                groups[index].hosts.append(host)
            } else {
                keys.append(key)
                groups.append(Group(role: role, hosts: [host]))
            }
        }
    }

    /// "cfg" for "cfg-1".
    static func family(of host: String) -> String {
        var name = host[...]
        while let last = name.last, last.isNumber || last == "-" { name.removeLast() }
        return name.isEmpty ? host : String(name)
    }

    static func families(of hosts: [String]) -> [String] {
        var seen: Set<String> = []
        return hosts.map(family).filter { seen.insert($0).inserted }
    }

    private static func role(ofFamily name: String) -> HostSnapshot.Role {
        if name.hasPrefix("cfg") || name.hasPrefix("config") { return .config }
        return name.hasPrefix("router") || name.hasPrefix("mongos") ? .router : .data
    }

    private var processes: Int { hosts.count { $0.state != .empty && $0.state != .stopped } }

    /// With its port if the host runs several processes.
    func name(of host: HostSnapshot) -> String { hosts.count { $0.host == host.host } > 1 ? host.address : host.host }

    /// What keeps a process or a set from working.
    var trouble: String? {
        if let odd = hosts.first(where: { $0.keyProblem != nil && !$0.isWorking }) {
            let problem = odd.key == .missing ? "runs without a key file" : "has a different key"
            return "\(name(of: odd)) \(problem), so the others will not accept it."
        }
        if processes == 0 { return "No process runs on these hosts yet." }
        if let router = hosts.first(where: { $0.state == .waiting }) {
            return "The router on \(router.host) is waiting, because it has not found its config servers."
        }
        if let set = groups.first(where: { !$0.isEmpty && !$0.isServing && $0.role != .router }) {
            let name = set.replicaSet ?? Self.family(of: set.hosts[0].host)
            return set.hosts.allSatisfy { $0.state == .uninitiated || $0.state == .empty }
                ? "The processes of \(name) do not know each other until the set is initiated."
                : "\(name) has no primary. An election needs a few seconds and a majority of the members."
        }
        return nil
    }

    var state: String {
        if isUnsharded {
            let primaries = hosts.filter { $0.state == .primary }.map { name(of: $0) }
            guard !primaries.isEmpty else { return "The app connects directly to a standalone server." }
            return "The app writes to the primary, \(listed(primaries, "or"))."
        }
        if let name = sets.first(where: { !$0.isEmpty && $0.shard == nil })?.replicaSet {
            return "\(name) is a replica set, but the cluster does not know it yet."
        }
        let routers = group(.router).hosts.count { $0.state == .running }
        guard routers > 0 else { return "Without a router, the app has nothing to connect to." }
        let shards = sets.count { $0.shard != nil }
        return
            "The cluster has \(counted(routers, "router")) and \(shards == 0 ? "no shard yet" : counted(shards, "shard"))."
    }

    var headlines: [Headline] { [Headline("\(processes) of \(hosts.count)", "Processes up", measure: "processes")] }

    func table(marksShardServers: Bool) -> SceneTable {
        SceneTable(
            "Hosts", columns: ["host", "state", "replica set", "shard"],
            rows: hosts.map { host in
                let flag = marksShardServers && host.isShardServer ? ", --shardsvr" : ""
                return [name(of: host), host.summary + flag, host.replicaSet ?? "", host.shard ?? ""]
            })
    }

    func events(since earlier: HostPlan) -> [SceneEvent] {
        let before = earlier.hosts
        var events: [SceneEvent] = hosts.compactMap { host in
            guard let old = before.first(where: { $0.host == host.host && $0.port == host.port }),
                old.state != host.state
            else { return nil }
            switch host.state {
            case .primary:
                return SceneEvent(
                    "\(name(of: host)) has won the election and is the primary of \(host.replicaSet ?? "its set").")
            case .running where old.state == .waiting:
                return SceneEvent("The router on \(host.host) has found the config servers and accepts clients.")
            case .stopped: return SceneEvent("The process on \(name(of: host)) has stopped.", isFailure: true)
            default: return nil
            }
        }
        for name in sets.compactMap(\.shard) where !before.contains(where: { $0.shard == name }) {
            events.append(SceneEvent("\(name) is now a shard. The config servers have recorded it for all routers."))
        }
        return events
    }
}

extension HostSnapshot {
    var address: String { port.map { "\(host):\($0)" } ?? host }

    var isWorking: Bool { [.primary, .secondary, .running].contains(state) }

    var keyProblem: String? {
        guard state != .stopped else { return nil }
        return key == .missing ? "no key" : key == .different ? "other key" : nil
    }

    var summary: String {
        [word, keyProblem, hasShell ? "shell connected" : nil].compactMap(\.self).joined(separator: ", ")
    }

    var word: String {
        switch state {
        case .empty: file == nil ? "empty" : "no process"
        case .stopped: "stopped"
        case .waiting: "no config server"
        case .uninitiated: "no set yet"
        case .running: role == .router ? "mongos" : "mongod"
        case .primary: "primary"
        case .secondary: "secondary"
        case .other(let name): name.lowercased()
        }
    }
}
