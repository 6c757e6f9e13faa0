import QueryLanguage
import ShardCluster
import ShellSyntax
import SimKernel

extension Machine {
    /// How long `docker stop` waits before it kills a container. A member's shutdown takes longer.
    private static let stopTimeout: Micros = .seconds(10)

    mutating func create(_ container: DockerContainer, _ context: HostContext) throws(Interruption) {
        let definition = container.definition
        var mounts: [String: HostPath] = [:]
        for mount in definition.mounts {
            switch mount.source {
            case .volume(let name): mounts[mount.target] = .volume(name)
            case .path(let path):
                mounts[mount.target] = (container.project == nil ? context.directory : .learnersHome).resolving(path)
            }
        }
        if mounts.keys.contains(where: { HostPath($0, on: "").path == "/data" }) {
            let targets = mounts.keys.map { HostPath($0, on: "").path }
            for path in MongoImage.volumes where !targets.contains(path) {
                mounts[path] = HostPath(path, on: definition.name)
            }
        }
        if state.client.docker.folder.startsAtOnce {
            state.client.docker.missingMounts.formUnion(mounts.values.filter { !context.servers.exists($0) })
        }
        let host = Container(
            name: definition.name, hostname: definition.hostname,
            aliases: definition.aliases + [definition.service].compactMap(\.self),
            ports: Dictionary(definition.ports.map { ($0.published, $0.target) }) { first, _ in first }, mounts: mounts)
        try changeHosts(context, orFail: Self.daemonError) { (cluster) throws(CommandError) in
            try cluster.addContainer(host)
        }
        state.client.docker.containers.append(container)
    }

    mutating func remove(_ container: DockerContainer, _ context: HostContext) throws(Interruption) {
        let host = container.host(in: context.servers)
        try changeHosts(context, orFail: Self.daemonError) { $0.removeContainer(host) }
        state.client.docker.containers.removeAll { $0.name == container.name }
    }

    mutating func stop(_ container: DockerContainer, signal: ProcessSignal, _ context: HostContext) throws(Interruption)
    {
        let processes = container.processes(in: context.servers)
        try stopServers(processes, signal: signal, context)
        try awaitExit(of: processes, timeout: Self.stopTimeout, context)
        let killed = signal == .kill ? processes : container.processes(in: context.servers)
        if signal != .kill { try stopServers(killed, signal: .kill, context) }
        if !killed.isEmpty { update(container) { $0.exitCode = 137 } }
    }

    mutating func update(_ container: DockerContainer, _ change: (inout DockerContainer) -> Void) {
        guard let index = state.client.docker.containers.firstIndex(where: { $0.name == container.name }) else {
            return
        }
        change(&state.client.docker.containers[index])
    }

    /// A shell in a container ends with the container's server.
    func requireRunningShell(_ context: HostContext) throws(Interruption) {
        let hasStopped = state.client.docker.container(named: context.host)?.processes(in: context.servers).isEmpty
        guard context.depth == 0 && hasStopped == true || context.servers.host(named: context.host) == nil else {
            return
        }
        throw .failure("The container \(context.host) has stopped.", remedy: "Leave it with exit.")
    }
}
