package import QueryLanguage
import ShardCluster
package import SimKernel

extension Sandbox {
    /// Lets virtual time pass as long as `each`, called after every whole virtual second, returns true and `isStopped`,
    /// called at least once a virtual minute, returns false. `afterEvent` lets the caller pause more often than that.
    ///
    /// - Throws: BadValue (2) for a negative span or one over `Limits.wait`, ExceededTimeLimit (262) at the end of the
    ///   sandbox's life or work, ExceededMemoryLimit (146) once the stored data outgrow the sandbox.
    package mutating func wait(
        _ span: Micros, each second: ((borrowing Sandbox) -> Bool)? = nil, sampler: WaitSampler? = nil,
        isStopped: () -> Bool = { false }, afterEvent: () -> Void = {}
    ) throws(CommandError) {
        guard (0...Limits.wait).contains(span) else {
            throw .badValue("wait takes a duration of at most 7 days.")
        }
        try checkTime(after: span)
        if let sampler, sampler.tracesRequests { traceRequests() }
        let end = now + span
        var nextCheck = now
        while now < end, !isStopped() {
            // The check interval does not depend on `each`, so that the wait ends at the same time with or without an
            // observer.
            if now >= nextCheck {
                try checkMemory()
                nextCheck = (now / Self.memoryCheck + 1) * Self.memoryCheck
            }
            let pause = second == nil ? Self.memoryCheck : Self.second
            advance(to: min(end, (now / pause + 1) * pause), sampler: sampler, afterEvent: afterEvent)
            if WorkMeter.isExhausted { throw .workLimitExceeded }
            if let second, !second(self) { return }
        }
    }

    private static let second: Micros = .seconds(1)
    /// The interval at which stored data are checked against the limit while loads run.
    private static let memoryCheck: Micros = .minutes(1)

    /// - Throws: ExceededTimeLimit (262) if the sandbox would exceed its configured maximum age.
    func checkTime(after span: Micros = 0) throws(CommandError) {
        guard now - start <= configuration.maxLifetime - span else {
            throw .exceededTimeLimit(
                "The sandbox may be \(Int64(configuration.maxLifetime.inSeconds / 3_600)) hours old at most. Undo, or restart the lab."
            )
        }
    }
}
