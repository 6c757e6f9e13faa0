import BSON
package import PlatformCore
import Signatures
import SimKernel

private let nodeName = Parameter.string("node")
private let monitorOptions = [
    MethodOption(
        "timeout", .span((NodeRegistry.heartbeatInterval + NodeRegistry.monitorInterval)...Micros.hours(1)),
        "The silence after which a node counts as inactive.", default: #""30s""#)
]

extension ElasticStore {
    package static let nodesNamespace = SubsystemNamespace<Self>(
        "nodes", "The nodes of an elastic store: discovery, health, and what each holds", roundsFigures: true,
        membership + processes)

    private static let membership: [SubsystemMethod<Self>] = [
        .writes(
            "add", .system, [nodeName, .options(Node.options).optional], "Adds a node to the cluster.",
            #""n1", { cpus: 4 }"#
        ) { try $0.addNode($1) },
        .writes("remove", .system, [nodeName], "Removes a node after moving its partitions to the others.", #""n1""#) {
            try $0.removeNode($1)
        },
        .writes(
            "cancelRemoval", .system, [nodeName],
            "Keeps a node that is leaving, with the partitions that it still has.", #""n1""#
        ) { try $0.cancelRemoval($1) },
        .reads("list", [], "Lists all nodes with their status.") { store, _ in
            .array(store.nodes.nodes.map { .document(store.status(of: $0)) })
        },
        .reads("status", [nodeName], "Shows a node's heartbeat, load and partitions.", #""n1""#) { store, call in
            .document(store.status(of: store.nodes.nodes[try store.node(call)]))
        },
        .reads(
            "discovered", [nodeName.optional],
            "Shows which nodes each node knows, has not heard of yet, and has not forgotten yet."
        ) { try $0.discovered($1) },
        .reads("health", [], "Shows whether more than half of the nodes are active.") { store, _ in
            .document(store.health)
        },
        .writes(
            "configure", .system, [.options(monitorOptions)], "Changes the monitor's settings.", #"{ timeout: "20s" }"#
        ) { store, call in
            store.nodes.timeout = try call.options(0).span("timeout") ?? store.nodes.timeout
            return ["timeoutSeconds": .double(store.nodes.timeout.inSeconds)]
        },
    ]

    private static let processes: [SubsystemMethod<Self>] = [
        onProcess(
            "kill", .starts(.fault, "a fault"), [.span("downtime").optional],
            "Kills a node's process; after the downtime, if given, it starts again.", #""n1", "1m""#
        ) { store, index, span in
            guard store.nodes.nodes[index].process != .down else {
                throw store.refusal(ofNode: index, "is already down. nodes.restart starts it")
            }
            store.kill(node: index, for: span)
        },
        onProcess(
            "restart", .changes(.fault, "a fault"), [], "Starts a node's process, or restarts it if it is running.",
            #""n1""#
        ) { store, index, _ in
            let node = store.nodes.nodes[index]
            guard node.process != .starting else { throw store.refusal(ofNode: index, "is starting") }
            if node.process != .down { store.kill(node: index, for: nil) }
            store.start(node: index)
        },
        onProcess(
            "pause", .starts(.fault, "a fault"), [.span("length").optional],
            "Pauses a node's process: it is silent and loses nothing.", #""n1", "40s""#
        ) { store, index, span in
            guard store.nodes.nodes[index].process == .running else {
                throw store.refusal(ofNode: index, "is not running")
            }
            store.pause(node: index, for: span)
        },
        onProcess("resume", .changes(.fault, "a fault"), [], "Resumes a paused node.", #""n1""#) { store, index, _ in
            guard store.nodes.nodes[index].process == .paused else {
                throw store.refusal(ofNode: index, "is not paused")
            }
            store.run(node: index)
        },
    ]

    /// A method that changes a node's process, optionally for a duration, and returns the node's status.
    private static func onProcess(
        _ name: String, _ kind: ChangeKind, _ parameters: [Parameter], _ summary: String, _ example: String,
        _ change: @escaping @Sendable (inout Self, Int, Micros?) throws -> Void
    ) -> SubsystemMethod<Self> {
        .writes(name, kind, [nodeName] + parameters, summary, example) { store, call in
            let index = try store.node(call)
            let span = try call.span(1, "the duration")
            try change(&store, index, span)
            return .document(store.status(of: store.nodes.nodes[index]))
        }
    }
}

extension Node {
    static let options = [
        MethodOption("address", .text, "Its address; one of 10.0.1.0/24 by default."),
        MethodOption("port", .integer(1...65_535), "Its port.", default: "7000"),
        MethodOption("cpus", .integer(1...128), "Number of CPUs.", default: "2", change: .scenario("the capacity")),
        MethodOption("memoryGB", .integer(1...4_096), "Its memory, in GB.", default: "8"),
        MethodOption("diskGB", .integer(1...65_536), "Its disk, in GB.", default: "100"),
        MethodOption("seeds", .texts, "Nodes through which it joins; by default all nodes learn of it immediately."),
    ]
}
