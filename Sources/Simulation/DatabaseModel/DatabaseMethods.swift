import BSON
import PlatformCore
import QueryLanguage
import Signatures
import SimKernel

/// The indices of a database and one of its members.
struct MemberIndices {
    let database: Int
    let member: Int
}

extension DatabaseRegistry {
    subscript(_ place: MemberIndices) -> DatabaseMember {
        get { all[place.database].members[place.member] }
        set { all[place.database].members[place.member] = newValue }
    }

    static let hostOptions = [
        MethodOption("cpus", .number(0...1_024), "Processors of all hosts.", change: .scenario("the hosts' capacity")),
        MethodOption(
            "memoryGB", .number(0...16_384), "Memory of all hosts, in GB.", change: .scenario("the hosts' capacity")),
    ]
}

extension DatabaseLoad {
    static let options = [
        MethodOption("reads", .integer(0...limit), "Reads per second."),
        MethodOption("writes", .integer(0...limit), "Writes per second."),
    ]
}

extension DatabaseMember {
    static let cutOffOptions = [
        MethodOption(
            "clients", .number(0...1),
            "The share of the clients that stay with a primary that is cut off, and don't learn of a new one.",
            default: "0"),
        MethodOption("isolate", .flag, "Whether the other clients can no longer write to it.", default: "false"),
    ]
    static let promoteOptions = [
        MethodOption("fence", .flag, "Switches the old primary off first (STONITH).", default: "false")
    ]
}

extension DatabaseRegistry {
    mutating func databaseHosts(_ call: Arguments) throws(CommandError) -> BSONValue {
        let options = try call.options(0)
        let cpus = try options.number("cpus") ?? self.cpus
        let memory = try options.number("memoryGB").map { Int64($0 * 1_073_741_824) }
        guard cpus >= cpusInUse, memory ?? memoryBytes >= memoryInUse else {
            throw .illegalOperation(
                "databases.hosts: the members use \(Exposition.number(cpusInUse)) cpus and "
                    + "\(memoryInUse >> 20) MiB already. The hosts need at least that much.")
        }
        self.cpus = cpus
        memoryBytes = memory ?? memoryBytes
        return [
            "cpus": .double(cpus), "memoryGB": .double(Double(memoryBytes) / 1_073_741_824),
            "cpusInUse": .double(cpusInUse),
            "memoryInUseGB": .double(Double(memoryInUse) / 1_073_741_824),
        ]
    }

    mutating func loadDatabase(_ index: Int, _ call: Arguments) throws(CommandError) {
        let options = try call.options(1)
        let reads = try options.integer("reads")
        let writes = try options.integer("writes")
        guard reads != nil || writes != nil else {
            throw .badValue("databases.load needs reads, writes, or both, as requests per second.")
        }
        all[index].load.reads = reads ?? all[index].load.reads
        all[index].load.writes = writes ?? all[index].load.writes
    }

    mutating func scaleDatabase(_ index: Int, _ call: Arguments) throws(CommandError) {
        guard let count = call.value(1)?.int64 else {
            throw .badValue("databases.scale needs the number of replicas, from 1 to 3.")
        }
        guard let small = Int(exactly: count), small != all[index].replicaCount else {
            throw .illegalOperation("\(all[index].name) already has \(count) replicas.")
        }
        if let problem = resizeDatabase(index, to: small, because: "by hand") {
            throw .illegalOperation("databases.scale: \(problem).")
        }
    }

    mutating func setSentinels(_ index: Int, _ call: Arguments) throws(CommandError) {
        let settings = all[index].settings
        guard settings.engine == .redis else {
            throw .illegalOperation("\(all[index].name) is not a Redis database, so it has no Sentinels.")
        }
        guard let count = call.value(1)?.int64, (0...Int64(settings.sentinels)).contains(count) else {
            throw .badValue(
                "databases.sentinels needs the number of running Sentinels, from 0 to \(settings.sentinels).")
        }
        all[index].startSentinels(Int(count))
    }

    // MARK: One member

    mutating func killMember(_ place: MemberIndices, _ call: Arguments) throws(CommandError) {
        let span = try call.span(2, "the downtime")
        if case .down = self[place].state { throw refusal(place, "is already down. databases.restart starts it") }
        all[place.database].fail(member: place.member, until: span.map { now + $0 }, now)
    }

    mutating func restartMember(_ place: MemberIndices) throws(CommandError) {
        guard case .down = self[place].state else { throw refusal(place, "is not down") }
        self[place].state = .down(until: now)
    }

    mutating func cutOffMember(_ place: MemberIndices, _ call: Arguments) throws(CommandError) {
        let member = self[place]
        guard !member.isCutOff else { throw refusal(place, "is already cut off") }
        let options = try call.options(2)
        guard options.value("clients") == nil || member.id == all[place.database].primary else {
            throw .badValue("databases.cutOff: clients only applies to a primary; \(member.name) is a replica.")
        }
        let isIsolated = try options.bool("isolate") ?? false
        self[place].strandedClients = try options.number("clients") ?? 0
        self[place].isIsolated = isIsolated
        self[place].cutOffAt = now
        self[place].isCutOff = true
    }

    mutating func healMember(_ place: MemberIndices) throws(CommandError) {
        guard self[place].isCutOff else { throw refusal(place, "is not cut off") }
        self[place].isCutOff = false
        self[place].isIsolated = false
        all[place.database].rejoin(place.member, now)
    }

    mutating func promoteMember(_ place: MemberIndices, _ call: Arguments) throws(CommandError) {
        let fences = try call.options(2).bool("fence") ?? false
        if let problem = all[place.database].promotionProblem(place.member) { throw refusal(place, problem) }
        if fences { all[place.database].fencePrimary(now) }
        all[place.database].beginPromotion(place.member, now)
    }

    private func refusal(_ place: MemberIndices, _ reason: String) -> CommandError {
        .illegalOperation("\(self[place].name) \(reason).")
    }
}
