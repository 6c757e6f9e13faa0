import BSON
import PlatformCore
import QueryLanguage
import ShardCluster
import SimKernel

/// The settings of a load on pools: its clients, request mix and duration.
package struct RunSpecification: Sendable, Hashable {
    enum Pace: Sendable, Hashable {
        /// Closed loop: each user waits for its answer, thinks, and sends the next request.
        case closed(users: Int, think: Micros)
        /// Open loop: `rate` requests per second, regardless of answers.
        case open(rate: Double)
    }

    /// An operation's mean time on a core and on the disk of the member that serves it, in seconds.
    struct Work: Sendable, Hashable {
        var cpu: Double?
        var disk: Double
    }

    package let name: String
    /// The indices of the clients for reads and for writes. They are equal if only one pool is named.
    let reads: Int
    let writes: Int
    let pace: Pace
    /// The share of writes.
    let writeShare: Double
    /// Whether each user follows a write immediately with a read of it.
    let readsOwnWrites: Bool
    /// Reads carry the cluster time of the user's last write, as in a causally consistent session.
    let causal: Bool
    let namespace: Namespace
    let keys: Int
    let readWork: Work
    let writeWork: Work
    /// The share of reads that spend an extra `slowWorkSeconds` seconds on the disk.
    let slowShare: Double
    let slowWorkSeconds: Double
    let duration: Micros
    /// The slowdown for each active operation beyond a member's cores: context switches, cold caches and locks.
    let contention: Double
    /// Whether each write also appends its number to its document, so that lost writes can be detected.
    var tracksWrites = false

    /// A copy with `tracksWrites` on.
    var trackingWrites: RunSpecification {
        var kept = self
        kept.tracksWrites = true
        return kept
    }

    /// A run stops after this many requests.
    static let requestLimit = 200_000
    static let userLimit: Int64 = 5_000
    static let defaultContention = 0.005
}

extension Platform {
    func runSpecification(_ options: Options) throws(CommandError) -> RunSpecification {
        let owner = options.owner
        let name = try options.string("name") ?? "run-\(pools.runs.count + 1)"
        guard !pools.runs.contains(where: { $0.specification.name == name && (now < $0.ends || $0.open > 0) }) else {
            throw Names.inUse("run", name)
        }
        let (reads, writes) = try readAndWritePools(options)
        let share = try options.number("writeShare") ?? 0
        let readsOwn = try options.bool("readYourWrites") ?? false
        guard !readsOwn || options.value("writeShare") == nil else {
            throw .badValue("\(owner): with readYourWrites each user writes and reads in turn. Remove writeShare.")
        }
        let causal = try options.bool("causal") ?? false
        guard !causal || readsOwn else {
            throw .badValue(
                "\(owner): causal requires readYourWrites.")
        }
        let pace = try pace(options)
        if readsOwn, case .open = pace {
            throw .badValue("\(owner): readYourWrites requires clients and cannot be used with rate.")
        }
        let duration = try span("duration", options) ?? .seconds(30)
        guard duration > 0 else { throw .badValue("\(owner): duration must be greater than 0.") }
        if case .open(let rate) = pace, rate * duration.inSeconds > Double(RunSpecification.requestLimit) {
            throw .badValue(
                "\(owner): a run can make at most \(RunSpecification.requestLimit) requests. Lower the rate, or shorten it."
            )
        }
        let slow = try options.options("slow")
        let takes = try slow.flatMap { slow throws(CommandError) in try span("takes", slow) }
        if slow != nil, takes == nil || slow?.value("share") == nil {
            throw .badValue("\(owner): slow needs share and takes, such as { share: 0.1, takes: \"2s\" }.")
        }
        return RunSpecification(
            name: name, reads: reads, writes: writes, pace: pace, writeShare: share, readsOwnWrites: readsOwn,
            causal: causal, namespace: try Namespace(parsing: try options.string("collection") ?? "app.items"),
            keys: Int(try options.integer("keys") ?? 100),
            readWork: try work("read", options), writeWork: try work("write", options),
            slowShare: try slow?.number("share") ?? 0, slowWorkSeconds: takes?.inSeconds ?? 0, duration: duration,
            contention: try options.number("contention") ?? RunSpecification.defaultContention)
    }

    /// `pool` for both, or `reads` and `writes`.
    private func readAndWritePools(_ options: Options) throws(CommandError) -> (reads: Int, writes: Int) {
        if let name = try options.string("pool") {
            guard options.value("reads") == nil, options.value("writes") == nil else {
                throw .badValue("\(options.owner): pool cannot be combined with reads or writes.")
            }
            let place = try pools.place(of: name)
            return (place, place)
        }
        let reads = try options.string("reads").map { name throws(CommandError) in try pools.place(of: name) }
        let writes = try options.string("writes").map { name throws(CommandError) in try pools.place(of: name) }
        guard let either = reads ?? writes else {
            throw .badValue("\(options.owner) needs pool, or reads and writes: names that pools.create was given.")
        }
        let readsOwn = try options.bool("readYourWrites") ?? false
        let share = try options.number("writeShare") ?? 0
        if reads == nil, !readsOwn, share < 1 {
            throw .badValue(
                "\(options.owner): there is no pool for reads. Set reads, or set writeShare to 1.")
        }
        if writes == nil, readsOwn || share > 0 {
            throw .badValue("\(options.owner): there is no pool for writes. Set writes.")
        }
        return (reads ?? either, writes ?? either)
    }

    private func pace(_ options: Options) throws(CommandError) -> RunSpecification.Pace {
        let users = try options.integer("clients")
        let rate = try options.number("rate")
        switch (users, rate) {
        case (let users?, nil): return .closed(users: Int(users), think: try span("thinkTime", options) ?? 0)
        case (nil, let rate?):
            guard options.value("thinkTime") == nil else {
                throw .badValue("\(options.owner): thinkTime only applies to clients, not to rate.")
            }
            return .open(rate: rate)
        default:
            throw .badValue(
                "\(options.owner) needs either clients (users who wait for each answer) or rate (requests per second).")
        }
    }

    private func work(_ kind: String, _ options: Options) throws(CommandError) -> RunSpecification.Work {
        let cpu = try span("\(kind)Work", options)
        let disk = try span("\(kind)Disk", options)
        guard max(cpu ?? 0, disk ?? 0) <= .seconds(60) else {
            throw .badValue("\(options.owner): an operation can take at most one minute.")
        }
        return RunSpecification.Work(cpu: cpu?.inSeconds, disk: disk?.inSeconds ?? 0)
    }

    private func span(_ name: String, _ options: Options) throws(CommandError) -> Micros? {
        try options.value(name).map { value throws(CommandError) in
            try Span.parse(value, named: "\(options.owner): \(name)")
        }
    }
}
