import SimKernel

/// How a call uses its cache.
extension TrafficWorld {
    /// Returns true for a hit, and for a miss that joins a fetch in flight. Otherwise the call has to be sent.
    mutating func answerFromCache(_ request: inout TrafficRequest, for parent: Int32) -> Bool {
        let c = Int(request.client)
        guard var result = clients[c].cache?.lookUp(request.key, at: now) else { return false }
        if result != .miss {
            if isTracing {
                traceCall(request, for: parent, in: Self.noSlot, lookup: .hit)
                traceEnd(of: Self.noSlot, .ok)
            }
            answerCaller(of: request, .ok)
        } else if request.key >= 0, clients[c].coalescesMisses(), joinFetch(&request, for: parent) {
            result = .coalesced
        }
        clients[c].log.lookUp(at: now, result)
        return result != .miss
    }

    /// Waits for the call that is fetching the request's key. If there is none, the request becomes that call.
    private mutating func joinFetch(_ request: inout TrafficRequest, for parent: Int32) -> Bool {
        let c = Int(request.client)
        guard var waiters = clients[c].cache?.fetches[request.key] else {
            clients[c].cache?.fetches[request.key] = RequestQueue()
            request.isFetch = true
            return false
        }
        guard let slot = requests.take(copying: request) else { return false }
        if isTracing { traceCall(request, for: parent, in: slot, lookup: .coalesced) }
        requests[slot].kind = .orphan
        requests[slot].state = .coalesced
        waiters.append(slot, in: &requests)
        clients[c].cache?.fetches[request.key] = waiters
        return true
    }

    /// Stores the answer of a call that has ended, and passes its outcome to the misses that joined it.
    mutating func updateCache(after request: TrafficRequest, _ outcome: Outcome) {
        let c = Int(request.client)
        if outcome == .ok, request.key >= 0 { clients[c].cache?.store(request.key, at: now) }
        guard request.isFetch, var waiters = clients[c].cache?.fetches.removeValue(forKey: request.key) else { return }
        while waiters.count > 0 {
            let waiter = waiters.removeFirst(from: &requests)
            answerCaller(of: requests[waiter], outcome)
            release(waiter, after: outcome)
        }
    }
}
