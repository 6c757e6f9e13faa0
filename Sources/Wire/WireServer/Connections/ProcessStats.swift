import BSON
import Glibc
import MongoWire
import NIOCore

/// A listener's traffic counters since it started.
struct Traffic {
    var connections: Int64 = 0
    var requests: Int64 = 0
    var bytesIn: Int64 = 0
    var bytesOut: Int64 = 0
}

extension Connection {
    /// Adds what only the real process knows to the replies of serverStatus and whatsmyuri.
    func addingProcessStats(to reply: BSONDocument, of command: WireCommand) -> BSONDocument {
        let facts: BSONDocument
        switch command.document.firstKey {
        case "serverStatus": facts = serverStatus(simulated: reply["connections"]?.document)
        case "whatsmyuri":
            guard let peer = context?.remoteAddress, let host = peer.ipAddress, let port = peer.port else {
                return reply
            }
            facts = ["you": .string(WireListener.address(host, port))]
        default: return reply
        }
        guard reply["ok"]?.truthy == true else { return reply }
        var result = BSONDocument()
        for (name, value) in reply where !facts.contains(name) {
            // A section can be excluded, as in {serverStatus: 1, mem: 0}.
            if name == "ok" {
                for (name, fact) in facts where command.document[name]?.truthy != false { result.append(name, fact) }
            }
            result.append(name, value)
        }
        return result
    }

    /// - Parameter simulated: The connections inside the sandbox, which include the caller's.
    private func serverStatus(simulated: BSONDocument?) -> BSONDocument {
        let others = { (field: String) in (simulated?[field]?.int64 ?? 1) - 1 }
        let own: [Connection] = registry.connections.values.filter { $0.node === node }
        let active: Int = own.count { if case .idle = $0.state { $0 === self } else { true } }
        let traffic: Traffic = registry.traffic
        let (virtual, resident) = Self.memoryMiB
        return [
            "pid": .int64(Int64(getpid())),
            "connections": [
                "current": .integer(Int64(own.count) + others("current")),
                "available": .integer(ListenerLimits.connections - registry.connections.count),
                "totalCreated": .integer(traffic.connections + others("totalCreated")),
                "active": .integer(Int64(active) + others("active")),
            ],
            "network": [
                "bytesIn": .int64(traffic.bytesIn), "bytesOut": .int64(traffic.bytesOut),
                "numRequests": .int64(traffic.requests),
            ],
            "mem": ["bits": 64, "resident": .integer(resident), "virtual": .integer(virtual), "supported": true],
        ]
    }

    private static var memoryMiB: (virtual: Int, resident: Int) {
        let file: Int32 = open("/proc/self/statm", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return (0, 0) }
        defer { Glibc.close(file) }
        var bytes = [UInt8](repeating: 0, count: 128)
        let count: Int = Glibc.read(file, &bytes, 128)
        let pages: [Int] = String(decoding: bytes.prefix(max(0, count)), as: UTF8.self).split(separator: " ")
            .compactMap { Int($0) }
        guard pages.count >= 2 else { return (0, 0) }
        let size = Int(getpagesize())
        return ((pages[0] * size) >> 20, (pages[1] * size) >> 20)
    }
}
