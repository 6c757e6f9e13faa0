package import SimKernel

/// The message queue of a service that gets asynchronous calls. All its servers take from it.
extension TrafficWorld {
    mutating func enqueueMessage(_ message: Int32) {
        let service = Int(requests[message].consumer)
        guard services[service].messages.count < services[service].settings.queueLimit || idleServer(of: service) != nil
        else { return respond(message, .overloaded) }
        endAttempt(message, .ok)
        requests[message].isDetached = true
        if isTracing { traceMessage(message, behind: services[service].messages.count) }
        requests[message].state = .published
        services[service].messages.append(message, in: &requests)
        deliverMessages(of: service)
    }

    /// Hands messages to free workers, until there are no more of either.
    mutating func deliverMessages(of service: Int) {
        while services[service].messages.count > 0, let s = idleServer(of: service) {
            let message = services[service].messages.removeFirst(from: &requests)
            if now &- requests[message].sentAt > servers[s].queueTimeout {
                if isTracing { traceQueueTimeout(of: message, at: s, since: requests[message].sentAt) }
                respond(message, .overloaded)
            } else {
                admit(message, to: s)
            }
        }
    }

    /// The least busy of the servers that are up and have a free worker.
    func idleServer(of service: Int) -> Int? {
        var best: Int?
        var fewest = Int32.max
        for index in services[service].servers {
            let s = Int(index)
            guard servers[s].state == .up, servers[s].busy < min(servers[s].workers, fewest) else { continue }
            best = s
            fewest = servers[s].busy
        }
        return best
    }

    /// Returns the messages that a killed server was working on to the front of the queue, oldest first.
    mutating func redeliver(_ messages: [Int32], from s: Int) {
        let service = Int(servers[s].service)
        for message in messages.sorted(by: { (requests[$0].sentAt, $0) > (requests[$1].sentAt, $1) }) {
            servers[s].failed &+= 1
            clients[Int(requests[message].client)].call?.redelivered &+= 1
            requests[message].server = TrafficRequest.none
            requests[message].state = .published
            if isTracing { traceMessage(message, behind: 0) }
            services[service].messages.prepend(message, in: &requests)
        }
        deliverMessages(of: service)
    }

    package func receivesMessages(_ service: Int) -> Bool {
        services[service].messages.count > 0 || clients.contains { $0.call?.consumer == Int16(service) }
    }

    /// How long the first message in a service's queue has waited; nil if the queue is empty.
    package func oldestMessageAge(of service: Int) -> Micros? {
        let first = services[service].messages.first
        return first < 0 ? nil : now - requests[first].sentAt
    }
}
