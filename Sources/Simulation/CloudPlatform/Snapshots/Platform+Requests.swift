import SimKernel
package import TrafficModel

/// The traces of single requests, from traffic and from pools.
extension Platform {
    /// The clients and runs whose requests can be traced, oldest first.
    package var requestSources: [String] {
        traffic.clientIndices.map { traffic.clients[$0].settings.name } + pools.runs.map(\.specification.name)
    }

    /// Empty unless requests are being traced.
    package var requestTraces: [RequestTrace] { [traffic.requestTrace, pools.trace].compactMap { $0?.value } }

    /// The timeouts that are set now, except for those with their default values.
    package var timeoutSettings: Set<TracedLimit.Setting> {
        let drivers = pools.clients.flatMap(\.specification.settings.timeouts.values).filter {
            $0.length > 0 && $0.length != PoolSettings.defaultSelectionTimeout
        }
        return traffic.timeoutSettings.union(drivers)
    }

    /// Starts to trace the requests that begin from now on, unless it does so already.
    package mutating func traceRequests(with trace: RequestTrace) {
        guard pools.trace == nil else { return }
        traffic.requestTrace = CopyOnWrite(trace)
        pools.trace = CopyOnWrite(trace)
    }
}
