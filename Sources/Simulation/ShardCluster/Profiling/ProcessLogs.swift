import SimKernel

/// What the command `profile` sets on one process.
struct ProfilerSettings: Sendable, Equatable {
    enum Level: Int, Sendable {
        case off, slow, all
    }

    static let maxDatabases: Int = 100

    var slowMs: Int32 = 100
    var sampleRate: Double = 1.0
    /// Has an entry for each database with a `system.profile`.
    var levels: [String: Level] = [:]

    /// The shortest operation that may be recorded.
    var minDuration: Micros { levels.values.contains(.all) ? 0 : .milliseconds(Int64(slowMs)) }

    func level(of database: String) -> Level { levels[database] ?? .off }

    func chanceOfLogging(_ duration: Micros) -> Double { duration / 1_000 >= slowMs ? sampleRate : 0 }

    func chanceOfProfiling(_ duration: Micros, in database: String) -> Double {
        switch level(of: database) {
        case .off: 0
        case .slow: chanceOfLogging(duration)
        case .all: 1
        }
    }
}

/// The slow query log and the profiler of each process, by host.
struct ProcessLogs: Sendable {
    var slowQueries: [String: OperationRing] = [:]
    /// The databases of a member share one ring.
    var profiles: [String: OperationRing] = [:]
    /// No process records a shorter operation.
    private(set) var minDuration: Micros = ProfilerSettings().minDuration
    private(set) var changedSettings: [String: ProfilerSettings] = [:]
    /// Seeds the sampling, which must not draw from the cluster's generator.
    private var drawCount: UInt64 = 0

    subscript(settingsOf host: String) -> ProfilerSettings {
        get { changedSettings[host] ?? ProfilerSettings() }
        set {
            changedSettings[host] = newValue == ProfilerSettings() ? nil : newValue
            minDuration = changedSettings.values.reduce(ProfilerSettings().minDuration) { min($0, $1.minDuration) }
        }
    }

    mutating func makeGenerator() -> Generator {
        drawCount += 1
        return Generator(seed: drawCount)
    }

    mutating func record(_ operation: LoggedOperation, at host: String) {
        let settings = self[settingsOf: host]
        var generator = makeGenerator()
        let draw = generator.unit()
        if draw < settings.chanceOfLogging(operation.workingTime) {
            slowQueries[host, default: OperationRing()].append(operation)
        }
        if draw < settings.chanceOfProfiling(operation.workingTime, in: operation.namespace.database) {
            profiles[host, default: OperationRing()].append(operation)
        }
    }

    /// Only `system.profile` outlives a process.
    mutating func processEnded(at host: String) {
        slowQueries[host] = nil
        self[settingsOf: host] = ProfilerSettings(levels: self[settingsOf: host].levels.mapValues { _ in .off })
    }

    mutating func dropProfile(of database: String, at host: String) {
        guard self[settingsOf: host].levels.removeValue(forKey: database) != nil else { return }
        profiles[host]?.removeAll(in: database)
    }

    mutating func dropProfiles(of database: String) {
        for host in changedSettings.keys { dropProfile(of: database, at: host) }
    }

    /// Leaves out the entries, because reads add to them.
    func hash(into hash: inout TraceHash) {
        for host in changedSettings.keys.sorted() {
            let settings = self[settingsOf: host]
            hash.combine(bytes: host.utf8)
            hash.combine(Int64(settings.slowMs))
            hash.combine(settings.sampleRate.bitPattern)
            for database in settings.levels.keys.sorted() {
                hash.combine(bytes: database.utf8)
                hash.combine(Int64(settings.level(of: database).rawValue))
            }
        }
    }
}
