import BSON
import PlatformCore
import QueryLanguage
import SimKernel

/// `databases.create` and `databases.configure`.
extension DatabaseRegistry {
    mutating func createDatabase(_ arguments: Arguments) throws(CommandError) -> BSONValue {
        let options = try arguments.options(0)
        let name = try options.required("name")
        let allowed = name.utf8.allSatisfy {
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) || (48...57).contains($0) || $0 == 45 || $0 == 95
        }
        guard allowed, name.utf8.count <= ReplicatedDatabase.nameLimitBytes else {
            throw .badValue(
                "databases.create: a name has at most \(ReplicatedDatabase.nameLimitBytes) lowercase letters, digits, - and _."
            )
        }
        guard !all.contains(where: { $0.name == name }) else {
            throw .illegalOperation(
                "Database \(name) already exists. Choose another name, or change it with databases.configure.")
        }
        guard all.count < ReplicatedDatabase.limit else {
            throw .badValue("A sandbox can have at most \(ReplicatedDatabase.limit) databases.")
        }
        var settings = try DatabaseSettings(options)
        try settings.change(options)
        let replicas = Int(try options.integer("replicas") ?? 1)
        try settings.checkStandbys(replicas, options.owner)
        if let shortage = shortage(of: replicas + 1, settings) {
            throw .illegalOperation("databases.create: \(shortage).")
        }
        if all.isEmpty, !isTicking {
            isTicking = true
            let next = (now / ReplicatedDatabase.tick + 1) * ReplicatedDatabase.tick
            outbox.schedule(.tick, at: next)
        }
        var database = ReplicatedDatabase(name: name, settings, generator: generator.split())
        for _ in 0...replicas {
            let index = database.addMember(.running, at: now)
            database.members[index].answers = .up
            if index == 0 { database.members[0].leads = .up }
        }
        database.primary = database.members[0].id
        database.startSentinels(settings.engine == .redis ? settings.sentinels : 0)
        all.append(database)
        return .document(databaseStatus(database))
    }

    mutating func configureDatabase(_ index: Int, _ options: Options) throws(CommandError) {
        var settings = all[index].settings
        try settings.change(options)
        try settings.checkStandbys(all[index].replicaCount, options.owner)
        let sentinels = all[index].settings.sentinels
        all[index].settings = settings
        if settings.sentinels != sentinels, settings.engine == .redis {
            all[index].startSentinels(settings.sentinels)
        }
    }
}

extension DatabaseSettings {
    /// Reads the settings that are fixed at creation. The defaults describe a small server of the engine.
    init(_ options: Options) throws(CommandError) {
        let word = try options.required("engine")
        guard let engine = Engine(rawValue: word) else {
            throw .badValue("\(options.owner): engine must be postgres or redis, not \"\(word)\".")
        }
        let isPostgres = engine == .postgres
        func span(_ key: String, _ standard: Micros) throws(CommandError) -> Micros {
            try options.length(key) ?? standard
        }
        func bytes(_ key: String, _ standard: Double) throws(CommandError) -> Int64 {
            Int64((try options.number(key) ?? standard) * 1_073_741_824)
        }
        self.init(
            engine: engine, cpus: try options.number("cpus") ?? 1,
            memoryBytes: try bytes("memoryGB", 2), dataBytes: try bytes("dataGB", 1),
            growthBytes: try options.integer("growthBytes") ?? 0,
            writeBytes: try options.integer("writeBytes") ?? (isPostgres ? 1_024 : 200),
            readCost: try span("readCost", isPostgres ? 2_000 : 50),
            writeCost: try span("writeCost", isPostgres ? 3_000 : 50),
            replayCost: try span("replayCost", isPostgres ? 1_000 : 40), delay: .milliseconds(1),
            bytesPerSecond: 125_000_000,
            connections: try options.integer("connections") ?? (isPostgres ? 100 : 1_000),
            backlogBytes: isPostgres ? 1_073_741_824 : 1_048_576)
    }

    /// Applies the settings that can change while the database runs.
    mutating func change(_ options: Options) throws(CommandError) {
        let owner = options.owner
        delay = try options.length("delay") ?? delay
        if let megabits = try options.number("megabitsPerSecond") {
            bytesPerSecond = Int64(megabits * 125_000)
        }
        if let megabytes = try options.number("backlogMB") {
            backlogBytes = Int64(megabytes * 1_048_576)
        }
        if let text = try options.string("synchronous") { synchronous = try SynchronousStandbys(text, of: owner) }
        waitsForReplay = try options.choice("commit").map { $0 == "remote_apply" } ?? waitsForReplay
        reads = try options.choice("reads").flatMap { Reads(rawValue: $0) } ?? reads
        failOver = try options.choice("failOver").flatMap { FailOver(rawValue: $0) } ?? failOver
        try changeFailureDetection(options)
        checkInterval = try options.length("checkEvery") ?? checkInterval
        rise = Int(try options.integer("rise") ?? Int64(rise))
        fall = Int(try options.integer("fall") ?? Int64(fall))
        guard checkInterval % ReplicatedDatabase.tick == 0, loopWait % ReplicatedDatabase.tick == 0 else {
            throw .badValue("\(owner): checkEvery and loopWait must be whole tenths of a second.")
        }
    }

    private mutating func changeFailureDetection(_ options: Options) throws(CommandError) {
        let owner = options.owner
        for key in ["lease", "loopWait", "maximumLagMB"] where options.value(key) != nil && engine == .redis {
            throw .badValue("\(owner): \(key) only applies to PostgreSQL. Redis has sentinels, quorum and downAfter.")
        }
        for key in ["sentinels", "quorum", "downAfter", "minimumReplicas", "minimumReplicasLag"]
        where options.value(key) != nil && engine == .postgres {
            throw .badValue(
                "\(owner): \(key) only applies to Redis. PostgreSQL's operator has lease, loopWait and maximumLagMB.")
        }
        lease = try options.length("lease") ?? lease
        loopWait = try options.length("loopWait") ?? loopWait
        guard loopWait < lease else {
            throw .badValue("\(owner): loopWait must be shorter than lease, or the primary loses it between two loops.")
        }
        if let megabytes = try options.number("maximumLagMB") {
            maximumLagBytes = Int64(megabytes * 1_048_576)
        }
        sentinels = Int(try options.integer("sentinels") ?? Int64(sentinels))
        quorum = Int(try options.integer("quorum") ?? Int64(quorum))
        guard quorum <= sentinels else {
            throw .badValue("\(owner): a quorum of \(quorum) can never be reached by \(sentinels) Sentinels.")
        }
        downAfter = try options.length("downAfter") ?? downAfter
        minimumReplicas = Int(try options.integer("minimumReplicas") ?? Int64(minimumReplicas))
        minimumReplicasLag = try options.length("minimumReplicasLag") ?? minimumReplicasLag
    }

    /// Rejects settings under which no commit could ever be confirmed.
    func checkStandbys(_ replicas: Int, _ owner: String) throws(CommandError) {
        guard synchronous.count <= replicas, minimumReplicas <= replicas else {
            throw .badValue(
                "\(owner): \(max(synchronous.count, minimumReplicas)) standbys are waited for and there "
                    + "\(replicas == 1 ? "is 1 replica" : "are \(replicas) replicas"): no write could ever be acknowledged."
            )
        }
        guard synchronous.isOff || engine == .postgres || !waitsForReplay else {
            throw .badValue("\(owner): Redis does not support remote_apply: WAIT already counts applied offsets.")
        }
    }
}

extension Options {
    fileprivate func length(_ key: String) throws(CommandError) -> Micros? {
        try span(key) { Exposition.number($0.inSeconds) + " s" }
    }
}
