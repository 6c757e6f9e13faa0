import QueryLanguage

/// The limits on which services may call which.
extension TrafficWorld {
    /// What one request to a service can cause.
    private struct CallTree {
        var callCount = 0
        /// The services of its longest chain, starting with this one.
        var longest: [Int] = []
        /// The chain of calls that contributes most to `callCount`.
        var widest: [Int] = []
    }

    /// The services to which a balancer or global balancer can send requests. `target` is that of a `TrafficClient`.
    package func services(behind target: Int32) -> [Int] {
        let members = target >= 0 ? [target] : globals[-2 - Int(target)].members.map(\.balancer)
        let names = members.flatMap { balancers[Int($0)].settings.serviceNames }
        return services.indices.filter { names.contains(services[$0].settings.name) }
    }

    /// - Throws: BadValue (2) with the path of a cycle, or of calls that are too deep or too many.
    func checkCalls() throws(CommandError) {
        guard !callIndices.isEmpty else { return }
        var known = [CallTree?](repeating: nil, count: services.count)
        for service in services.indices { _ = try callTree(of: service, callers: [], &known) }
    }

    private func callTree(of service: Int, callers: [Int], _ known: inout [CallTree?]) throws(CommandError) -> CallTree
    {
        if let tree = known[service] { return tree }
        let chain = callers + [service]
        if let start = callers.firstIndex(of: service) {
            throw .badValue("Calls must not form a cycle: \(path(Array(chain[start...]))).")
        }
        // A session store is visited only to find cycles, since it makes no calls for a read.
        let store = Int(services[service].store)
        if store >= 0 { _ = try callTree(of: store, callers: chain, &known) }
        var tree = CallTree()
        var largestBranch = 0
        for c in services[service].calls.map({ Int($0) }) where fanOut(of: c) > 0 {
            var branch = 0
            for target in services(behind: clients[c].target) {
                let below = try callTree(of: target, callers: chain, &known)
                if below.longest.count > tree.longest.count { tree.longest = below.longest }
                branch = max(branch, fanOut(of: c) * (1 + below.callCount))
                guard branch > largestBranch else { continue }
                largestBranch = branch
                tree.widest = [c] + below.widest
            }
            tree.callCount += branch
        }
        tree.longest.insert(service, at: 0)
        try checkLimits(tree, of: service)
        known[service] = tree
        return tree
    }

    private func checkLimits(_ tree: CallTree, of service: Int) throws(CommandError) {
        guard tree.longest.count <= ServiceCall.maxDepth else {
            throw .badValue(
                "A chain of calls can have at most \(ServiceCall.maxDepth) services: \(path(tree.longest)).")
        }
        guard tree.callCount > ServiceCall.maxPerRequest else { return }
        let calls = tree.widest.map { "\(clients[$0].settings.name) (fanOut \(fanOut(of: $0)))" }
        throw .badValue(
            "One request to \(path([service])) would cause \(tree.callCount) calls, and the limit is \(ServiceCall.maxPerRequest). The largest part comes from \(calls.joined(separator: " -> "))."
        )
    }

    private func fanOut(of c: Int) -> Int { clients[c].call?.settings.fanOut ?? 0 }

    private func path(_ chain: [Int]) -> String { chain.map { services[$0].settings.name }.joined(separator: " -> ") }
}
