import CloudPlatform
import LabViews
import Wording

/// A replica set's members in their regions, above the clients that read from them.
struct MembersByRegion: RegionContent {
    let replicas: RegionalSet
    let snapshot: RegionsSnapshot
    let focus: Focus
    let logs: LogEnds?

    /// A smaller lag or age is normal between continents.
    static let noticeableSeconds = 5.0

    /// Below this read latency, the caption does not name the slowest region.
    private static let localReadMs = 5.0

    let hasArcs = true

    var failingRegions: Set<Int> {
        Set(
            replicas.members.filter { $0.isDown || $0.isCutOff }.map(\.region)
                + replicas.clients.filter(\.isFailing).map(\.region))
    }

    /// The index of the primary. If there are two, prefers the one that is not cut off.
    var primary: Int? {
        replicas.members.firstIndex { $0.isPrimary && !$0.isCutOff } ?? replicas.members.firstIndex(where: \.isPrimary)
    }

    var failed: Int64 { replicas.clients.reduce(0) { $0 + $1.failed } }
    var slowestReadMs: Double? { replicas.clients.compactMap(\.readMs).max() }
    var slowestWriteMs: Double? { replicas.clients.compactMap(\.writeMs).max() }

    func state(of member: RegionalSet.Node) -> String {
        if member.isDown { return "down" }
        let role = member.isPrimary ? "primary" : "secondary"
        guard member.isCutOff else { return member.lagSeconds > 15 ? "\(member.lagSeconds) s behind" : role }
        return member.lagSeconds > 1 ? "cut off, \(member.lagSeconds) s behind" : "\(role), cut off"
    }

    func title(of client: RegionalClient) -> String {
        if case .users(let count) = client.kind { counted(count, "user") } else { client.name }
    }

    func isStalled(_ client: RegionalClient) -> Bool { client.stalledSeconds >= Self.noticeableSeconds }

    /// A cut-off member in the client's region, if all of the client's reads go to other regions.
    func bypassedMember(of client: RegionalClient) -> RegionalSet.Node? {
        let asked = replicas.members.indices.filter { client.readRates[$0] > 0 }
        guard client.isRunning, !asked.isEmpty else { return nil }
        if asked.contains(where: { replicas.members[$0].region == client.region }) { return nil }
        return replicas.members.first { $0.region == client.region && $0.isCutOff }
    }

    var caption: String {
        if let failure = logs?.failure { return failure }
        if let down = replicas.members.first(where: \.isDown) {
            if primary != nil, let client = replicas.clients.first(where: isStalled) {
                let wait = "\(Figure.decimal(client.stalledSeconds, places: 0)) s"
                return "\(down.name) is down. Users in \(snapshot.regions[client.region]) have waited for \(wait)."
            }
            let writes = primary.map { "\(replicas.members[$0].name) takes the writes" } ?? "nobody takes writes"
            return "\(down.name) in \(snapshot.regions[down.region]) is down, and \(writes)."
        }
        if focus.names.contains("age"), let member = replicas.clients.compactMap({ bypassedMember(of: $0) }).first {
            return "Reads from \(snapshot.regions[member.region]) skip the local member and travel to another region."
        }
        if let member = replicas.members.first(where: \.isCutOff) {
            return "\(member.name) in \(snapshot.regions[member.region]) is up, but cut off from the other members."
        }
        guard let primary else { return "\(replicas.name) has no primary to accept writes." }
        let home = snapshot.regions[replicas.members[primary].region]
        if focus.names.contains("writes"), let ms = slowestWriteMs {
            return "The primary is in \(home). Writes take up to \(Figure.span(ms: ms))."
        }
        guard let slowest = replicas.clients.max(by: { $0.readMs ?? 0 < $1.readMs ?? 0 }), let ms = slowest.readMs
        else {
            if let ms = slowestWriteMs { return "The primary is in \(home). A write takes \(Figure.span(ms: ms))." }
            return "The primary of \(replicas.name) is in \(home). Each link shows the round-trip time."
        }
        if replicas.clients.count > 1, ms < Self.localReadMs {
            return "The primary is in \(home). Reads take at most \(Figure.span(ms: ms)) in every region."
        }
        return
            "The primary is in \(home). Reads from \(snapshot.regions[slowest.region]) take \(Figure.span(ms: ms))."
    }

    var headlines: [Headline] {
        guard !replicas.clients.isEmpty else {
            let up = replicas.members.count { !$0.isDown }
            return [
                Headline(
                    "\(up) of \(replicas.members.count)", "Running members", isFailure: up < replicas.members.count)
            ]
        }
        var headlines: [Headline] = []
        if failed > 0 {
            headlines.append(Headline(String(failed), "Failed requests", isFailure: true, measure: "failed"))
        }
        let age: Double = replicas.clients.map(\.maxAgeSeconds).max() ?? 0
        if focus.names.contains("age") {
            headlines.append(
                Headline(Figure.decimal(age, places: 0) + " s", "Age of the oldest answer", measure: "age"))
        }
        let place = replicas.clients.count > 1 ? ", slowest region" : ""
        if let ms = slowestReadMs, !focus.names.contains("writes") {
            headlines.append(Headline(Figure.span(ms: ms), "Read latency" + place, measure: "latency"))
        }
        if let ms = slowestWriteMs, !focus.names.contains("age") {
            headlines.append(Headline(Figure.span(ms: ms), "Write latency" + place))
        }
        return headlines
    }

    var level: Level? {
        var level = measuredLevel
        level.isFailing = primary == nil || replicas.clients.contains(where: \.isFailing)
        level.failure = primary == nil ? "no primary" : "requests fail"
        return level
    }

    private var measuredLevel: Level {
        if focus.names.contains("age") {
            let age: Double = replicas.clients.map(\.ageSeconds).max() ?? 0
            var level = Level("Staleness of reads", age, unit: "s", measure: "age")
            level.alertBound = replicas.clients.first?.maxStalenessSeconds.map { Double($0) }
            level.alertName = "your limit"
            return level
        }
        if focus.names.contains("writes") {
            return Level("Writes per second", replicas.clients.reduce(0) { $0 + $1.writeRate })
        }
        // Requests that hang have no latency yet, but it will be at least as long as they have waited.
        let waited = replicas.clients.map(\.stalledSeconds).max() ?? 0
        let ms = max(slowestReadMs ?? slowestWriteMs ?? 0, 1_000 * waited)
        return Level("p95 latency, slowest region", ms, unit: "ms", measure: "latency")
    }

    var tables: [SceneTable] {
        let members: [[String]] = replicas.members.map {
            [$0.name, snapshot.regions[$0.region], state(of: $0), Figure.decimal($0.priority)]
        }
        let clients: [[String]] = replicas.clients.map { client in
            let served: [String] = zip(replicas.members, client.reads).filter { $1 > 0 }.map { "\($0.name): \($1)" }
            return [
                title(of: client), snapshot.regions[client.region], client.readMs.map(Figure.span(ms:)) ?? "-",
                client.writeMs.map(Figure.span(ms:)) ?? "-", String(client.failed), served.joined(separator: ", "),
            ]
        }
        return [
            SceneTable("Members", columns: ["Member", "Region", "State", "Priority"], rows: members),
            SceneTable(
                "Clients", columns: ["Client", "Region", "Reads (p95)", "Writes (p95)", "Failed", "Reads answered by"],
                rows: clients),
        ]
    }

    func commands(region: Int) -> [SceneCommand] {
        let members = replicas.members.filter { $0.region == region }
        guard !members.isEmpty else { return [] }
        if members.allSatisfy(\.isDown) { return [SceneCommand("End all faults", "faults.clear()")] }
        return [SceneCommand("Take it down for a minute", "faults.loseRegion(\(snapshot.regions[region]), \"1m\")")]
    }

    func commands(link: RegionsSnapshot.Link) -> [SceneCommand] {
        let (from, to) = (snapshot.regions[link.from], snapshot.regions[link.to])
        let here: [String] = replicas.members.filter { $0.region == link.from }.map(\.name)
        let there: [String] = replicas.members.filter { $0.region == link.to }.map(\.name)
        let roundTrip = SceneCommand("Show the round trip", "regions.roundTrip(\(from), \(to))")
        if link.isCut { return [SceneCommand("Repair the network", "faults.heal()"), roundTrip] }
        guard !here.isEmpty, !there.isEmpty else { return [roundTrip] }
        return [SceneCommand("Cut it for a minute", "faults.partition(\(here), \(there), \"1m\")"), roundTrip]
    }
}
