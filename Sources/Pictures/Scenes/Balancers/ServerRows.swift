import CloudPlatform

/// A row in the column of servers.
enum ServerRow {
    case server(TrafficSnapshot.Server, TrafficSnapshot.Service)
    /// The servers of a service that have no row of their own; none if the service has no servers.
    case group([TrafficSnapshot.Server], TrafficSnapshot.Service)
    /// A service that does not exist yet.
    case planned(String)
    /// A server that only the step's solution has.
    case goal(String)
}

/// Where the servers and the session stores of a scene go.
struct ServerRows {
    let rows: [(row: ServerRow, box: Rect)]
    let stores: [(row: ServerRow, box: Rect)]
    /// Whether the servers' boxes have room for their sessions.
    let showsSessions: Bool
    /// Whether the bottom is kept free for the chart of a stress test.
    let leavesRoomForChart: Bool

    private static let maxRows = 14
    private static let maxStoreRows = 6

    init(_ scene: BalancersScene, planned: [String], target: BalancersScene?) {
        let services = scene.traffic.services
        let existing = Set(scene.servers.map(\.name))
        func goals(areStores: Bool) -> [ServerRow] {
            let wanted = (target?.traffic.services ?? []).filter { $0.isStore == areStores }.flatMap(\.servers)
            return wanted.filter { !existing.contains($0.name) }.prefix(areStores ? 2 : 5).map { .goal($0.name) }
        }
        let outlined = Set(target?.traffic.services.map(\.name) ?? [])
        let extra: [ServerRow] =
            planned.filter { !outlined.contains($0) }.map { .planned($0) } + goals(areStores: false)
        let main = Self.rows(of: services.filter { !$0.isStore }, limit: Self.maxRows - extra.count, scene) + extra
        let side = Self.rows(of: services.filter(\.isStore), limit: Self.maxStoreRows, scene) + goals(areStores: true)

        showsSessions = side.isEmpty && main.count <= 7 && services.contains(where: \.keepsSessionsInMemory)
        let width: Double = showsSessions ? 304 : 216
        let right: Double = side.isEmpty ? 716 : 592
        leavesRoomForChart = scene.mainClient?.test != nil && side.isEmpty && main.count <= 8
        // Up to two servers stay level with the balancer.
        let (top, bottom): (Double, Double) = !leavesRoomForChart ? (2, 300) : main.count <= 2 ? (80, 222) : (2, 222)
        let spacing = (bottom - top) / Double(max(1, main.count))
        let gap: Double = spacing < 40 ? 3 : spacing < 55 ? 6 : 10
        let boxes = Rect(right - width, top, width, bottom - top).rows(main.count, gap: gap, maxHeight: 58)
        rows = zip(main, boxes).map { ($0, $1) }
        stores = zip(side, Rect(616, 2, 102, 298).rows(side.count, gap: 5, maxHeight: 124)).map { ($0, $1) }
    }

    /// Gives the services one row after the other until the rows are used up. Servers in trouble come first.
    private static func rows(of services: [TrafficSnapshot.Service], limit: Int, _ scene: BalancersScene) -> [ServerRow]
    {
        var quotas = services.map { _ in 1 }
        while quotas.reduce(0, +) < limit {
            let open = services.indices.filter { quotas[$0] < services[$0].servers.count }
            guard let next = open.min(by: { quotas[$0] < quotas[$1] }) else { break }
            quotas[next] += 1
        }
        return zip(services, quotas).flatMap { service, quota -> [ServerRow] in
            let servers = service.servers
            if (1...quota).contains(servers.count) { return servers.map { .server($0, service) } }
            let conditions = servers.map { scene.status(of: $0).condition }
            let ranks: [Int] = conditions.map { $0 == .down ? 0 : $0 == .overloaded ? 1 : 2 }
            let order = servers.indices.sorted { (ranks[$0], $0) < (ranks[$1], $1) }
            let shown = Set(order.prefix(quota - 1).map { servers[$0].name })
            let own: [ServerRow] = servers.filter { shown.contains($0.name) }.map { .server($0, service) }
            return own + [.group(servers.filter { !shown.contains($0.name) }, service)]
        }
    }
}
