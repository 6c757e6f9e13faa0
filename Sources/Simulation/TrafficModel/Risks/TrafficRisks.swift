package import PlatformCore
import Signatures
import SimKernel
import Wording

extension TrafficWorld {
    package var riskCauses: [RiskCause] {
        [RiskCause(.noHeadroom, key: "services") { services.compactMap(missingSpare) }] + amplifiedRetries
            + balancers.indices.flatMap(shortTimeout) + balancers.flatMap(\.settings.longRemovals)
            + balancers.indices.compactMap(missingCheck) + clients.compactMap(longTimeout)
    }

    /// A server that is down or starting counts as the spare one.
    private func missingSpare(of service: TrafficService) -> RiskCause.Finding? {
        let staying = service.servers.map { servers[Int($0)] }.filter { $0.state != .draining }
        let recent = now - MetricStore.interval
        guard staying.count > 1, clients.contains(where: { $0.isRunning && !$0.isCall }),
            staying.allSatisfy({ $0.state == .up && $0.marks.first?.at ?? now <= recent })
        else { return nil }
        func busyServers(since time: Micros) -> Double {
            staying.reduce(0) { $0 + ($1.usage(since: time, now: now)?.cpu ?? 0) }
        }
        let load = min(busyServers(since: now - .minutes(1)), busyServers(since: recent)) / Double(staying.count - 1)
        guard load > 1 else { return nil }
        let name = service.settings.name
        return (name, "Without one of its \(staying.count) servers, \(name) would be at \(Figure.percent(load)) load.")
    }

    private func missingCheck(ofBalancer index: Int) -> RiskCause? {
        let balancer = balancers[index].settings
        guard !balancers[index].isHidden, balancer.check == nil, balancer.ejection == nil else { return nil }
        return RiskCause(.noHealthCheck, key: balancer.name) {
            let count = services(behind: Int32(index)).reduce(0) { $0 + services[$1].servers.count }
            return count > 1
                ? [(balancer.name, "\(balancer.name) cannot tell which of its \(count) servers work.")] : []
        }
    }

    private func longTimeout(of client: TrafficClient) -> RiskCause? {
        guard let call = client.call, call.isAwaited else { return nil }
        let name = client.settings.name
        let seconds = client.timeoutSeconds
        return RiskCause(.noTimeout, key: name, severity: seconds) {
            guard let limit = clients(waitingFor: call.caller).map(\.timeoutSeconds).max(),
                seconds > Double(RiskKind.maxTimeoutRatio) * limit
            else { return [] }
            let wait = seconds.isFinite ? Figure.span(seconds: seconds) : "forever"
            return [(name, "\(name) can wait \(wait), but its clients give up after \(Figure.span(seconds: limit)).")]
        }
    }

    /// The running clients that reach a service, directly or through synchronous calls.
    private func clients(waitingFor service: Int) -> [TrafficClient] {
        let senders = clients.map { (client: $0, targets: services(behind: $0.target)) }
        var waiting: Set<Int> = [service]
        for _ in 0..<ServiceCall.maxDepth {
            for (client, targets) in senders where !waiting.isDisjoint(with: targets) {
                if let call = client.call, call.isAwaited { waiting.insert(call.caller) }
            }
        }
        return senders.filter { !waiting.isDisjoint(with: $0.targets) }.map(\.client).filter {
            $0.isRunning && !$0.isCall
        }
    }

    private func shortTimeout(ofBalancer index: Int) -> [RiskCause] {
        let balancer = balancers[index].settings
        guard let check = balancer.check, check.isRequest else { return [] }
        let cause = RiskCause(.fragileHealthCheck, key: "\(balancer.name) \(check.timeout)") {
            services(behind: Int32(index)).map { services[$0].settings }.compactMap { service in
                let usual = service.endpoints.map(\.mean).min() ?? service.time.mean
                guard check.timeout < usual else { return nil }
                let text =
                    "The health check of \(balancer.name) times out after \(Figure.span(seconds: check.timeout.inSeconds)), "
                    + "but can queue behind requests that take \(Figure.span(seconds: usual.inSeconds))."
                return (balancer.name, text)
            }
        }
        return [cause]
    }
}

extension ServiceCall {
    fileprivate var isAwaited: Bool { settings.mode != .async && settings.fanOut > 0 }
}

extension TrafficClient {
    fileprivate var timeoutSeconds: Double { settings.timeout?.inSeconds ?? .infinity }
}

extension BalancerSettings {
    fileprivate var longRemovals: [RiskCause] {
        var seconds: [Double] = []
        if let ejection, ejection.failures == 1 { seconds.append(ejection.duration.inSeconds) }
        if let check, check.fall == 1 { seconds.append(Double(check.rise) * check.interval.inSeconds) }
        return seconds.filter { $0 > Double(60 * RiskKind.maxRemovalMinutes) }.map {
            RiskCause(
                .fragileHealthCheck, subject: name,
                "After one failure, \(name) removes a server for \(Figure.span(seconds: $0)).")
        }
    }
}
