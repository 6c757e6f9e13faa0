package import SimKernel

/// What queries and updates charge to the input that sent them. Small amounts of work are free, because the cost of a
/// command and of an examined document covers them.
extension WorkMeter {
    /// Spends units, and throws if the meter is exhausted.
    package static func charge(_ units: Int) throws(CommandError) {
        guard units > 0, let meter = current else { return }
        meter.spend(units)
        if meter.isExhausted { throw .workLimitExceeded }
    }

    /// Charges in advance for comparing each of `count` values with each of `others`.
    static func charge(comparing count: Int, with others: Int) throws(CommandError) {
        if count * others > 4_096 { try charge(count * others / 64) }
    }

    /// Charges in advance for binary searches among `count` values.
    static func charge(searching count: Int, times: Int) throws(CommandError) {
        try charge(comparing: times, with: Int.bitWidth - count.leadingZeroBitCount)
    }

    /// Spends the work of sorting values, which grows as n log n.
    package static func spend(sorting count: Int) {
        if count > 64 { spend(count * (Int.bitWidth - count.leadingZeroBitCount) / 40) }
    }

    /// Charges for a write, and for the bytes that it adds to the stored data.
    package static func charge(writing units: Int, addedBytes: Int = 0) throws(CommandError) {
        guard let meter = current else { return }
        meter.spend(units)
        if meter.left < -writeOverdraft { throw .workLimitExceeded }
        guard addedBytes > 64 else { return }
        guard addedBytes <= meter.freeBytes else { throw .outOfMemory }
        meter.freeBytes -= addedBytes
    }

    /// How many units a write may overdraw the meter by.
    private static let writeOverdraft = 5_000_000
}

extension CommandError {
    /// Refuses a command because of a limit that only the simulation has. `limit` continues "ShardLab …".
    package static func beyondLimit(_ code: ErrorCode, _ limit: String, advice: String) -> CommandError {
        CommandError(code, "This command is valid on a MongoDB server, but ShardLab \(limit). \(advice)")
    }

    /// The input has used up its `WorkMeter`.
    package static let workLimitExceeded = CommandError.exceededTimeLimit(
        "operation exceeded time limit: the input does too much work; split it into smaller parts")

    /// The command has used up `WorkMeter.freeBytes`.
    package static let outOfMemory = CommandError.beyondLimit(
        .exceededMemoryLimit, "cannot run it within the sandbox's memory limit",
        advice: "Process fewer or smaller documents.")
}
