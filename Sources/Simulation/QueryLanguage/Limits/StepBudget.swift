package import BSON
import SimKernel
import Wording

/// Limits the documents that a command handles and the memory that it holds, so that it always ends.
///
/// Both also count against the `WorkMeter` of the input that sent the command.
package final class StepBudget {
    private var left: Int
    let limit: Int
    private let meter: WorkMeter? = WorkMeter.current
    /// The memory of the documents, keys and groups that the command has collected.
    package private(set) var heldBytes = 0

    /// The memory that a collected document or key takes in addition to its bytes.
    package static let entryBytes = 64
    /// Documents that one command may examine or produce.
    static let commandLimit = 20_000_000

    package init(_ limit: Int = StepBudget.commandLimit) {
        self.limit = limit
        left = limit
    }

    func spend(_ steps: Int) {
        left -= steps
        meter?.spend(steps)
    }

    /// Charges for copying documents into another one, by their number and size.
    func spend(copying documents: [BSONDocument]) {
        guard let meter else { return }
        meter.spend(documents.count / 4 + documents.reduce(0) { $0 + $1.bytes.count } / 1_024)
    }

    /// Throws `ExceededTimeLimit` once the budget is used up.
    func check() throws(CommandError) {
        guard left >= 0 else { throw tooManyDocuments }
        if let meter, meter.isExhausted { throw .workLimitExceeded }
    }

    /// Refuses work in advance that is certain to exceed the budget.
    ///
    /// - Parameter extraUnits: What the input is charged for the documents' size.
    package func require(_ steps: Int, extraUnits: Int = 0) throws(CommandError) {
        guard steps <= left, steps + extraUnits <= max(limit, meter?.left ?? .max) else { throw tooManyDocuments }
    }

    /// Refuses in advance to collect documents that do not fit into the memory.
    package func requireMemory(documents: Int, bytes: Int64 = 0) throws(CommandError) {
        try releasing { () throws(CommandError) in try hold(documents * Self.entryBytes + Int(bytes)) }
    }

    private var tooManyDocuments: CommandError {
        .beyondLimit(
            .exceededTimeLimit,
            "examines at most \(Figure.grouped(Double(limit))) documents per command, and fewer if they are large or pass through pipeline stages",
            advice:
                "Select a range of an indexed field, start a pipeline with $sample or $limit, or use a smaller collection."
        )
    }

    package func take(_ steps: Int = 1) throws(CommandError) {
        spend(steps)
        try check()
    }

    /// Takes a step for a document that is read and compared with a filter.
    package func take(examining document: BSONDocument) throws(CommandError) {
        meter?.spend(document.bytes.count / 16_384)
        try take()
    }

    /// Counts memory until it is released or the command ends.
    ///
    /// - Throws: ExceededMemoryLimit (146) if the sandbox has less memory left.
    package func hold(_ bytes: Int) throws(CommandError) {
        heldBytes += bytes
        if let meter, heldBytes > meter.freeBytes { throw .outOfMemory }
    }

    package func hold(_ document: BSONDocument) throws(CommandError) {
        try hold(Self.entryBytes + document.bytes.count)
    }

    /// Counts a key's memory, and charges for encoding and hashing it.
    package func hold(_ key: KeyString) throws(CommandError) {
        meter?.spend(key.bytes.count / 256)
        try hold(Self.entryBytes + key.bytes.count)
    }

    package func release(_ bytes: Int) { heldBytes -= bytes }

    /// Runs `body` and releases what it held.
    func releasing<Result>(_ body: () throws(CommandError) -> Result) throws(CommandError) -> Result {
        let before = heldBytes
        defer { heldBytes = before }
        return try body()
    }
}
