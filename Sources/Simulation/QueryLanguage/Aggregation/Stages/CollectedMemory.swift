import BSON

/// The memory that a stage holds from its first document until it has passed on its results.
struct CollectedMemory {
    let budget: StepBudget
    private var bytes = 0

    init(_ budget: StepBudget) { self.budget = budget }

    mutating func add(_ count: Int) throws(CommandError) {
        bytes += count
        try budget.hold(count)
    }

    mutating func add(_ document: BSONDocument) throws(CommandError) {
        try add(StepBudget.entryBytes + document.bytes.count)
    }

    mutating func add(_ key: KeyString) throws(CommandError) { try add(StepBudget.entryBytes + key.bytes.count) }

    mutating func release() {
        budget.release(bytes)
        bytes = 0
    }
}
