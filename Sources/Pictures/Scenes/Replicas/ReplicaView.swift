import CloudPlatform
import LabViews
import ShardCluster
import TrafficModel
import Wording

/// The part of a snapshot that is worth showing, and the facts that several parts of the scene need.
struct ReplicaView: Equatable {
    let group: ReplicaGroup
    /// The members' priorities, in member order; empty for a database.
    let priorities: [Double]
    let clients: [ReplicaClient]
    let failoverSettings: ReplicationSnapshot.FailoverSettings?
    let hardware: ReplicationSnapshot.Hardware?
    let answeredPerSecond: Double
    let topic: ReplicasScene.Topic
    let showsTiers: Bool
    /// The number of sets and databases in focus that are not drawn.
    let others: Int
    let othersWithFaults: Int
    /// The indices of the members that are drawn.
    let shown: [Int]
    /// A recent loss, unless a new client or step has started another experiment since.
    let loss: ReplicaGroup.Loss?
    let lostWrites: Int
    /// Election terms are only named in a step that asks for them, because most steps do not explain the word.
    var showsTerms: Bool = false
    /// Whether menus change the votes of the members that exist, instead of adding members.
    var isAboutVotes: Bool = false
    /// Whether the card judges majority writes, even if no client sends any.
    var isAboutMajority: Bool = false
    /// A rule on a database's CPU, in a step about that.
    var alert: TrafficSnapshot.Alert?
    var documents: DocumentPanel?
    var values: ValuePanel?
    var sequence: SequencePanel?

    /// The maximum number of voting members in a replica set.
    private static let maxMembers = 7
    private static let maxLossAge = 300.0

    init(
        _ snapshot: ReplicationSnapshot, priorities: [Double], topic: ReplicasScene.Topic, showsTiers: Bool,
        others: Int,
        othersWithFaults: Int, stepAge: Double, setupAge: Double
    ) {
        (group, failoverSettings, hardware) = (snapshot.group, snapshot.failoverSettings, snapshot.hardware)
        answeredPerSecond = snapshot.answeredPerSecond
        (self.priorities, self.topic) = (priorities, topic)
        self.showsTiers = snapshot.hardware != nil && (showsTiers || topic == .hardware)
        (self.others, self.othersWithFaults) = (others, othersWithFaults)
        // A reader or writer that has ended stays until a later one of its kind, or the next step, replaces it.
        clients = snapshot.clients.filter { client in
            let isReplaced: Bool = snapshot.clients.contains { $0.age < client.age && $0.isReader == client.isReader }
            return client.status != .ended || !isReplaced && client.age <= setupAge
        }
        let youngest = clients.map(\.age).min() ?? .infinity
        loss = snapshot.group.loss.flatMap { $0.age < min(youngest, stepAge, Self.maxLossAge) ? $0 : nil }
        lostWrites = snapshot.lostWrites ?? loss?.acknowledged ?? 0
        let members = snapshot.group.members
        let rank = { (index: Int) in members[index].role == .primary ? 0 : members[index].condition == .normal ? 2 : 1 }
        shown = members.indices.sorted { (rank($0), $0) < (rank($1), $1) }.prefix(Self.maxMembers).sorted()
    }

    var isDatabase: Bool { group.engine != .mongoDB }
    var primary: ReplicaMember? { group.primary.map { group.members[$0] } }
    var isWriting: Bool { clients.contains { $0.writes > 0 && $0.status != .ended } }
    /// Clients read, and nothing has ever been written, so there are no logs to draw.
    var isOnlyRead: Bool { !clients.isEmpty && !isWriting && group.members.allSatisfy { ($0.log?.length ?? 0) == 0 } }
    var failed: Int { clients.reduce(0) { $0 + $1.failed } }
    var isFailing: Bool { clients.contains { $0.status == .failing } }
    var maxLag: Double { group.members.filter { $0.state == .running }.map(\.lag).max() ?? 0 }
    var maxCPU: Double { group.members.compactMap(\.cpu).max() ?? 0 }
    var voters: [Int] { group.members.indices.filter { group.members[$0].votes } }
    var reader: ReplicaClient? { clients.last { $0.isReader } }

    /// How many members the newest writer's write concern asks for.
    var requiredCopies: Int? {
        guard !isDatabase, let writeConcern else { return nil }
        return needsMajority ? group.majority : Int(writeConcern)
    }

    /// The number of members whose copy of a write would count right now.
    var availableCopies: Int {
        group.members.count {
            $0.state == .running && $0.log != nil && !$0.hasFullDisk && !$0.isDelayed && ($0.votes || !needsMajority)
        }
    }

    private var writeConcern: String? { isAboutMajority ? "majority" : clients.last { !$0.isReader }?.acknowledgement }
    private var needsMajority: Bool { writeConcern == "majority" }

    /// A member that is down or cut off and has acknowledged writes that it cannot replicate.
    var memberAtRisk: ReplicaMember? {
        group.members.first { ($0.isCutOff || $0.state == .down) && $0.log?.atRisk ?? 0 > 0 }
    }

    /// A database's old primary acknowledges writes that will be lost, although they only count once it rejoins.
    var lostAndDoomedWrites: Int {
        guard isDatabase, lostWrites > 0, let member = memberAtRisk, member.term < group.term else { return lostWrites }
        return lostWrites + (member.log?.atRisk ?? 0)
    }

    /// Who has the writes that are at risk or lost. In a large set, several members may have them.
    func holder(_ member: String) -> String { group.majority > 2 ? "a minority" : member }

    /// "a" for shard-01-a, "2" for reports-2 or mongo2, and else its number in the set.
    func letter(_ index: Int) -> String {
        let name = group.members[index].name
        let suffix = name.dropFirst(group.name.count + 1).prefix { $0 != ":" && $0 != "." }
        if name.hasPrefix(group.name + "-"), (1...2).contains(suffix.count) { return String(suffix) }
        let numbers = group.members.map { String($0.name.prefix { $0 != ":" && $0 != "." }.drop { !$0.isNumber }) }
        if Set(numbers).count == numbers.count, numbers.allSatisfy({ Int($0) ?? .max < 100 }) { return numbers[index] }
        let ids = group.members.compactMap(\.id)
        let hasShortIDs = ids.count == group.members.count && ids.allSatisfy { $0 < 99 }
        return String(1 + (hasShortIDs ? ids[index] : index))
    }

    /// The names that put a member and its log in the spotlight.
    func names(of member: ReplicaMember) -> [String] {
        guard member.condition != .down else { return [member.name] }
        return [member.name, member.role == .secondary ? "secondaries" : role(of: member)]
    }

    func role(of member: ReplicaMember) -> String {
        switch member.role {
        case .primary: "primary"
        case .secondary: isDatabase ? "replica" : "secondary"
        case .candidate: "candidate"
        case .arbiter: "arbiter"
        }
    }

    /// "7 min behind". Nil for a member that keeps up.
    func lagText(of member: ReplicaMember) -> String? {
        // Oplog times are whole seconds, so a lag of one second may be a single write in flight.
        guard member.state == .running, member.role != .primary, member.lag >= 2, let log = member.log,
            log.shared == log.length
        else { return nil }
        // MongoDB's lag is the time between two writes, which is long for a write in flight if writes are rare.
        let isInFlight: Bool = !isDatabase && member.condition == .normal && primary?.log?.length == log.length + 1
        return isInFlight ? nil : "\(Figure.span(seconds: member.lag.rounded())) behind"
    }

    /// What is unusual about a member, in a few words each. The lag comes last.
    ///
    /// - Parameter canvas: If a task grades the lag, the member that is furthest behind has the task's figure.
    func remarks(on member: ReplicaMember, canvas: Canvas? = nil) -> [(text: String, ink: Ink)] {
        var lag: String? = lagText(of: member)
        if let canvas, lag != nil, member.lag == maxLag, canvas.isGraded("lag") {
            lag = canvas.figure("", of: "lag", value: member.lag).map { "\($0) behind" } ?? "behind"
        }
        return [trait(of: member), lag.map { ($0, .warning) }].compactMap { $0 }
    }

    func priority(of member: ReplicaMember) -> Double {
        zip(group.members, priorities).first { $0.0.name == member.name }?.1 ?? 1
    }

    private func trait(of member: ReplicaMember) -> (text: String, ink: Ink)? {
        if member.failedChecks > 0, let limit = failoverSettings?.maxFailedChecks {
            return ("check \(member.failedChecks) of \(limit)", .failure)
        }
        let priority = priority(of: member)
        // A member that is still joining has no vote yet, but keeps its priority.
        let noVote = !member.votes && priority == 0 ? "no vote" : nil
        guard member.state == .running else { return noVote.map { ($0, .dim) } }
        if member.hasFullDisk { return ("disk full", .failure) }
        if member.isCutOff { return (member.refusesWrites ? "cut off, no writes" : "cut off", .warning) }
        if member.refusesWrites { return ("refuses writes", .warning) }
        let traits = [noVote, member.isDelayed ? "delayed" : member.isHidden ? "hidden" : nil].compactMap(\.self)
        if !traits.isEmpty { return (traits.joined(separator: ", "), .dim) }
        return priority == 1 || member.role == .arbiter ? nil : ("priority \(Figure.decimal(priority))", .dim)
    }

    /// The member's role if it is running, otherwise its state.
    func title(of member: ReplicaMember) -> String {
        switch member.state {
        case .running: role(of: member)
        case .down: "down"
        case .paused: "paused"
        case .starting: "starting"
        case .copying: "copying"
        case .recovering: "recovering"
        case .rollingBack: "rolling back"
        case .promoting: "taking over"
        case .replacing: "upgrading"
        }
    }

    /// "primary, cut off"
    func summary(of member: ReplicaMember) -> String {
        ([title(of: member)] + remarks(on: member).map(\.text)).joined(separator: ", ")
    }
}

extension ReplicaMember {
    var ink: Ink { .term(term) }

    var condition: Condition {
        switch state {
        case .down, .paused: .down
        case .starting, .copying, .recovering, .replacing: .starting
        case .running, .rollingBack, .promoting: hasFullDisk ? .overloaded : isCutOff ? .cutOff : .normal
        }
    }
}

extension ReplicaClient {
    fileprivate var isReader: Bool { reads > writes }

    /// Such as "secondary" and "read: majority".
    var settings: [String] { [setting] + (readConcern.map { [$0 == "linearizable" ? $0 : "read: " + $0] } ?? []) }
}

extension Ink {
    static func term(_ term: Int) -> Ink { .owner(max(term - 1, 0)) }
}

/// "1,250 writes"
func countedWrites(_ count: Int, _ adjective: String = "") -> String {
    let noun = count == 1 ? "write" : "writes"
    return [Figure.grouped(Double(count)), adjective, noun].filter { !$0.isEmpty }.joined(separator: " ")
}
