import Classroom
package import Progress

/// Where a server listens, and the names that it is known by. These decide who may use it.
package struct ServerAddress: Sendable {
    package static let loopback = "127.0.0.1"

    package let host: String
    /// A server that has another name is reached by others, even if it only listens on loopback.
    package let access: LabSite.Access
    private let names: [String]

    /// - Parameter host: nil to listen on loopback.
    package init(host: String?, names: [String]) {
        self.host = host ?? Self.loopback
        self.names = names.map { $0.lowercased() }
        access = host == nil && names.isEmpty ? .owner : .personalLinks(hostNames: Set(self.names + MachineNames.all))
    }

    /// A learner's personal link to the server at a URL.
    package static func personalLink(token: String, at url: String) -> String {
        "\(url.hasSuffix("/") ? String(url.dropLast()) : url)/me/\(token)"
    }

    /// What to print once the server is listening.
    package func greeting(port: Int, store: ProgressStore) -> [String] {
        let hosts = host == "0.0.0.0" || host == "::" ? MachineNames.addresses : [host]
        let urls = hosts.map { "http://\($0.contains(":") ? "[\($0)]" : $0):\(port)/" }
        guard access != .owner else { return ["ShardLab is running at \(urls[0])", "Press Ctrl-C to stop."] }
        var lines = ["Learners can join at \(urls.joined(separator: " or "))"]
        if !names.isEmpty { lines.append("Other host names: \(names.joined(separator: ", "))") }
        let clock = PersistedSession.now()
        if let person = try? ClassStore(store).setUp(clock: clock),
            let token = try? store.addLink(for: person.id, clock: clock)
        {
            lines.append("Instructor: \(Self.personalLink(token: token, at: urls[0]))")
        }
        if let learner = try? store.rememberedName(),
            let token = try? store.addLink(for: store.addedPerson(learner: learner, clock: clock).id, clock: clock)
        {
            lines.append("Personal link for \(learner): \(Self.personalLink(token: token, at: urls[0]))")
        }
        return lines + ["Connections to this server are not encrypted. Press Ctrl-C to stop."]
    }
}
