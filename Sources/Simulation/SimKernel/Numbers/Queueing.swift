/// Closed forms for c equal servers with exponential service and Poisson arrivals (M/M/c).
///
/// The offered load is arrival rate times mean service time, in servers kept busy. Once it reaches the number of
/// servers, the queue grows without limit and waits are infinite.
package enum Queueing {
    /// Erlang's C formula: the probability that an arrival has to wait. Takes O(servers).
    package static func erlangC(servers: Int, offeredLoad: Double) -> Double {
        guard servers > 0, offeredLoad < Double(servers) else { return 1 }
        guard offeredLoad > 0 else { return 0 }
        var blocked = 1.0
        for server in 1...servers {
            blocked = offeredLoad * blocked / (Double(server) + offeredLoad * blocked)
        }
        let load = offeredLoad / Double(servers)
        return blocked / (1 - load + load * blocked)
    }

    /// The mean time in the queue, in the unit of `meanService`.
    package static func meanWait(servers: Int, offeredLoad: Double, meanService: Double) -> Double {
        meanWait(
            servers: servers, offeredLoad: offeredLoad, meanService: meanService,
            waiting: erlangC(servers: servers, offeredLoad: offeredLoad))
    }

    /// The same with a known probability of waiting.
    package static func meanWait(servers: Int, offeredLoad: Double, meanService: Double, waiting: Double) -> Double {
        guard offeredLoad < Double(servers) else { return .infinity }
        return waiting * meanService / (Double(servers) - offeredLoad)
    }
}
