import BSON
import CloudPlatform
package import LabSandbox

extension Inventory {
    /// Whether the members of replica sets are among it, as processes that the learner has started.
    package var hasProcesses: Bool { groups.contains { $0.title == Reader.processes } }

    /// What a learner has built: nodes, services, databases, machines.
    ///
    /// Everything is asked on a copy, so that a view changes nothing.
    package init(_ sandbox: Sandbox) {
        let reader = Reader(sandbox: sandbox)
        self.init(
            groups: [reader.nodes] + reader.services + reader.databases + reader.stores
                + [reader.pools, reader.stressTests, reader.processes, reader.hosts] + reader.clusters)
    }
}

/// Turns the documents that the shell's methods return into rows.
private final class Reader {
    static let processes = "Processes"

    /// A copy that all calls share, since each copy that is changed costs time.
    private var sandbox: Sandbox

    init(sandbox: Sandbox) { self.sandbox = sandbox }

    private func rows(_ method: String, _ arguments: BSONValue...) -> [BSONDocument] {
        (try? sandbox.call(method, arguments))?.array?.compactMap(\.document) ?? []
    }

    // MARK: Elastic nodes

    var nodes: Inventory.Group {
        let nodes = rows("nodes.list")
        let largest = nodes.map { $0.number("bytes") }.max() ?? 0
        return Inventory.Group(
            "Nodes",
            nodes.map { node in
                let (state, word) = Self.state(ofNode: node)
                let (bytes, requests) = (node.number("bytes"), node.number("requests"))
                return Inventory.Item(
                    node.text("node"), state,
                    [
                        word, bytes > 0 ? Figure.bytes(Int64(bytes)) : nil,
                        requests > 0 ? "\(Figure.compact(requests)) requests/s" : nil,
                        requests > 0 ? "CPU \(Figure.percent(node.number("cpu") / 100))" : nil,
                    ], share: largest > 0 ? bytes / largest : nil)
            })
    }

    private static func state(ofNode node: BSONDocument) -> (Inventory.State, String) {
        let process = node.text("process").lowercased()
        if process != "running" { return (.down, process) }
        if node.holds("joining") { return (.changing, "joining") }
        if node.holds("leaving") { return (.changing, "leaving") }
        return node.holds("active") ? (.up, "up") : (.down, "unresponsive")
    }

    // MARK: Servers behind balancers

    var services: [Inventory.Group] {
        rows("traffic.services").map { service in
            let name = service.text("service")
            return Inventory.Group(
                "Service \(name)",
                rows("traffic.servers", .string(name)).map { server in
                    let state = server.text("state").lowercased()
                    let (waiting, slowness) = (server.number("queue"), server.number("slowness"))
                    let use = server["utilisation"]?.double
                    return Inventory.Item(
                        server.text("server"), state == "up" ? .up : state == "down" ? .down : .changing,
                        [
                            state, use.map { "\(Figure.percent($0)) busy" },
                            waiting > 0 ? "\(Figure.compact(waiting)) waiting" : nil,
                            slowness > 1 ? "\(Figure.decimal(slowness)) times slower" : nil,
                        ], share: use ?? 0)
                })
        }
    }

    // MARK: Databases

    var databases: [Inventory.Group] {
        rows("databases.list").map { database in
            let members = database["members"]?.array?.compactMap(\.document) ?? []
            return Inventory.Group(
                "Database \(database.text("name")), \(database.text("engine"))",
                members.map { member in
                    let isRunning = member.text("state") == "running"
                    let behind = member.number("lagSeconds")
                    let use = member.number("cpu") / 100
                    return Inventory.Item(
                        member.text("member"), !isRunning ? .down : member.holds("cutOff") ? .changing : .up,
                        [
                            member.text("role"), isRunning ? nil : member.text("state"),
                            member.holds("cutOff") ? "cut off" : nil, "CPU \(Figure.percent(use))",
                            behind > 0.1 ? "\(Figure.span(seconds: behind)) behind" : nil,
                        ], share: use)
                })
        }
    }

    /// Stores with a leader in each region.
    var stores: [Inventory.Group] {
        rows("regions.stores").map { store in
            let leaders = store["leaders"]?.array?.compactMap(\.document) ?? []
            let lost = store.number("lost")
            return Inventory.Group(
                "Store \(store.text("name"))" + (lost > 0 ? ", \(Figure.compact(lost)) writes lost" : ""),
                leaders.map { leader in
                    let cut = leader["cutOffFrom"]?.array?.compactMap(\.string) ?? []
                    let behind = leader.number("behindOnKeys")
                    return Inventory.Item(
                        leader.text("region"), cut.isEmpty ? .up : .changing,
                        [
                            "leader", "\(Figure.compact(leader.number("writes"))) writes",
                            behind > 0 ? "\(Figure.compact(behind)) keys behind" : nil,
                            cut.isEmpty ? nil : "cut off from \(cut.joined(separator: ", "))",
                        ])
                })
        }
    }

    // MARK: Clients

    var pools: Inventory.Group {
        Inventory.Group(
            "Connection pools",
            rows("pools.list").map { pool in
                let preference = pool["readPreference"]?.document?.text("mode") ?? "primary"
                return Inventory.Item(
                    pool.text("pool"), .up,
                    [
                        "reads: \(preference)",
                        "at most \(Figure.compact(pool.number("maxPoolSize"))) connections each",
                    ])
            })
    }

    var stressTests: Inventory.Group {
        Inventory.Group(
            "Stress tests",
            rows("stress.list").map { test in
                let state = test.text("state").lowercased()
                return Inventory.Item(
                    test.text("test"), state == "running" ? .changing : .up,
                    [
                        state, "\(Figure.compact(test.number("requests"))) requests",
                        test["success"]?.double.map { "\(Figure.percent($0)) succeeded" },
                    ])
            })
    }

    // MARK: Machines

    /// Database processes that the learner has started on empty hosts.
    var processes: Inventory.Group {
        Inventory.Group(
            Self.processes,
            rows("servers.list").map { process in
                let (state, role, set) = (process.text("state"), process.text("role"), process.text("set"))
                return Inventory.Item(
                    "\(process.text("host")):\(Figure.decimal(process.number("port")))",
                    state == "running" ? .up : .down,
                    [
                        state == "running" ? nil : state, "\(process.text("program")), \(role)",
                        set.isEmpty ? nil : "\(process.text("member").lowercased()) of \(set)",
                    ])
            })
    }

    var hosts: Inventory.Group {
        Inventory.Group(
            "Hosts",
            rows("ec2.instances").map { host in
                let state = host.text("state")
                return Inventory.Item(
                    host.text("name"), Self.state(ofMachine: state),
                    [state, host.text("instanceType"), host.text("region")])
            })
    }

    var clusters: [Inventory.Group] {
        rows("atlas.projects").map { project in
            Inventory.Group(
                "Project \(project.text("name"))",
                rows("atlas.clusters", .string(project.text("name"))).map { cluster in
                    let state = cluster.text("stateName").lowercased()
                    return Inventory.Item(
                        cluster.text("name"), Self.state(ofMachine: state), [state, cluster.text("instanceSize")])
                })
        }
    }

    private static func state(ofMachine state: String) -> Inventory.State {
        switch state {
        case "running", "idle": .up
        case "terminated", "stopped", "deleted": .down
        default: .changing
        }
    }
}

extension BSONDocument {
    fileprivate func text(_ key: String) -> String { self[key]?.string ?? "" }
    fileprivate func number(_ key: String) -> Double { self[key]?.double ?? 0 }
    fileprivate func holds(_ key: String) -> Bool { self[key]?.truthy == true }
}
