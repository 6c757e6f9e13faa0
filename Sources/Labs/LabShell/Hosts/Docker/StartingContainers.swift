import ShardCluster
import ShellSyntax
import SimKernel

extension Machine {
    private static let maxContainerOutputBytes: Int = 16 << 10
    private static let maxListedErrors: Int = 2
    /// How often a failed container with a restart policy is started again.
    private static let maxRestarts: Int = 3
    private static let restartDelay: Micros = .seconds(5)

    /// Docker says nothing when a container exits with an error. Here, the first such error is thrown at the end.
    mutating func start(_ containers: [DockerContainer], isAttached: Bool, _ context: HostContext) throws(Interruption)
    {
        // An error that a job continues after is printed, but only the job's exit code counts.
        let earlierFailure = passedFailure
        defer { passedFailure = earlierFailure }
        let stopped = containers.filter { $0.processes(in: context.servers).isEmpty }
        let errors = try startWithRestarts(stopped, isAttached: isAttached, context)
        guard var first = errors.first else { return }
        let others = errors.dropFirst().prefix(Self.maxListedErrors).map(\.text)
        let rest = errors.count - 1 - others.count
        first.details = (others + (rest > 0 ? ["\(rest) more have failed. See docker logs."] : [])).joined(
            separator: "\n")
        throw .error(first)
    }

    private mutating func startWithRestarts(_ containers: [DockerContainer], isAttached: Bool, _ context: HostContext)
        throws(Interruption) -> [ShellError]
    {
        var errors: [ShellError] = []
        var pending = containers
        for round in 0...Self.maxRestarts where !pending.isEmpty {
            if round > 0 { try wait(Self.restartDelay, at: context.span) }
            let failures = try startInOrder(pending, isAttached: isAttached, context)
            pending = []
            for (container, error) in failures {
                let restarts = container.definition.restarts && !error.isRefusal
                if restarts, round < Self.maxRestarts, container.processes(in: context.servers).isEmpty {
                    pending.append(container)
                } else {
                    errors.append(error)
                }
            }
        }
        return errors
    }

    /// Only one script can run at a time, so servers come before the health checks and jobs that may need them.
    private mutating func startInOrder(_ containers: [DockerContainer], isAttached: Bool, _ context: HostContext)
        throws(Interruption) -> [(DockerContainer, ShellError)]
    {
        var pending = containers
        var unchecked: [DockerContainer] = []
        var failures: [(DockerContainer, ShellError)] = []
        let scriptedServers = containers.filter { !$0.isServer && $0.startsServerInScript(context) }.map(\.name)
        while let first = pending.first {
            let services = Set(pending.compactMap(\.definition.service))
            let ready = pending.filter { services.isDisjoint(with: $0.definition.dependencies) }
            let next = ready.first(where: \.isServer) ?? ready.first { scriptedServers.contains($0.name) } ?? first
            pending.removeAll { $0.name == next.name }
            if !next.isServer {
                try awaitStartup(of: unchecked.flatMap { $0.processes(in: context.servers) }, context)
            }
            if !next.isServer, !scriptedServers.contains(next.name) {
                try runSetupChecks(of: unchecked, context)
                try awaitHealth(ofDependenciesOf: next, context)
                unchecked = []
            }
            let failure = try runCommand(of: next, isAttached: isAttached, context)
            if let failure { failures.append((next, failure)) }
            if failure == nil || !next.isServer { unchecked.append(next) }
        }
        try awaitStartup(of: unchecked.flatMap { $0.processes(in: context.servers) }, context)
        try runSetupChecks(of: unchecked, context)
        return failures
    }

    /// Starts a container's server, or runs its script to the end. Returns the error with which it has exited.
    mutating func runCommand(of container: DockerContainer, isAttached: Bool, _ context: HostContext)
        throws(Interruption) -> ShellError?
    {
        var inside = container.context(from: context)
        inside.isForeground = false
        inside.discardsErrors = false
        inside.isInteractive = false
        if !container.isServer { try settle() }
        let printed = outputs.count
        var failure: ShellError?
        do throws(Interruption) {
            if container.isServer {
                try startServer(of: container.definition, inside)
            } else if try !runNested(HostScript(words: container.definition.words), inside) {
                throw .failure("Its last command failed.")
            }
        } catch {
            failure = shellError(error).abridged
            guard failure?.isCatchable == true else { throw error }
        }
        let output = takeOutputs(after: printed)
        let end = String(decoding: output.utf8.suffix(Self.maxContainerOutputBytes), as: UTF8.self)
        update(container) {
            $0.isChecked = false
            $0.exitCode = Int(failure?.exitStatus ?? 0)
            $0.output = end.split(separator: "\n").map { String($0) } + (failure.map { [$0.text] } ?? [])
        }
        if isAttached { try printFile(output) }
        return try reportExit(of: container, after: failure, context)
    }

    private mutating func startServer(of definition: ContainerDefinition, _ context: HostContext) throws(Interruption) {
        var words = definition.words
        if words.contains("--fork") { throw .failure("A container ends when its command forks. Remove --fork.") }
        if definition.entrypointArguments != nil { words = try prepareServer(words, context) }
        words[0] = HostProgram(name: words[0])?.rawValue ?? words[0]
        _ = try startServer(words, context)
    }

    private mutating func reportExit(of container: DockerContainer, after failure: ShellError?, _ context: HostContext)
        throws(Interruption) -> ShellError?
    {
        let hasExited = container.processes(in: context.servers).isEmpty
        if let failure, failure.exitStatus != 0 {
            let event =
                failure.isRefusal
                ? "The sandbox cannot run the command of \(container.name)"
                : hasExited
                    ? "\(container.name) exited with code \(failure.exitStatus)"
                    : "The command of \(container.name) failed"
            var error = ShellError("", "\(event): \(failure.text)")
            if failure.isRefusal, hasExited, container.startsServerInScript(context) {
                error.remedy = "To start this server, give its service the mongod or mongos line as its command."
            }
            error.isRefusal = failure.isRefusal
            return error
        }
        if let failure { try printNote(failure.text) }
        if container.project != nil, hasExited { try print("\(container.name) exited with code 0") }
        return nil
    }
}

extension DockerContainer {
    var isServer: Bool { [.mongod, .mongos].contains(HostProgram(name: definition.words.first ?? "")) }

    fileprivate func startsServerInScript(_ outer: HostContext) -> Bool {
        context(from: outer).texts(of: definition.words).contains { text in
            text.split(whereSeparator: \.isWhitespace).contains { word in
                [.mongod, .entrypoint].contains(HostProgram(name: String(word)))
            }
        }
    }
}

extension HostContext {
    /// A command's words, and the contents of the files that they name.
    func texts(of words: [String]) -> [String] {
        let names = words.flatMap { $0.split { $0.isWhitespace || "<;'\"()".contains($0) } }
        let files = names.filter { $0.contains("/") || $0.contains(".") }.prefix(Self.maxNamedFiles)
        return words + files.compactMap { servers.text(at: directory.resolving(String($0))) }
    }

    private static let maxNamedFiles: Int = 20
}
