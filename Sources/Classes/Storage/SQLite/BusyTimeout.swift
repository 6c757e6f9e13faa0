/// How long SQLite waits for another program's lock. Transactions queue up, so their timeouts must not add up.
struct BusyTimeout {
    static let seconds: Int = 30
    static let minSeconds: Int = 1

    /// When a transaction last timed out. Transactions that start soon afterwards get the minimum timeout.
    var lastExpiry: ContinuousClock.Instant?

    /// The time that a transaction has spent in the queue counts towards its timeout.
    func remainingSeconds(since requested: ContinuousClock.Instant, now: ContinuousClock.Instant = .now) -> Int {
        if let lastExpiry, now - lastExpiry < Duration.seconds(Self.seconds) { return Self.minSeconds }
        let waited: Duration = now - requested
        return max(Self.minSeconds, Self.seconds - Int(waited.components.seconds))
    }
}
