import CloudPlatform
import LabViews
import ShardCluster
import TrafficModel
import Wording

extension ReplicaView {
    var caption: String {
        if let flaw = sequence?.flaw { return "The number \(flaw.text)." }
        let members = group.members
        let primaries = members.filter { $0.role == .primary && $0.state == .running }.map(\.name)
        if primaries.count > 1 { return "\(listed(primaries)) each act as the primary." }
        let down = members.filter { $0.condition == .down }
        let cutOff = members.filter { $0.isCutOff && $0.state != .down }
        var facts: [String] = []
        if let primary, primary.isCutOff {
            let others: String = cutOff.count > 1 ? "the majority" : "the others"
            facts.append("The primary \(primary.name) is running, but cut off from \(others)")
        } else {
            facts.append(primary.map { "\($0.name) is the primary" } ?? "\(group.name) has no primary")
            let lag: String? = cutOff.count == 1 ? lagText(of: cutOff[0]) : nil
            let state: String = "running, but cut off" + (lag.map { " and " + $0 } ?? "")
            if !cutOff.isEmpty { facts.append(Self.sentence(cutOff, state)) }
        }
        if !down.isEmpty {
            facts.append(Self.sentence(down, down.allSatisfy { $0.state == .paused } ? "paused" : "down"))
        }
        if let full = members.first(where: \.hasFullDisk) { facts.append("the disk of \(full.name) is full") }
        if let update = group.update, let member = members.first(where: { $0.state == .replacing }) {
            facts.append("\(member.name) is moving to an \(update.tier) server")
        }
        if let member = members.first(where: { $0.state == .copying }) {
            facts.append("\(member.name) is copying the data")
        }
        if facts.count == 1, let member = members.max(by: { $0.lag < $1.lag }), let lag = lagText(of: member) {
            facts.append("\(member.name) is \(lag)")
        }
        let followers = members.count { $0.role == .secondary && $0.state == .running }
        if facts.count == 1, primary?.isCutOff == false, followers > 0 {
            let noun = counted(
                followers, isDatabase ? "replica" : "secondary", plural: isDatabase ? nil : "secondaries")
            return "\(facts[0]), and \(noun) \(followers == 1 ? "copies" : "copy") its log."
        }
        return facts.prefix(3).joined(separator: "; ") + "."
    }

    private static func sentence(_ members: [ReplicaMember], _ state: String) -> String {
        let subject = members.count > 2 ? "\(members.count) members" : listed(members.map(\.name))
        return "\(subject) \(members.count == 1 ? "is" : "are") \(state)"
    }

    var headlines: [Headline] {
        var headlines: [Headline] = []
        if lostWrites > 0, values == nil {
            let label = "Acknowledged writes lost"
            headlines.append(
                Headline(Figure.grouped(Double(lostAndDoomedWrites)), label, isFailure: true, measure: "lost"))
        }
        if let measured { headlines.append(measured) }
        let stale = clients.reduce(0) { $0 + $1.staleReads }
        if stale > 0, topic == .lag || clients.contains(where: { $0.status == .stale }) {
            headlines.append(Headline(Figure.grouped(Double(stale)), "Stale reads", isFailure: true, measure: "stale"))
        }
        if !clients.isEmpty {
            headlines.append(
                Headline(Figure.whole(failed), "Failed requests", isFailure: failed > 0, measure: "failed"))
        }
        if headlines.count < 2 {
            let running = group.members.count { $0.state == .running }
            headlines.append(Headline("\(running) of \(group.members.count)", "Running members", measure: "members"))
        }
        return headlines
    }

    private var latency: Double? { clients.compactMap(\.latency).max() }

    /// The headline of the step's topic.
    private var measured: Headline? {
        switch topic {
        case .availability: nil
        case .lag: Headline(maxLag == 0 ? "0 s" : Figure.span(seconds: maxLag), "Replication lag", measure: "lag")
        case .cpu: Headline(Figure.percent(maxCPU / 100), "Busiest CPU", measure: "cpu")
        case .latency: latency.map { Headline(Figure.span(seconds: $0), "Request latency", measure: "latency") }
        case .hardware: latency.map { Headline(Figure.span(seconds: $0), "Batch latency", measure: "latency") }
        }
    }

    var level: Level? {
        guard var level = measuredLevel, let alert else { return measuredLevel }
        level.alertBound = alert.bound
        level.alertName = "alert after \(Figure.span(seconds: alert.holdSeconds))"
        level.isAlertPending = alert.state == .pending
        return level
    }

    private var measuredLevel: Level? {
        let isFailing = isFailing || clients.contains { $0.status == .stale && topic == .lag }
        return switch topic {
        case .availability where clients.isEmpty && documents != nil:
            Level("Writes at risk", Double(memberAtRisk?.log?.atRisk ?? 0))
        case .availability: Level("Successful requests per second", answeredPerSecond, isFailing: isFailing)
        case .lag: Level("Replication lag", maxLag, unit: "s", isFailing: isFailing, measure: "lag")
        case .cpu: Level("Busiest CPU", maxCPU, unit: "%", isFailing: isFailing, measure: "cpu")
        case .latency:
            latency.map { Level("Request latency", $0 * 1_000, unit: "ms", isFailing: isFailing, measure: "latency") }
        case .hardware: latency.map { Level("Batch latency", $0, unit: "s", isFailing: isFailing, measure: "latency") }
        }
    }

    var tables: [SceneTable] {
        let members = group.members.map { member in
            [
                member.name, summary(of: member), String(member.term), member.log.map { String($0.length) } ?? "",
                member.log.map { String($0.length - $0.settled) } ?? "", "\(Figure.decimal(member.lag, places: 1)) s",
                member.cpu.map { Figure.percent($0 / 100) } ?? member.tier ?? "",
            ]
        }
        let columns = ["member", "state", termName, "log entries", "unsettled", "lag", isDatabase ? "CPU" : "tier"]
        let links = group.links.compactMap { link in
            fault(of: link).map { ["\(group.members[link.from].name) and \(group.members[link.to].name)", $0] }
        }
        let requests = clients.map { client in
            [
                client.name, client.settings.joined(separator: ", "),
                listed(client.targets.map { group.members[$0].name }),
                String(client.answered), String(client.failed),
            ]
        }
        let versions = values.map { panel in
            let columns = ["member", "local"] + (reader == nil ? [] : ["majority"])
            let rows = zip(group.members, panel.values).map { [$0.name] + Array($1.prefix(columns.count - 1)) }
            return SceneTable(capitalised(panel.title), columns: columns, rows: rows)
        }
        return [
            SceneTable("Members of \(group.name)", columns: columns, rows: members),
            SceneTable("Faulty links", columns: ["link", "fault"], rows: links),
            SceneTable("Clients", columns: ["client", "setting", "talks to", "answered", "failed"], rows: requests),
        ] + [documents?.table, versions].compactMap(\.self)
    }

    var termName: String { isDatabase ? "timeline" : "term" }

    func fault(of link: ReplicaGroup.Link) -> String? {
        switch link.state {
        case .open: nil
        case .cut: "cut"
        case .oneWay(let muted): "drops what \(group.members[muted].name) sends"
        case .lossy(let share): "drops \(Figure.percent(share)) of the messages"
        }
    }
}
