import BSON
package import PlatformCore
package import QueryLanguage
package import SimKernel

/// The replicated databases of a sandbox and the hosts that they run on.
package struct DatabaseRegistry: Sendable, Subsystem {
    package enum Event: Sendable { case tick }

    package var now: Micros = 0
    package var outbox = Outbox<Event>()
    /// The platform's generator, which it lends for each call.
    package var generator = Generator(seed: 0)
    package internal(set) var all: [ReplicatedDatabase] = []
    /// The hosts' total capacity, shared by all members.
    package internal(set) var cpus = 16.0
    package internal(set) var memoryBytes: Int64 = 68_719_476_736
    /// Whether the next tick is scheduled.
    var isTicking = false

    package init() {}

    /// Lets a swarm inject a bug.
    package subscript(forTest index: Int) -> ReplicatedDatabase {
        get { all[index] }
        set { all[index] = newValue }
    }

    /// All databases advance by one tick.
    package mutating func tick() {
        isTicking = !all.isEmpty
        guard isTicking else { return }
        outbox.schedule(.tick, at: now + ReplicatedDatabase.tick)
        for index in all.indices {
            all[index].run(until: now)
            publishEvents(index)
        }
    }

    mutating func publishEvents(_ index: Int) {
        guard !all[index].pendingEvents.isEmpty else { return }
        let pendingEvents = all[index].pendingEvents
        all[index].pendingEvents = []
        for item in pendingEvents { notify(item.name, item.fields) }
    }

    /// The violated invariants of all databases; empty if all hold.
    package var violations: [String] {
        all.flatMap { database in database.violations.map { "\(database.name): \($0)" } }
    }

    /// - Throws: BadValue (2), listing the existing databases.
    package func index(named name: String) throws(CommandError) -> Int {
        guard let index = all.firstIndex(where: { $0.name == name }) else {
            let names = all.map(\.name).joined(separator: ", ")
            throw .badValue(
                "There is no database \"\(name)\". "
                    + (names.isEmpty ? "databases.create(options) creates one." : "Available: \(names)."))
        }
        return index
    }

    var cpusInUse: Double { all.reduce(0) { $0 + $1.settings.cpus * Double($1.members.count) } }
    var memoryInUse: Int64 { all.reduce(0) { $0 + $1.settings.memoryBytes * Int64($1.members.count) } }

    /// Why the hosts cannot fit this many more members; nil if they can.
    func shortage(of members: Int, _ settings: DatabaseSettings) -> String? {
        let cpusFree = cpus - cpusInUse
        let memoryFree = memoryBytes - memoryInUse
        if settings.cpus * Double(members) > cpusFree {
            return "insufficient capacity: \(Exposition.number(settings.cpus * Double(members))) cpus wanted, "
                + "\(Exposition.number(max(0, cpusFree))) free on the hosts"
        }
        if settings.memoryBytes * Int64(members) > memoryFree {
            return "insufficient capacity: \(settings.memoryBytes * Int64(members) >> 20) MiB of memory wanted, "
                + "\(max(0, memoryFree) >> 20) MiB free on the hosts"
        }
        return nil
    }

    package func hash(into trace: inout TraceHash) {
        trace.combine(cpus)
        trace.combine(memoryBytes)
        for database in all { database.hash(into: &trace) }
    }
}
