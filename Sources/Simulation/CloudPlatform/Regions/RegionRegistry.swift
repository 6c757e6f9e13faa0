import SimKernel

/// Multi-region state outside the cluster: links, multi-leader stores, probes and users.
struct RegionRegistry: Sendable {
    var network = RegionNetwork()
    var stores: [MultiLeaderStore] = []
    /// Including the applications.
    var probes: [Probe] = []
    /// The last value of `$$next` in an application's insert.
    var lastSerial: Int64 = 0
    var users: [RegionUsers] = []
    /// One for each target of probes.
    var logs: [ProbeLog] = []

    /// The probes that `regions.probe` has started.
    var plainProbes: [Probe] { probes.filter { $0.application == nil } }

    func store(named name: String) -> Int? { stores.firstIndex { $0.name == name } }

    /// The index of a target's log, which all its probes share. Creates the log if needed.
    mutating func log(of target: ProbeSpecification.Target) -> Int {
        if let index = logs.firstIndex(where: { $0.target == target }) { return index }
        logs.append(ProbeLog(target: target))
        return logs.count - 1
    }

    func hash(into trace: inout TraceHash) {
        network.hash(into: &trace)
        for store in stores { store.hash(into: &trace) }
        for probe in probes { probe.hash(into: &trace) }
        for users in users { users.hash(into: &trace) }
    }
}
