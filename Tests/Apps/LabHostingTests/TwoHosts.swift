import LabHosting

/// Two servers that share only the store.
final class TwoHosts: Sendable {
    let shop: Shop
    let hosts: [LabHost]
    let a: HostedAttempt
    let b: HostedAttempt

    init(_ key: AttemptKey = Shop.key()) throws {
        shop = try Shop()
        hosts = [shop.host(), shop.host()]
        (a, b) = (hosts[0].attempt(key), hosts[1].attempt(key))
    }

    var replayedInputs: Int { hosts.reduce(0) { $0 + $1.statistics.replayedInputs } }

    /// Sends the same form to both at once.
    func onBoth(_ form: @escaping @Sendable (HostedAttempt) async throws -> LiveAttempt) async throws -> [LiveAttempt] {
        let tasks = [a, b].map { attempt in Task { try await form(attempt) } }
        return [try await tasks[0].value, try await tasks[1].value]
    }
}
