/// The result of one combination of settings.
package struct TryResult: Sendable, Hashable {
    /// The try's number, from 1.
    package let number: Int
    package let settings: TrySettings
    /// One for each check of the step that declares a quantity.
    package let quantities: [Quantity?]
    package let holdsAllChecks: Bool

    /// "Try 2. 485 ms p95 latency (goal: at most 900 ms)."
    package var sentences: String {
        let figures: [String] = quantities.compactMap { $0?.sentence }
        return (["Try \(number)"] + figures).joined(separator: ". ") + "."
    }
}

/// The tries of a step. They all start from one state, so running a try's settings again restores its result.
package struct TryHistory: Sendable {
    package static let limit: Int = 20

    /// A class, because a state contains its history.
    final class Start: Sendable {
        let state: SessionState

        init(_ state: SessionState) { self.state = state }
    }

    /// The state before the first try.
    var start: Start?
    package private(set) var results: [TryResult] = []
    /// The number of the try that the sandbox shows; nil once a command has changed it.
    package internal(set) var current: Int?
    package private(set) var lastSettings: TrySettings?

    /// Records a try. Settings that were tried before keep their row.
    mutating func add(_ settings: TrySettings, quantities: [Quantity?], holdsAllChecks: Bool) -> TryResult {
        let known: TryResult? = results.first { $0.settings.chosen == settings.chosen }
        let number: Int = known?.number ?? (results.last?.number ?? 0) + 1
        let result = TryResult(
            number: number, settings: settings, quantities: quantities, holdsAllChecks: holdsAllChecks)
        if known == nil { results = Array(results.suffix(Self.limit - 1)) + [result] }
        current = number
        lastSettings = settings
        return result
    }
}
