import SimKernel

/// The cloud that scalers get instances from.
struct CapacityProvider: Sendable {
    /// A node that has been requested but is not running yet.
    struct Launch: Sendable {
        let id: Int
        let name: String
        let dueAt: Micros
    }

    /// The size of a new node.
    struct Shape: Sendable, Hashable {
        var cpus = 2
        var memoryGB: Int64 = 8
        var diskGB: Int64 = 100
    }

    static let defaultStartTime: Micros = .minutes(1)

    /// How many more instances it can provide; nil for no limit.
    var available: Int?
    /// The time from requesting a node until it joins.
    var startTime = CapacityProvider.defaultStartTime
    var shape = Shape()
    var launches: [Launch] = []
    /// The number of nodes ever requested.
    var ordered = 0

    /// Reserves `count` instances, all or nothing.
    ///
    /// - Returns: An error message if too few are available; nil on success.
    mutating func take(_ count: Int) -> String? {
        guard let left = available else { return nil }
        guard count <= left else {
            return "insufficient capacity: \(count) more \(count == 1 ? "instance was" : "instances were") wanted, "
                + (left == 0 ? "none is left" : "\(left) \(left == 1 ? "is" : "are") left")
        }
        available = left - count
        return nil
    }

    mutating func release(_ count: Int) { available = available.map { $0 + count } }

    func hash(into trace: inout TraceHash) {
        guard available != nil || ordered > 0 || startTime != Self.defaultStartTime || shape != Shape() else { return }
        for number in [Int64(available ?? -1), startTime, Int64(ordered), Int64(shape.cpus)] { trace.combine(number) }
        for launch in launches { trace.combine(launch.dueAt) }
    }
}
