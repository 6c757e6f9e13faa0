import DatabaseModel
package import ElasticModel
package import PlatformCore
package import QueryLanguage
import TrafficModel

/// Connects scalers to their targets.
extension Platform: ScalerHost {
    package func checkTarget(_ target: ScalingTarget) throws(CommandError) {
        switch target {
        case .nodes: return
        case .service(let name): _ = try traffic.place(ofService: name)
        case .database(let name): _ = try databases.index(named: name)
        }
    }

    package func hasResources(service: String) throws(CommandError) -> Bool {
        try !traffic.services[traffic.place(ofService: service)].settings.resources.isEmpty
    }

    package func scalingMetrics(of target: ScalingTarget) -> ScalingMetrics? {
        switch target {
        case .nodes: elastic.nodeScalingMetrics
        case .database(let name): databases.scalingMetrics(of: name)
        case .service(let name): traffic.scalingMetrics(of: name, at: now)
        }
    }

    package mutating func resize(_ target: ScalingTarget, from size: Int, to count: Int, because reason: String)
        -> String?
    {
        collectElastic()
        return switch target {
        case .nodes: elastic.resizeNodes(from: size, to: count, because: reason)
        case .database(let name): withDatabases { $0.resize(name, to: count, because: reason) }
        case .service(let name): resizeService(name, from: size, to: count)
        }
    }

    package mutating func abandonResize(_ target: ScalingTarget) {
        collectElastic()
        switch target {
        case .nodes: elastic.abandonNodesResize()
        case .database(let name): databases.abandonResize(of: name)
        case .service(let name): abandonServiceResize(name)
        }
    }

    /// Starts new servers, or drains the newest ones.
    private mutating func resizeService(_ name: String, from size: Int, to count: Int) -> String? {
        guard traffic.serviceNames.contains(name) else { return "service/\(name) is gone" }
        guard count <= TrafficService.serverLimit else {
            return "a service has at most \(TrafficService.serverLimit) servers"
        }
        if count > size, let problem = elastic.reserveInstances(count - size) { return problem }
        do throws(CommandError) {
            try traffic.scale(name, to: count)
        } catch {
            elastic.releaseInstances(max(0, count - size))
            return error.message
        }
        if count < size { elastic.releaseInstances(size - count) }
        absorbTraffic()
        return nil
    }

    /// Removes the servers that are still starting after a timeout.
    private mutating func abandonServiceResize(_ name: String) {
        guard let place = traffic.serviceNames.firstIndex(of: name) else { return }
        let late = traffic.services[place].servers.filter { traffic.servers[Int($0)].state == .starting }
        for server in late { traffic.drain(server: Int(server), grace: 0) }
        elastic.releaseInstances(late.count)
        absorbTraffic()
    }
}
