import BSON
import CloudPlatform

extension Sandbox {
    /// Adds the connections of the platform's pools to a reply of serverStatus.
    func withConnections(_ status: BSONDocument) -> BSONDocument {
        guard let host = status["host"]?.string else { return status }
        var reply = BSONDocument()
        for (key, value) in status {
            reply.append(key, value)
            if key == "localTime" { reply.append("connections", .document(platform.connections(to: host))) }
        }
        return reply
    }
}
