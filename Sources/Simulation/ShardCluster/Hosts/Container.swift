package import QueryLanguage

/// A host that is added while the sandbox runs.
package struct Container: Sendable, Hashable {
    struct Mount: Sendable, Hashable {
        let target: HostPath
        let source: HostPath
    }

    package let name: String
    package let aliases: [String]
    /// The container's port for each published port of `localhost`.
    package let ports: [Int: Int]
    /// A mount comes after those that contain it.
    let mounts: [Mount]

    static let limit: Int = 64

    package init(name: String, aliases: [String], ports: [Int: Int], mounts: [String: HostPath]) {
        self.name = name
        self.aliases = aliases
        self.ports = ports
        self.mounts = mounts.sorted { $0.key < $1.key }.map { Mount(target: HostPath($0, on: name), source: $1) }
    }
}

extension Cluster {
    package mutating func addContainer(_ container: Container) throws(CommandError) {
        guard !servers.hosts.contains(container.name), !HostNames.isLocal(container.name) else {
            throw .badValue("Conflict. The container name \"/\(container.name)\" is already in use.")
        }
        guard servers.containers.count < Container.limit else {
            throw .badValue("A sandbox has at most \(Container.limit) containers.")
        }
        for port in container.ports.keys.sorted() where servers.isTaken(port, on: ServerRegistry.localhost) {
            throw .badValue("Bind for 0.0.0.0:\(port) failed: port is already allocated")
        }
        for mount in container.mounts where !servers.exists(mount.source) {
            try makeDirectory(mount.source, withParents: true)
        }
        servers.containers.append(container)
        servers.hosts.append(container.name)
    }

    /// Only what is in the container's mounts survives.
    package mutating func removeContainer(_ name: String) {
        guard servers.container(name) != nil else { return }
        for index in servers.processes.indices where servers.processes[index].host == name {
            endServer(index, by: .kill)
        }
        servers.containers.removeAll { $0.name == name }
        servers.hosts.removeAll { $0 == name }
        erase(HostPath("/", on: name))
    }

    package mutating func nameLocalhost(_ names: [String]) { servers.localNames += names.map { $0.lowercased() } }
}
