import BSON
import CloudPlatform
import DatabaseModel
import PlatformCore
import SimKernel

/// A replicated database whose members are killed, cut off and promoted while clients write to it.
extension ElasticSwarm {
    /// A fenced primary at the last tick, and how much it had accepted.
    struct FencedPrimary: Sendable {
        let primary: Int
        let timeline: Int
        let accepted: Int64
    }

    private static let database = "orders"

    mutating func makeDatabase() {
        guard hasDatabase else { return }
        let isPostgres = chance.below(3) != 0
        let replicas = chance.int(in: 1...3)
        var options: BSONDocument = [
            "name": .string(Self.database), "engine": isPostgres ? "postgres" : "redis",
            "replicas": .number(replicas), "delay": .string("\(chance.int(in: 1...100))ms"),
            "dataGB": .double(Double(chance.int(in: 1...20)) / 100),
            "megabitsPerSecond": .number(chance.int(in: 20...1_000)),
        ]
        if isPostgres {
            options.append("lease", .string("\(chance.int(in: 3...12))s"))
            options.append("loopWait", "2s")
            // Every standby has all acknowledged writes, so they survive any promotion.
            keepsAcknowledged = chance.below(3) != 0
            if keepsAcknowledged { options.append("synchronous", .string("ANY \(replicas) (*)")) }
        } else {
            options.append("downAfter", .string("\(chance.int(in: 1...8))s"))
        }
        hasDatabase = call("databases.create", .document(options)) != nil
        load()
        report.topology += ", \(isPostgres ? "PostgreSQL" : "Redis") with \(replicas) replicas"
    }

    private mutating func load() {
        call(
            "databases.load", .string(Self.database),
            ["reads": .number(chance.int(in: 0...200)), "writes": .number(chance.int(in: 0...200))])
    }

    mutating func actOnDatabase() {
        guard hasDatabase, let database = platform.databases.all.first else { return }
        let name = BSONValue.string(Self.database)
        let any = BSONValue.string(database.members[Int(chance.below(UInt64(database.members.count)))].name)
        let primary = BSONValue.string(database.members[database.primaryIndex].name)
        let span = BSONValue.string("\(chance.int(in: 1...60))s")
        switch chance.below(14) {
        case 0: call("databases.kill", name, primary, span)
        case 1: call("databases.kill", name, any, span)
        case 2: call("databases.restart", name, any)
        case 3: call("databases.cutOff", name, chance.below(2) == 0 ? primary : any)
        case 4, 5: healMembers()
        case 6: call("databases.promote", name, any)
        case 7: load()
        case 8: call(chance.below(2) == 0 ? "databases.drain" : "databases.ready", name, any)
        case 9 where database.settings.engine == .redis:
            call("databases.sentinels", name, .number(chance.int(in: 0...3)))
        case 10 where !keepsAcknowledged: call("databases.scale", name, .number(chance.int(in: 1...3)))
        default: call("databases.write", name, .string("key-\(chance.below(1_000_000))"), .string("value"))
        }
        if chance.below(6) == 0 { report.faults += 1 }
    }

    private mutating func healMembers() {
        for member in platform.databases.all[0].members where member.isCutOff {
            call("databases.heal", .string(Self.database), .string(member.name))
        }
    }

    /// Acknowledged writes are kept, and no replica is ahead of the primary.
    mutating func checkDatabase() {
        guard hasDatabase, let database = platform.databases.all.first else { return }
        for (index, member) in database.members.enumerated() where member.id != database.primary {
            guard member.isUp, member.timeline == database.timeline else { continue }
            let behind = database.end - member.replayed
            if behind < 0 || database.lag(index, at: platform.now) < 0 {
                return violate("\(member.name) is \(-behind) bytes ahead of the primary")
            }
        }
        guard keepsAcknowledged else { return }
        if database.counts.lostAcknowledged > 0 || database.counts.lostSynchronous > 0 {
            return violate("\(database.counts.lostAcknowledged) writes are lost that all standbys had confirmed")
        }
        for write in database.keyed.all {
            if write.fate == .acknowledged { acknowledgedWrites.insert(write.number) }
            if acknowledgedWrites.contains(write.number), write.fate != .acknowledged {
                return violate("\(write.key) was acknowledged and is \(write.fate.rawValue)")
            }
        }
    }

    /// Called in each tick: a fenced primary must not have accepted a write since the last one.
    mutating func checkFence() {
        guard report.violations.isEmpty, let database = platform.databases.all.first, database.isFenced else {
            fence = nil
            return
        }
        let member = database.members[database.primaryIndex]
        let seen = FencedPrimary(
            primary: database.primary, timeline: database.timeline,
            accepted: database.counts.written + member.writesWaiting)
        if let fence, fence.primary == seen.primary, fence.timeline == seen.timeline, seen.accepted > fence.accepted {
            violate("\(member.name) is fenced and has accepted \(seen.accepted - fence.accepted) writes")
        }
        fence = seen
    }

    mutating func injectDatabaseBugs() {
        platform.databases[forTest: 0].forgetsStandbys = report.injectedBugs.contains(.commitUnconfirmed)
        platform.databases[forTest: 0].ignoresFence = report.injectedBugs.contains(.fenceIgnored)
        let database = platform.databases.all[0]
        guard report.injectedBugs.contains(.replicaAhead), !hasInjected, platform.now > .minutes(3),
            let index = database.members.firstIndex(where: { $0.id != database.primary && $0.isRunning })
        else { return }
        hasInjected = true
        platform.databases[forTest: 0].members[index].position = database.end + 1_000_000
        platform.databases[forTest: 0].members[index].replayed = database.end + 1_000_000
    }

    /// All members recover: one primary, no lag, no waiting commits, and every acknowledged write on every member.
    mutating func settleDatabase() {
        guard hasDatabase, report.violations.isEmpty else { return }
        let name = BSONValue.string(Self.database)
        healMembers()
        if platform.databases.all[0].settings.engine == .redis { call("databases.sentinels", name, 3) }
        for member in platform.databases.all[0].members {
            if case .down = member.state { call("databases.restart", name, .string(member.name)) }
        }
        call("databases.load", name, ["reads": 0, "writes": 0])
        pass(.minutes(5))
        guard report.violations.isEmpty else { return }
        let database = platform.databases.all[0]
        report.databaseWrites = database.counts.written
        if database.isFenced || !database.members[database.primaryIndex].isRunning { violate("no primary is left") }
        if database.waitingCommits > 0 { violate("\(database.waitingCommits) commits wait forever") }
        for (index, member) in database.members.enumerated() {
            guard member.isRunning else {
                violate("\(member.name) is still \(member.state.name)")
                continue
            }
            if member.id != database.primary, database.lag(index, at: platform.now) > 0 {
                violate("\(member.name) never catches up")
            }
            for write in database.keyed.all where keepsAcknowledged && write.fate == .acknowledged {
                let value = call("databases.read", name, .string(write.key), .string(member.name))
                if value != "value" { violate("\(write.key) was acknowledged, but \(member.name) does not have it") }
            }
        }
        call("databases.remove", name)
        hasDatabase = false
    }
}
