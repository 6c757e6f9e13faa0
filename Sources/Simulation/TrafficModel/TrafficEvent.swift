/// An event in `TrafficWorld`'s queue. It takes 13 bytes, so millions of them can be moved cheaply.
///
/// Numbers are indices into the world's arrays; an epoch, generation or incarnation shows whether an event is still
/// valid.
enum TrafficEvent: Sendable, Hashable {
    /// An open client's next request is due.
    case arrival(client: Int32, epoch: Int32)
    /// The think time of a closed load's user is over.
    case userReady(client: Int32, user: Int32, epoch: Int32)
    /// A request arrives at its balancer.
    case reached(request: Int32, generation: UInt32)
    /// A server is done with a request.
    case served(request: Int32, generation: UInt32)
    /// An answer arrives at its client.
    case answered(request: Int32, generation: UInt32)
    /// A request that failed is sent again.
    case retry(request: Int32, generation: UInt32)
    /// A client's oldest request may have timed out.
    case deadline(client: Int32)
    case clientEnds(client: Int32, epoch: Int32)
    /// A server's process has started.
    case serverUp(server: Int32, incarnation: Int32)
    /// A killed server restarts.
    case serverStarts(server: Int32, incarnation: Int32)
    /// The grace period of a draining server has ended.
    case serverCloses(server: Int32, incarnation: Int32)
    /// The next request of a server with a CPU limit is done.
    case quotaDue(server: Int32, epoch: Int32)
    /// A server has exceeded its memory limit.
    case outOfMemory(server: Int32, incarnation: Int32)
    /// A balancer's next health check of a server is due.
    case checkDue(balancer: Int32, server: Int32, epoch: Int32)
    /// A health check has timed out.
    case checkExpired(request: Int32, generation: UInt32)
    /// A global balancer's health checks are due.
    case globalCheck(global: Int32)
    /// The calls that a request's worker waits for have ended.
    case callsEnded(request: Int32, generation: UInt32)
    /// A balancer lets an ejected server back in.
    case ejectionEnds(balancer: Int32, server: Int32)
    /// The utilisation of all servers is recorded.
    case tick

    /// The event as a word of the world's trace.
    @inline(__always)
    var traceWord: UInt64 {
        switch self {
        case .arrival(let client, let epoch): 1 | Self.word(client, UInt32(bitPattern: epoch))
        case .userReady(let client, let user, _): 2 | Self.word(client, UInt32(bitPattern: user))
        case .reached(let request, let generation): 3 | Self.word(request, generation)
        case .served(let request, let generation): 4 | Self.word(request, generation)
        case .answered(let request, let generation): 5 | Self.word(request, generation)
        case .retry(let request, let generation): 6 | Self.word(request, generation)
        case .deadline(let client): 7 | Self.word(client, 0)
        case .clientEnds(let client, let epoch): 8 | Self.word(client, UInt32(bitPattern: epoch))
        case .serverUp(let server, let incarnation): 9 | Self.word(server, UInt32(bitPattern: incarnation))
        case .serverStarts(let server, let incarnation): 10 | Self.word(server, UInt32(bitPattern: incarnation))
        case .serverCloses(let server, let incarnation): 11 | Self.word(server, UInt32(bitPattern: incarnation))
        case .tick: 12
        case .checkDue(let balancer, let server, _): 13 | Self.word(balancer, UInt32(bitPattern: server))
        case .checkExpired(let request, let generation): 14 | Self.word(request, generation)
        case .globalCheck(let global): 15 | Self.word(global, 0)
        case .quotaDue(let server, let epoch): 16 | Self.word(server, UInt32(bitPattern: epoch))
        case .outOfMemory(let server, let incarnation): 17 | Self.word(server, UInt32(bitPattern: incarnation))
        case .callsEnded(let request, let generation): 18 | Self.word(request, generation)
        case .ejectionEnds(let balancer, let server): 19 | Self.word(balancer, UInt32(bitPattern: server))
        }
    }

    @inline(__always)
    private static func word(_ place: Int32, _ rest: UInt32) -> UInt64 {
        UInt64(UInt32(bitPattern: place)) << 8 | UInt64(rest) << 40
    }
}
