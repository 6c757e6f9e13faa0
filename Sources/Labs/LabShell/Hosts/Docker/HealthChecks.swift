import ShardCluster
import ShellSyntax
import SimKernel

/// Docker repeats a health check for as long as its container runs. Here, it runs only if that matters, until it passes.
extension Machine {
    private static let maxHealthChecks: Int = 20
    private static let healthCheckInterval: Micros = .seconds(3)
    /// Parts of the commands with which health checks set up a cluster, in lower case.
    private static let setupWords: [String] = ["initiate", "addshard", "createuser"]

    mutating func runSetupChecks(of containers: [DockerContainer], _ context: HostContext) throws(Interruption) {
        for container in containers where !container.definition.healthCheck.isEmpty {
            let texts = container.context(from: context).texts(of: container.definition.healthCheck)
            let text = texts.joined(separator: " ").lowercased()
            if Self.setupWords.contains(where: { text.firstRange(of: $0) != nil }) {
                try awaitHealth(of: container, context)
            }
        }
    }

    mutating func awaitHealth(ofDependenciesOf job: DockerContainer, _ context: HostContext) throws(Interruption) {
        for container in state.client.docker.containers
        where container.project == job.project && !container.definition.healthCheck.isEmpty
            && job.definition.healthyDependencies.contains(container.definition.service ?? "")
        {
            try awaitHealth(of: container, context)
        }
    }

    private mutating func awaitHealth(of container: DockerContainer, _ context: HostContext) throws(Interruption) {
        guard state.client.docker.container(named: container.name)?.isChecked == false,
            !container.processes(in: context.servers).isEmpty
        else { return }
        update(container) { $0.isChecked = true }
        var failure = try healthCheckFailure(of: container, context)
        for _ in 1..<Self.maxHealthChecks where failure?.isRefusal == false {
            try wait(Self.healthCheckInterval, at: context.span)
            failure = try healthCheckFailure(of: container, context)
        }
        guard let failure else { return }
        let event = failure.isRefusal ? "cannot run in the sandbox, so type its commands yourself" : "did not pass"
        try warn("Warning: The health check of \(container.name) \(event): \(failure.text)")
    }

    /// Runs the check once, without showing its output.
    private mutating func healthCheckFailure(of container: DockerContainer, _ context: HostContext) throws(Interruption)
        -> ShellError?
    {
        var inside = container.context(from: context)
        inside.isInteractive = false
        inside.discardsErrors = false
        try settle()
        let printed = outputs.count
        defer { outputs.removeSubrange(printed...) }
        do throws(Interruption) {
            let passed = try runNested(HostScript(words: container.definition.healthCheck), inside)
            return passed ? nil : ShellError("", "It exited with code 1.")
        } catch {
            let failure = shellError(error)
            guard failure.isCatchable else { throw error }
            return failure.exitStatus == 0 ? nil : failure
        }
    }
}
