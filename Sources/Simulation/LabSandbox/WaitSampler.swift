package import SimKernel

/// Receives copies of the sandbox during a wait. The sandbox itself does not pause, so sampling cannot change a result.
package final class WaitSampler {
    private(set) var nextTime: Micros
    /// Whether the sandbox traces its requests from this wait on.
    let tracesRequests: Bool
    private let sample: (Sandbox) -> Micros?

    /// - Parameter sample: Returns the time of the next sample, or nil to stop.
    package init(from time: Micros, tracesRequests: Bool = false, sample: @escaping (Sandbox) -> Micros?) {
        nextTime = time
        self.tracesRequests = tracesRequests
        self.sample = sample
    }

    /// One sampler that calls each of the others when it is due; nil if there are none.
    package static func combining(_ samplers: [WaitSampler?]) -> WaitSampler? {
        let all = samplers.compactMap(\.self)
        guard all.count > 1, let first = all.map(\.nextTime).min() else { return all.first }
        return WaitSampler(from: first) { sandbox in
            for sampler in all { sampler.sample(sandbox, through: sandbox.now) }
            return all.map(\.nextTime).min()
        }
    }

    /// Only turns the trace on.
    package static var tracing: WaitSampler { WaitSampler(from: .max, tracesRequests: true) { _ in nil } }

    /// Takes the samples that are due up to `time`. The sandbox has handled all events up to then, and no later one.
    func sample(_ sandbox: Sandbox, through time: Micros) {
        // This work must not count against the input's limit.
        WorkMeter(limit: .max).measure {
            while nextTime <= time {
                var moved: Sandbox = sandbox
                moved.advance(to: nextTime)
                nextTime = max(sample(moved) ?? .max, nextTime + 1)
            }
        }
    }
}
