import ShardCluster
import ShellSyntax

/// Docker in a lab without `realisticProcesses`.
extension Machine {
    /// Starts the servers and then the jobs, whatever they depend on. Nothing is restarted.
    mutating func startOldContainers(_ containers: [DockerContainer], isAttached: Bool, _ context: HostContext)
        throws(Interruption) -> [ShellError]
    {
        var pending = containers
        var unchecked: [DockerContainer] = []
        var errors: [ShellError] = []
        while let next = pending.first(where: \.isServer) ?? pending.first {
            pending.removeAll { $0.name == next.name }
            if !next.isServer {
                try runOldHealthChecks(of: unchecked, context)
                unchecked = []
            }
            let failure = try runCommand(of: next, isAttached: isAttached, context)
            if let failure { errors.append(failure) }
            if failure == nil || !next.isServer { unchecked.append(next) }
        }
        try runOldHealthChecks(of: unchecked, context)
        return errors
    }

    private mutating func runOldHealthChecks(of containers: [DockerContainer], _ context: HostContext)
        throws(Interruption)
    {
        try awaitStartup(of: containers.flatMap { $0.processes(in: context.servers) }, context)
        for container in containers {
            let words = container.definition.healthCheck
            guard words.contains(where: { $0.firstRange(of: "initiate") != nil }) else { continue }
            if let failure = try healthCheckFailure(of: container, context) {
                try warn("Warning: The health check of \(container.name) failed: \(failure.text)")
            }
        }
    }

    mutating func warnOfSkippedSetup(of definition: ContainerDefinition) throws(Interruption) {
        guard definition.entrypoint == nil else { return }
        if definition.environment[MongoImage.userVariable] != nil {
            try warn(
                "Warning: \(MongoImage.userVariable) has no effect in this lab. Create the user with db.createUser().")
        }
        if definition.mounts.contains(where: { $0.target.hasPrefix(MongoImage.scriptsDirectory) }) {
            try warn(
                "Warning: The scripts in \(MongoImage.scriptsDirectory) do not run in this lab. Run them with docker exec."
            )
        }
    }
}
