import ShardCluster
import SimKernel

/// Server selection, and checking connections out and in.
extension Platform {
    /// A connection costs four round trips (TCP, TLS, hello, SCRAM's second half) and the hashing of the password.
    static let handshakes: Micros = 4
    static let passwordHashing: Micros = .milliseconds(5)

    /// Selects a server. If none is suitable, the request waits until the driver discovers one.
    mutating func select(_ request: Int) {
        let (client, instance) = (pools.requests[request].client, pools.requests[request].instance)
        guard !pools.clients[client].isClosed else { return fail(request, .clientClosed) }
        let isWrite = pools.requests[request].isWrite
        guard let server = pools.clients[client].select(isWrite: isWrite, instance: instance, &generator) else {
            pools.requests[request].phase = .selecting
            traceSelection(of: request)
            pools.clients[client].selecting.append(request)
            let settings = pools.clients[client].specification.settings
            let limit: Micros = pools.requests[request].asked + settings.serverSelectionTimeout
            scheduleTimeout(of: request, at: min(limit, deadline(of: request) ?? limit))
            return requestImmediateCheck(client)
        }
        let place = pools.clients[client].pool(of: instance, server: server)
        pools.requests[request].pool = place
        pools.requests[request].phase = .queued(since: now)
        traceCheckOut(of: request)
        record(.checkOutStarted, client, place)
        pools.clients[client].pools[place].enqueue(request)
        let limit = pools.clients[client].specification.settings.waitQueueTimeout
        if limit > 0 { scheduleTimeout(of: request, at: now + limit) }
        if let deadline = deadline(of: request) { scheduleTimeout(of: request, at: deadline) }
        pump(client, place)
    }

    /// Hands idle connections to waiting requests, and opens more connections as needed.
    mutating func pump(_ client: Int, _ place: Int) {
        while let (request, connection) = pools.clients[client].pools[place].checkOut(at: now) {
            record(.checkedOut, client, place, connection)
            pools.requests[request].connection = connection
            pools.requests[request].waited += now - pools.requests[request].asked
            send(request)
        }
        let specification = pools.clients[client].specification
        let server = pools.clients[client].servers[pools.clients[client].pools[place].server]
        var settings = specification.settings
        if pools.injectedBugs.contains(.overfills) { settings.maxPoolSize += 1 }
        for _ in 0..<pools.clients[client].pools[place].wanted(settings) {
            let id = pools.clients[client].nextConnection
            pools.clients[client].nextConnection += 1
            pools.clients[client].pools[place].begin(id)
            record(.created, client, place, id)
            let ready = now + Self.handshakes * server.roundTrip + Self.passwordHashing
            queue.schedule(.pool(.connected(client: Int32(client), connection: id)), at: ready)
        }
    }

    /// Completes a connection's handshake, or fails it if the server has become unreachable.
    mutating func finishConnection(_ client: Int, _ id: UInt32, cluster: Cluster) {
        guard let place = pools.clients[client].pools.firstIndex(where: { $0.connection(id) != nil }) else { return }
        let server = pools.clients[client].pools[place].server
        guard canCommunicate(pools.clients[client].specification, pools.clients[client].servers[server], cluster) else {
            pools.clients[client].pools[place].close(id)
            record(.closed, client, place, id, "error")
            return forget(server, of: client, because: "connection failed")
        }
        record(.ready, client, place, id)
        returnToPool(client, place, id)
    }

    /// Adds a new or returned connection to the pool, where the oldest waiting request gets it.
    private mutating func returnToPool(_ client: Int, _ place: Int, _ id: UInt32) {
        if pools.clients[client].pools[place].putIdle(id, at: now) {
            watchIdle(client)
        } else {
            record(.closed, client, place, id, "stale")
        }
        pump(client, place)
    }

    /// Returns a request's connection to the pool, or closes it if it is broken.
    mutating func checkIn(_ request: Int, isBroken: Bool) {
        let (client, place, id) = (
            pools.requests[request].client, pools.requests[request].pool, pools.requests[request].connection
        )
        record(.checkedIn, client, place, id)
        guard isBroken || pools.clients[client].isClosed else { return returnToPool(client, place, id) }
        pools.clients[client].pools[place].close(id)
        record(.closed, client, place, id, isBroken ? "error" : "poolClosed")
        if !pools.clients[client].isClosed { pump(client, place) }
    }

    /// When a request's `timeoutMS` runs out; nil if its client has none.
    func deadline(of request: Int) -> Micros? {
        let timeout: Micros = pools.clients[pools.requests[request].client].specification.settings.timeout
        return timeout > 0 ? pools.requests[request].started + timeout : nil
    }

    mutating func scheduleTimeout(of request: Int, at time: Micros) {
        pools.requests[request].wait &+= 1
        queue.schedule(
            .pool(.timeout(request: Int32(request), wait: pools.requests[request].wait)), at: max(now, time))
    }

    /// Handles a server selection, wait queue, socket or operation timeout.
    mutating func timeOut(_ request: Int, wait: UInt32) {
        guard pools.requests[request].wait == wait else { return }
        let (client, place) = (pools.requests[request].client, pools.requests[request].pool)
        let settings = pools.clients[client].specification.settings
        let isLate: Bool = now >= deadline(of: request) ?? .max
        switch pools.requests[request].phase {
        case .selecting:
            pools.requests[request].waited += now - pools.requests[request].asked
            pools.clients[client].selecting.removeAll { $0 == request }
            fail(request, isLate ? .lateSelection : .serverSelection(after: settings.serverSelectionTimeout))
        case .queued:
            guard pools.clients[client].pools[place].leaveQueue(request) else { return }
            pools.requests[request].waited += now - pools.requests[request].asked
            record(.checkOutFailed, client, place, nil, "timeout")
            if pools.injectedBugs.contains(.forgetsRequests) { return pools.close(request) }
            fail(request, isLate ? .lateCheckOut : .waitQueueTimeout)
        case .computing where isLate, .reading where isLate:
            // The driver sent the remaining time as maxTimeMS, so the server answers and the connection stays usable.
            abandon(request, .lateWork, closing: false)
        case .sent, .unheard, .computing, .reading, .waiting, .returning:
            let server = pools.clients[client].servers[pools.clients[client].pools[place].server]
            abandon(request, isLate ? .lateReply : .timeout(pools.requests[request].connection, server.host))
        case .free: return
        }
    }

    /// Stops waiting for a request's reply, gives up its connection and fails the attempt.
    mutating func abandon(_ request: Int, _ problem: PoolProblem, closing: Bool = true) {
        leaveStation(request)
        pools.requests[request].serial &+= 1
        pools.requests[request].wait &+= 1
        if !pools.injectedBugs.contains(.leaksConnections) { checkIn(request, isBroken: closing) }
        fail(request, problem)
    }

    mutating func record(
        _ name: PoolLog.Name, _ client: Int, _ pool: Int, _ connection: UInt32? = nil, _ reason: String? = nil
    ) {
        pools.clients[client].log.append(
            PoolLog.Entry(name: name, at: now, pool: pool, connection: connection, reason: reason))
    }
}
