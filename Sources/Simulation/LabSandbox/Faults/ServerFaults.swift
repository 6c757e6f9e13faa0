import BSON
import CloudPlatform
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel
import TrafficModel

/// What `faults` does with the servers of `traffic`.
extension Sandbox {
    /// Nil if the call concerns only the cluster.
    mutating func faultOfServers(_ method: String, _ values: [BSONValue]) throws(CommandError) -> BSONValue? {
        guard !platform.traffic.serviceNames.isEmpty else { return nil }
        if method == "faults.list" {
            let ofCluster = cluster.network.faults.map { document(of: $0) }
            return .array((ofCluster + platform.traffic.serverFaults.map(Self.document)).map { .document($0) })
        }
        if method == "faults.clear", values.isEmpty {
            let faults = platform.traffic.serverFaults
            for fault in faults { _ = try call("traffic.restart", [.string(fault.server)]) }
            let ofCluster = cluster.network.faults
            for fault in ofCluster { cluster.remove(fault) }
            return ["ended": .int32(Int32(faults.count + ofCluster.count))]
        }
        let names = values.flatMap { $0.array.map(Array.init) ?? [$0] }.compactMap(\.string)
        guard let name = names.first(where: isTrafficName) else { return nil }
        guard let isRunning = platform.traffic.isRunning(server: name) else {
            throw .badValue("\(name) is a service. traffic.servers(\"\(name)\") lists its servers.")
        }
        switch method {
        case "faults.kill":
            let span = try FaultArguments(method: method, values: values, cluster: cluster).span(1)
            _ = try call("traffic.kill", Array(values.prefix(span == nil ? 1 : 2)))
            return .document(Self.document(platform.traffic.noteKill(of: name, id: cluster.takeFaultID(), for: span)))
        case "faults.clear":
            guard platform.traffic.serverFaults.contains(where: { $0.server == name }) else { return ["ended": 0] }
            _ = try call("traffic.restart", values)
            return ["ended": 1]
        case "faults.restart":
            guard !isRunning else { throw .illegalOperation("\(name) is running. There is nothing to restart.") }
            _ = try call("traffic.restart", values)
            return ["restarting": .string(name), "server": .string(name)]
        default:
            throw .badValue(
                "\(method) applies only to the cluster's nodes, and \(name) is a server of traffic. Use faults.kill, traffic.slow or traffic.fail."
            )
        }
    }

    /// The cluster's nodes take precedence.
    private func isTrafficName(_ name: String) -> Bool {
        (platform.traffic.isRunning(server: name) != nil || platform.traffic.serviceNames.contains(name))
            && (try? cluster.nodes(named: name)) == nil
    }

    private static func document(_ fault: ServerFault) -> BSONDocument {
        [
            "id": .int32(Int32(fault.id)), "fault": "kill", "nodes": [.string(fault.server)],
            "server": .string(fault.server), "since": .date(VirtualDate.ms(fault.since)),
            "until": fault.until.map { .date(VirtualDate.ms($0)) } ?? .null,
        ]
    }
}
