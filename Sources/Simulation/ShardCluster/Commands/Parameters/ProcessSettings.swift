import BSON

/// Parameters and locks that setParameter and fsync set on single processes, until the process exits.
struct ProcessSettings: Sendable {
    private struct Process: Sendable {
        let host: String
        var values: [(parameter: ServerParameter, value: BSONValue)] = []
        var locks: Int64 = 0
    }

    /// The processes that have settings, in the order in which they were first changed.
    private var processes: [Process] = []

    var isEmpty: Bool { processes.isEmpty }
    private(set) var hasLocks = false

    func value(of parameter: ServerParameter, at host: String) -> BSONValue {
        processes.first { $0.host == host }?.values.first { $0.parameter == parameter }?.value ?? parameter.initial
    }

    /// The lock count of a process.
    func locks(at host: String) -> Int64 { processes.first { $0.host == host }?.locks ?? 0 }

    mutating func set(_ parameter: ServerParameter, to value: BSONValue, at host: String) {
        change(host) { process in
            process.values.removeAll { $0.parameter == parameter }
            process.values.append((parameter, value))
        }
    }

    mutating func lock(_ host: String) { change(host) { $0.locks += 1 } }

    mutating func unlock(_ host: String) { change(host) { $0.locks = max(0, $0.locks - 1) } }

    /// Drops the settings of a process that has ended.
    mutating func forget(_ host: String) {
        processes.removeAll { $0.host == host }
        hasLocks = processes.contains { $0.locks > 0 }
    }

    private mutating func change(_ host: String, _ body: (inout Process) -> Void) {
        let place = processes.firstIndex { $0.host == host } ?? processes.count
        if place == processes.count { processes.append(Process(host: host)) }
        body(&processes[place])
        hasLocks = processes.contains { $0.locks > 0 }
    }
}
