package import BSON
package import QueryLanguage
import ShardCluster
package import SimKernel

/// The limits of work, age and memory, for clients that have neither a shell nor undo.
extension Sandbox {
    /// Lets time pass. It stops early at the limit of work, and while there is a `reasonToStopClock`.
    package mutating func advanceClock(to time: Micros) {
        let end: Micros = min(time, start + configuration.lifeLimit + 1)
        guard end > now, reasonToStopClock == nil else { return }
        guard let next = nextEventTime, next <= end else { return advance(to: end) }
        let written: Int64 = cluster.writtenBytes
        _ = metered { $0.advance(to: end) }
        if cluster.writtenBytes > written { try? checkMemory() }
    }

    /// Set once the sandbox is too old, or a simulated load has written far more than the memory limit.
    package var reasonToStopClock: String? {
        if now - start > configuration.lifeLimit { return tooOld.message }
        guard memory.stored / 2 > configuration.memoryLimitBytes else { return nil }
        return tooLarge.message + " Its clock has stopped."
    }

    /// `wait` for a client.
    package mutating func waitForClient(_ span: Micros) throws(CommandError) {
        guard span > Limits.wait || now - start + span <= configuration.lifeLimit else { throw tooOld }
        _ = try limited { (sandbox) throws(CommandError) in
            try sandbox.wait(span)
            return .null
        }
    }

    /// `call` for a client.
    package mutating func callForClient(_ method: String, _ arguments: [BSONValue]) throws(CommandError) -> BSONValue {
        try limited { (sandbox) throws(CommandError) in try sandbox.call(method, arguments) }
    }

    private mutating func limited(
        _ body: (inout Sandbox) throws(CommandError) -> BSONValue
    ) throws(CommandError) -> BSONValue {
        let (result, isExhausted) = metered { (sandbox: inout Sandbox) -> Result<BSONValue, CommandError> in
            do throws(CommandError) { return .success(try body(&sandbox)) } catch { return .failure(error) }
        }
        if isExhausted { throw .tooMuchWork }
        if case .failure(let error) = result, error.code == tooLarge.code { throw tooLarge }
        return try result.get()
    }

    /// Runs `body` within the limits of one command. The work also counts for the caller's meter.
    mutating func metered<Value>(_ body: (inout Sandbox) -> Value) -> (value: Value, isExhausted: Bool) {
        let meter = WorkMeter(limit: Limits.clientWork)
        meter.freeBytes = memoryForCommand
        let value: Value = meter.measure { body(&self) }
        WorkMeter.spend(Limits.clientWork - max(0, meter.left))
        return (value, meter.isExhausted)
    }

    /// Why a command cannot start.
    mutating func refusal(of command: BSONDocument) -> CommandError? {
        guard now - start <= configuration.lifeLimit else { return tooOld }
        // Writes must be accepted again as soon as documents are deleted.
        if memory.stored > configuration.memoryLimitBytes { measureMemory() }
        return (try? checkMemory(for: command)) == nil ? tooLarge : nil
    }

    private var tooOld: CommandError {
        CommandError(
            code: 262, codeName: "ExceededTimeLimit",
            message: "The sandbox can be at most \(configuration.lifeLimit / .hours(1)) hours old. Restart it.")
    }

    private var tooLarge: CommandError {
        .exceededMemoryLimit(
            "The sandbox exceeds its memory limit of \(configuration.memoryLimitBytes >> 20) MB. Delete documents or "
                + "drop collections.")
    }
}
