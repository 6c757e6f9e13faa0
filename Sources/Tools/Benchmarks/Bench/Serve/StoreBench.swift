import SQLDatabase

/// The parts of the benchmark `serve` that concern PostgreSQL, several servers and large stores.
extension ServeSetup {
    func comparedStores() throws -> [BenchResult] {
        let outcomes: [BusyClass.Outcome] = try [nil, database].map { (database: PostgresURL?) in
            try BenchStore.with(database) { try BusyClass(self, store: $0, lines: BenchLearner.ordinary).outcome }
        }
        let (sqlite, postgres) = (outcomes[0], outcomes[1])
        return [
            .p90("sqlite-p90", sqlite, of: BusyClass.ordinaryInputs, wanted: nil),
            .p90("postgres-p90", postgres, of: BusyClass.ordinaryInputs, wanted: nil),
            .number(
                "postgres-ratio", postgres.percentile(90) / sqlite.percentile(90), unit: "x", wanted: 1.5,
                conditions: "postgres-p90 divided by sqlite-p90"),
        ]
    }

    func movedAttempts() throws -> [BenchResult] {
        try BenchStore.with(database) { store in
            let moved = try MovedAttempts(self, store: store)
            let (first, second, count) = (moved.first, moved.second, Double(moved.first.times.count))
            let peer = "on a server that has not seen it"
            return [
                .time(
                    "move-time", seconds: second.times.median,
                    conditions: Conditions.with(
                        "the page of a solved lab on a server that saw it \(MovedAttempts.inputsBetweenVisits) inputs "
                            + "earlier; median of \(second.times.count) labs; two servers on \(store.kind)"),
                    peers: [.init(name: peer, value: first.times.median)]),
                .number(
                    "move-replayed", Double(second.replayed) / count, unit: "inputs",
                    wanted: Double(second.missing) / count,
                    conditions: "the inputs that it replayed for this page, on average; wanted: only those it lacked",
                    peers: [.init(name: peer, value: Double(first.replayed) / count)]),
            ]
        }
    }

    func campusPages() throws -> [BenchResult] {
        try (database == nil ? [nil] : [nil, database]).flatMap { (database: PostgresURL?) in
            try BenchStore.with(database) { small in
                try BenchStore.with(database) { large in
                    Self.results(try CampusPages(self, small: small, large: large), on: large.kind)
                }
            }
        }
    }

    private static func results(_ pages: CampusPages, on kind: String) -> [BenchResult] {
        let prefix: String = kind == "SQLite" ? "sqlite" : "postgres"
        let (all, few) = ("\(pages.sizes.reduce(0, +)) stored learners", "\(pages.sizes[0]) stored learners")
        let ratios: [Double] = pages.times.filter { $0.page != .classes }.map { $0.large / $0.small }
        let summary: BenchResult = .number(
            "\(prefix)-campus", ratios.max() ?? 0, unit: "x", wanted: 1.2,
            conditions: Conditions.with(
                "the time with \(all) in \(pages.sizes.count) classes, relative to \(few) in one; the highest ratio "
                    + "of the requests below, except the list of classes; medians of \(pages.rounds); \(kind)"))
        let each: [BenchResult] = pages.times.map {
            .time(
                "\(prefix)-\($0.page.rawValue)", seconds: $0.large, conditions: "with \(all)",
                peers: [.init(name: "with \(few)", value: $0.small)])
        }
        let large = "for a class of \(pages.sizes[1]), with \(all)"
        return [summary] + each + [
            .time("\(prefix)-large-dashboard", seconds: pages.largeClass.dashboard, conditions: large),
            .time("\(prefix)-large-people", seconds: pages.largeClass.people, conditions: large),
        ]
    }

    func databaseShare() throws -> [BenchResult] {
        try BenchStore.with(database) { store in
            let cost = try ServeCost.perInput(self, store: store, learnersPerLab: 10)
            let server: BenchResult = .time(
                "postgres-server-cpu", seconds: cost.serverSeconds,
                conditions: Conditions.with(
                    cost.conditions
                        + (cost.databaseSeconds == nil
                            ? "; PostgreSQL's share cannot be measured, because its processes are not visible here"
                            : "")))
            guard let seconds = cost.databaseSeconds, seconds > 0 else { return [server] }
            return [
                server,
                .time(
                    "postgres-cpu", seconds: seconds,
                    conditions: "the same for all processes of PostgreSQL, including any work for other clients"),
                .number(
                    "postgres-share", 100 * seconds / (seconds + cost.serverSeconds), unit: "%",
                    conditions: "postgres-cpu divided by the sum of both"),
                BenchResult(
                    name: "postgres-servers", value: cost.serverSeconds / seconds, unit: "servers", better: .higher,
                    conditions: "postgres-server-cpu divided by postgres-cpu: the fully loaded servers that would use "
                        + "all CPU time of a database with as many cores as one of them"),
            ]
        }
    }
}

extension BenchResult {
    fileprivate static func number(
        _ name: String, _ value: Double, unit: String, wanted: Double? = nil, conditions: String, peers: [Peer] = []
    ) -> BenchResult {
        BenchResult(
            name: name, value: value, unit: unit, better: .lower, wanted: wanted, conditions: conditions, peers: peers)
    }
}
