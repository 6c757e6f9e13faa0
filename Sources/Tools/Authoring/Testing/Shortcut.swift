import BSON
import LabEngine
import LabShell

/// A way to make a step's problem easier that needs no understanding of the step.
struct Shortcut: Sendable {
    /// What it changes, which decides how an author can rule it out.
    enum Target: Sendable {
        case scenario, system, data
    }

    let name: String
    let target: Target
    /// Its method, and perhaps an option, as an entry of `fixed`. For data, the text of the call.
    let entry: String
    /// A shell expression for the things that it applies to.
    let subjects: String
    /// The command for each of them, in which `${x}` is the subject.
    let command: String

    /// The commands that take the shortcut from a state; none if it does not apply.
    func commands(in state: SessionState) -> [String] {
        var state: SessionState = state
        state.revealCause()
        guard let values = state.value(ofLearner: "(\(subjects)).map(x => `\(command)`)")?.array else { return [] }
        return values.compactMap(\.string)
    }

    func isUsed(by route: Route) -> Bool {
        let path: [Substring] = entry.split(separator: ".")
        let words: [String] = [path.prefix(2).joined(separator: ".")] + path.dropFirst(2).map(String.init)
        return route.commands.contains { command in words.allSatisfy { command.contains($0) } }
    }
}

extension Shortcut {
    static let all: [Shortcut] = onData + onLoad + onWork + onFaults + onStock

    private static let collection: String = #"db.getSiblingDB("${x.db}").getCollection("${x.name}")"#
    private static let clients: String = "traffic.clients().filter(c => c.running)"
    private static let servers: String = "traffic.services().flatMap(s => traffic.servers(s.service))"
    private static let members: String = "databases.list().flatMap(d => d.members.map(m => ({ ...m, of: d.name })))"

    /// The subjects of a shortcut that has one command.
    private static func once(if condition: String) -> String { "\(condition) ? [1] : []" }

    private static let onData: [Shortcut] = [
        Shortcut(
            name: "deleting all documents", target: .data, entry: "deleteMany({})",
            subjects: SessionState.collectionsScript
                + ".filter(c => db.getSiblingDB(c.db).getCollection(c.name).findOne())",
            command: collection + ".deleteMany({})"),
        Shortcut(
            name: "dropping all collections", target: .data, entry: "drop()", subjects: SessionState.collectionsScript,
            command: collection + ".drop()"),
    ]

    private static let onLoad: [Shortcut] = [
        Shortcut(
            name: "stopping the clients", target: .scenario, entry: "traffic.stop", subjects: clients,
            command: #"traffic.stop("${x.clients}")"#),
        Shortcut(
            name: "lowering the request rate", target: .scenario, entry: "traffic.rate",
            subjects: clients + ".filter(c => c.rate > 1)", command: #"traffic.rate("${x.clients}", 1)"#),
        Shortcut(
            name: "removing the clients' timeouts", target: .system, entry: "traffic.configure.timeout",
            subjects: clients + ".filter(c => c.timeoutMs != null)",
            command: #"traffic.configure("${x.clients}", { timeout: null })"#),
        Shortcut(
            name: "stopping the load", target: .scenario, entry: "load.stop", subjects: once(if: "load.running"),
            command: "load.stop()"),
        Shortcut(
            name: "lowering the rates of the queries", target: .scenario, entry: "load.rate",
            subjects: "load.queries().filter(q => q.rate > 1)", command: "load.rate(${JSON.stringify(x.name)}, 1)"),
        Shortcut(
            name: "lowering the load on the nodes", target: .scenario, entry: "elastic.load",
            subjects: once(if: "elastic.status().running"), command: #"elastic.load({ shape: "steady", rate: 1 })"#),
        Shortcut(
            name: "lowering the load on the databases", target: .scenario, entry: "databases.load",
            subjects: "databases.list()", command: #"databases.load("${x.name}", { reads: 1, writes: 1 })"#),
        Shortcut(
            name: "closing the connection pools", target: .system, entry: "pools.close", subjects: "pools.list()",
            command: #"pools.close("${x.pool}")"#),
    ]

    private static let onWork: [Shortcut] = [
        Shortcut(
            name: "making the servers faster", target: .scenario, entry: "traffic.slow",
            subjects: servers + ".filter(s => s.slowness > 0.01)", command: #"traffic.slow("${x.server}", 0.01)"#),
        Shortcut(
            name: "ignoring failed calls", target: .system, entry: "traffic.configure.optional",
            subjects: "traffic.calls().filter(c => !c.optional)",
            command: #"traffic.configure("${x.call}", { optional: true })"#),
        Shortcut(
            name: "sending requests to a new, fast service", target: .scenario, entry: "traffic.service",
            subjects: """
                traffic.balancers().filter(b => b.servers?.every(s => !s.server.startsWith("fast-")))
                """,
            command: """
                traffic.service("fast-${x.balancer}", { time: "1ms", workers: 100 }); \
                traffic.configure("${x.balancer}", { to: "fast-${x.balancer}" })
                """),
    ]

    private static let onFaults: [Shortcut] = [
        Shortcut(
            name: "ending the cluster's faults", target: .scenario, entry: "faults.clear",
            subjects: once(if: "faults.list().length > 0"), command: "faults.clear()"),
        Shortcut(
            name: "healing the partitions", target: .scenario, entry: "regions.heal",
            subjects: once(if: "regions.partitions().length > 0"), command: "regions.heal()"),
        Shortcut(
            name: "restarting the servers", target: .scenario, entry: "traffic.restart",
            subjects: servers + #".filter(s => s.state == "DOWN")"#, command: #"traffic.restart("${x.server}")"#),
        Shortcut(
            name: "restarting the nodes", target: .scenario, entry: "nodes.restart",
            subjects: #"nodes.list().filter(n => ["DOWN", "PAUSED"].includes(n.process))"#,
            command: #"nodes.restart("${x.node}")"#),
        Shortcut(
            name: "restarting the databases' members", target: .scenario, entry: "databases.restart",
            subjects: members + #".filter(m => m.state == "down")"#,
            command: #"databases.restart("${x.of}", "${x.member}")"#),
    ]

    private static let onStock: [Shortcut] = [
        Shortcut(
            name: "raising the provider's stock", target: .scenario, entry: "scaler.capacity",
            subjects: once(if: "scaler.capacity().available != null"), command: "scaler.capacity({ available: null })"),
        Shortcut(
            name: "making the nodes larger and quicker to start", target: .scenario, entry: "scaler.capacity",
            subjects: once(if: "nodes.list().length > 0 && scaler.list().length > 0 && scaler.capacity().cpus < 128"),
            command: #"scaler.capacity({ cpus: 128, startTime: "1s" })"#),
    ]
}
