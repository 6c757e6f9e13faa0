import QueryLanguage
import SimKernel

/// Catalog changes that wait for a primary of the config servers.
extension Cluster {
    /// Interval between two polls for a primary.
    private static let pollInterval: Micros = .milliseconds(500)

    /// Makes a command wait for a config server primary, up to the server selection timeout; nil if it need not wait.
    mutating func awaitConfig(_ request: CommandRequest, limit: Micros?) -> CommandOutcome? {
        guard !configCanCommit, independentSet(at: request.node) == nil else { return nil }
        let operation = operations.open(.awaitingConfig(request, until: now + Self.selectionTimeout))
        events.schedule(.blockedCommandExpires(operation), at: now + min(limit ?? .max, Self.selectionTimeout))
        scheduleConfigPoll()
        return .waiting(operation)
    }

    private mutating func scheduleConfigPoll() {
        guard nextConfigPoll <= now else { return }
        nextConfigPoll = now + Self.pollInterval
        events.schedule(.blockedRetry, at: nextConfigPoll)
    }

    /// Retries the waiting commands once the config servers can commit a change.
    mutating func retryConfigCommands() {
        var isAwaited = false
        for id in operations.ids {
            guard case .awaitingConfig(let request, _) = operations[id] else { continue }
            guard configCanCommit else {
                isAwaited = true
                continue
            }
            switch start(request) {
            case .reply(let reply, let latency): answer(id, reply, latency: latency)
            case .waiting(let other): operations[id] = .following(other)
            }
        }
        if isAwaited { scheduleConfigPoll() }
    }

    /// The error of a command that timed out waiting.
    var noConfigPrimary: CommandError { Self.noMember(.primary, in: configServers.name) }
}
