import PlatformCore
import Signatures
import Wording

extension TrafficWorld {
    /// One for each service that is the direct target of too many attempts.
    var amplifiedRetries: [RiskCause] {
        guard clients.contains(where: { $0.unlimitedAttempts ?? 1 > 1 }) else { return [] }
        let senders = clients.filter { $0.call.map { $0.settings.fanOut > 0 } ?? $0.isRunning }
        let targets = senders.map { services(behind: $0.target) }
        var received = [Double](repeating: 1, count: services.count)
        var retried = received
        // Each pass follows the chains of calls one service further.
        for _ in 0..<ServiceCall.maxDepth {
            for (sender, targets) in zip(senders, targets) {
                guard let own = sender.unlimitedAttempts else { continue }
                let attempts = Double(own) * (sender.dependentService.map { received[$0] } ?? 1)
                for target in targets {
                    received[target] = max(received[target], attempts)
                    if own > 1 { retried[target] = max(retried[target], attempts) }
                }
            }
        }
        let amplified = zip(services.map(\.settings.name), retried).filter { $0.1 > Double(RiskKind.maxAttempts) }
        return amplified.sorted { $0.1 > $1.1 }.map { name, attempts in
            RiskCause(.retryAmplification, key: name, severity: attempts) {
                [(name, "One request can become \(Figure.grouped(attempts)) calls to \(name).")]
            }
        }
    }
}

extension TrafficClient {
    /// The attempts for each request while the target fails; nil if a breaker or a budget limits them.
    fileprivate var unlimitedAttempts: Int? {
        guard settings.breaker == nil else { return nil }
        // A queue paces the redelivery of its messages, and a budget would lose them.
        guard let retries = settings.retries, call?.settings.mode != .async else { return 1 }
        guard let budget = retries.budget else { return retries.attempts }
        return budget < 1 ? nil : Int(min(Double(retries.attempts), 1 + budget))
    }

    /// The service whose request fails with this call, and may be retried in turn.
    fileprivate var dependentService: Int? {
        guard let call, !call.settings.isOptional, call.settings.mode != .async else { return nil }
        return call.caller
    }
}
