import SimKernel

/// Heartbeats and elections of a disturbed set. `round` is `Disturbance.round` when the event was scheduled.
package enum ElectionEvent: Sendable, Hashable {
    case heartbeatDue(SetRef, UInt8, round: UInt32)
    case message(SetRef, place: UInt32, round: UInt32)
    case timer(SetRef, UInt8, round: UInt32)
    case candidacyEnds(SetRef, UInt8, round: UInt32)
    /// A new primary checks whether other members have newer entries.
    case catchUpPoll(SetRef, UInt8, round: UInt32)
    /// A new primary has applied all entries that it fetched.
    case drained(SetRef, UInt8, round: UInt32)
    /// A started process has opened its data files.
    case processUp(SetRef, UInt8)
    case initialSyncEnds(SetRef, UInt8)
    case faultEnds(UInt32)
    case stepDownPoll(OperationID)
    case stepUpPoll(OperationID)

    /// The event as a word of the trace.
    var traceWord: UInt64 {
        switch self {
        case .heartbeatDue(let set, let member, _): Self.word(1, set, UInt64(member))
        case .message(let set, let place, _): Self.word(2, set, UInt64(place))
        case .timer(let set, let member, _): Self.word(3, set, UInt64(member))
        case .candidacyEnds(let set, let member, _): Self.word(4, set, UInt64(member))
        case .catchUpPoll(let set, let member, _): Self.word(5, set, UInt64(member))
        case .drained(let set, let member, _): Self.word(6, set, UInt64(member))
        case .processUp(let set, let member): Self.word(7, set, UInt64(member))
        case .initialSyncEnds(let set, let member): Self.word(8, set, UInt64(member))
        case .faultEnds(let fault): 9 | UInt64(fault) << 24
        case .stepDownPoll(let operation): 10 | UInt64(operation.number) << 24
        case .stepUpPoll(let operation): 11 | UInt64(operation.number) << 24
        }
    }

    private static func word(_ kind: UInt64, _ set: SetRef, _ number: UInt64) -> UInt64 {
        let place: UInt64 =
            switch set {
            case .config: 0xFFFF
            case .shard(let shard): UInt64(shard.slot)
            }
        return kind | place << 8 | number << 24
    }
}

extension Cluster {
    mutating func schedule(_ event: ElectionEvent, after span: Micros) {
        events.schedule(.election(event), at: now + max(0, span))
    }

    mutating func handle(_ event: ElectionEvent) {
        switch event {
        case .heartbeatDue(let set, let member, let round): sendHeartbeats(of: Int(member), in: set, round: round)
        case .message(let set, let place, let round): deliver(Int(place), in: set, round: round)
        case .timer(let set, let member, let round): timerFired(Int(member), in: set, round: round)
        case .candidacyEnds(let set, let member, let round): endCandidacy(Int(member), in: set, round: round)
        case .catchUpPoll(let set, let member, let round): pollCatchUp(Int(member), in: set, round: round)
        case .drained(let set, let member, let round): beginTerm(of: Int(member), in: set, round: round)
        case .processUp(let set, let member): processUp(Int(member), in: set)
        case .initialSyncEnds(let set, let member): endInitialSync(of: Int(member), in: set)
        case .faultEnds(let fault): endFault(fault)
        case .stepDownPoll(let operation): pollStepDown(operation)
        case .stepUpPoll(let operation): pollStepUp(operation)
        }
    }
}
