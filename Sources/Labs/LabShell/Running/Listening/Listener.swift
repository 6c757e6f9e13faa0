/// A learner's function that is called for events.
struct Listener: Sendable {
    let id: Int
    /// The name of an event, or "*" for all.
    let event: String
    let function: Value
}

/// The registered listeners.
struct Listeners: Sendable {
    static let limit = 64
    /// The maximum number of events that listeners may cause in a row.
    static let chainLimit = 1_000

    private(set) var all: [Listener] = []
    private(set) var createdCount = 0
    /// How many of the sandbox's events have been dispatched to listeners.
    var notifiedCount = 0

    mutating func add(_ event: String, _ function: Value) -> Int {
        createdCount += 1
        all.append(Listener(id: createdCount, event: event, function: function))
        return createdCount
    }

    /// False if no listener has this number.
    mutating func remove(_ id: Int) -> Bool {
        let before = all.count
        all.removeAll { $0.id == id }
        return all.count < before
    }

    var roots: [Reference] {
        all.compactMap { if case .object(let reference) = $0.function { reference } else { nil } }
    }

    func isUnchanged(since other: Listeners) -> Bool {
        createdCount == other.createdCount && all.count == other.all.count
    }
}
