package import PlatformCore
package import SimKernel

/// The servers of a service as a target of scalers.
extension TrafficWorld {
    /// The window over which CPU and rates are measured: the Kubernetes metrics server's default resolution.
    private static let scalingWindow: Micros = .seconds(15 as Int64)

    /// CPU is the busy share of the time that the workers or the CPU limit allow. Memory is a percentage of the limit,
    /// or else of the request. The query rate is a server's arrival rate. Servers that are down count as unready
    /// instances. Nil if there is no such service.
    package func scalingMetrics(of name: String, at now: Micros) -> ScalingMetrics? {
        guard let place = serviceNames.firstIndex(of: name) else { return nil }
        let since = max(0, now - Self.scalingWindow)
        let servers = services[place].servers.map { self.servers[Int($0)] }
        let staying = servers.filter { $0.state != .draining }
        let resources = services[place].settings.resources
        let instances = staying.map { server in
            var figures = InstanceMetrics(server.name)
            figures.isReady = server.state == .up
            figures.cores = server.cores
            figures.resources = resources.isEmpty ? nil : resources
            if let memory = resources.limitGiB ?? resources.requestedGiB { figures.memoryGiB = memory }
            guard server.state == .up else { return figures }
            if resources.gibibytes != nil, let bytes = server.memory.bytes(held: server.held) {
                figures[.memory] = 100 * Double(bytes) / 1_073_741_824 / figures.memoryGiB
            }
            let usage = server.usage(since: since, now: now)
            figures[.cpu] = usage.map { min(100, $0.cpu * 100) }
            figures[.busyWorkers] = usage.map { min(100, $0.workers * 100) }
            if let mark = server.mark(since: since), mark.at < now {
                figures[.queryRate] = Double(server.arrivals - mark.arrivals) / (now - mark.at).inSeconds
            }
            return figures
        }
        return ScalingMetrics(
            at: now, size: staying.count, instances: instances,
            isSettled: servers.allSatisfy { $0.state == .up || $0.state == .down })
    }
}
