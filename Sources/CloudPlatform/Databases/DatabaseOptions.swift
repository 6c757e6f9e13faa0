import ShellSyntax
import SimKernel

extension DatabaseSettings {
    static let name = MethodOption(
        "name", .text, "Its name: lowercase letters, digits, - and _. Members are name-1, name-2 and so on.")

    /// What stays as it was created.
    static let fixed: [MethodOption] = [
        name,
        MethodOption("engine", .choice(Engine.allCases.map(\.rawValue)), "The kind of server."),
        MethodOption("replicas", .integer(1...3), "Replicas in addition to the primary.", default: "1"),
        MethodOption("cpus", .number(0.1...64), "Processors of each member.", default: "1"),
        MethodOption("memoryGB", .number(0.125...1_024), "Memory of each member, in GB.", default: "2"),
        MethodOption("dataGB", .number(0...1_024), "Data at the start, in GB.", default: "1"),
        MethodOption("growthBytes", .integer(0...1_048_576), "Bytes that each write adds to the data.", default: "0"),
        MethodOption(
            "writeBytes", .integer(1...1_048_576),
            "Log that each write makes, in bytes: 1024 in PostgreSQL, 200 in Redis."),
        MethodOption("readCost", cost, "Processor time of a read: 2 ms in PostgreSQL, 50 µs in Redis."),
        MethodOption("writeCost", cost, "Processor time of a write: 3 ms in PostgreSQL, 50 µs in Redis."),
        MethodOption("replayCost", cost, "Processor time of a write on a replica: 1 ms in PostgreSQL, 40 µs in Redis."),
        MethodOption(
            "connections", .integer(1...10_000),
            "Requests that a member takes at once: 100 in PostgreSQL, 1000 in Redis."),
    ]

    /// What may change while the database runs.
    static let changeable: [MethodOption] =
        [
            MethodOption(
                "delay", .span(1 ... .milliseconds(100)), "Time one way between two members.", default: "\"1ms\""),
            MethodOption(
                "megabitsPerSecond", .number(0.1...100_000), "Bandwidth from the primary to its replicas.",
                default: "1000"),
            MethodOption(
                "backlogMB", .number(0.001...65_536),
                "Log kept for a replica that reconnects, in MB: 1024 in PostgreSQL, 1 in Redis."),
            MethodOption(
                "synchronous", .text,
                "Standbys that a commit waits for, as in PostgreSQL's synchronous_standby_names: ANY 1 (*), or "
                    + "FIRST 1 (\"orders-2\", \"orders-3\").",
                default: "\"\""),
            MethodOption(
                "commit", .choice(["on", "remote_apply"]),
                "Whether standbys must have a commit on disk or have replayed it.", default: "\"on\""),
            MethodOption(
                "reads", .choice(Reads.allCases.map(\.rawValue)), "Which members the balancer sends reads to.",
                default: "\"replicas\""),
            MethodOption(
                "failOver", .choice(FailOver.allCases.map(\.rawValue)),
                "Who promotes a replica when the primary fails.",
                default: "\"automatic\""),
        ]
        + watch + [
            MethodOption(
                "checkEvery", .span(.milliseconds(100) ... .minutes(10)),
                "Time between the balancer's health checks, in tenths of a second.", default: "\"2s\""),
            MethodOption("rise", .integer(1...100), "Passed checks until a server is up.", default: "2"),
            MethodOption("fall", .integer(1...100), "Failed checks until a server is down.", default: "3"),
        ]

    /// What belongs to PostgreSQL's operator, and to Redis's Sentinels.
    private static let watch: [MethodOption] = [
        MethodOption("lease", long, "PostgreSQL: how long the primary's lock lasts.", default: "\"30s\""),
        MethodOption("loopWait", long, "PostgreSQL: time between two rounds of the operator.", default: "\"10s\""),
        MethodOption(
            "maximumLagMB", .number(0...1_048_576), "PostgreSQL: a replica further behind is not promoted.",
            default: "1"),
        MethodOption("sentinels", .integer(1...9), "Redis: how many Sentinels there are.", default: "3"),
        MethodOption(
            "quorum", .integer(1...9), "Redis: Sentinels that must agree that the primary is down.", default: "2"),
        MethodOption(
            "downAfter", .span(.milliseconds(100) ... .hours(1)),
            "Redis: silence after which a Sentinel considers a server down.", default: "\"30s\""),
        MethodOption(
            "minimumReplicas", .integer(0...3), "Redis: connected replicas without which the primary refuses writes.",
            default: "0"),
        MethodOption(
            "minimumReplicasLag", long, "Redis: a replica silent for longer does not count.", default: "\"10s\""),
    ]

    private static let cost = MethodOption.Kind.span(1 ... .seconds(1 as Int64))
    private static let long = MethodOption.Kind.span(.seconds(1 as Int64) ... .hours(1))
}
