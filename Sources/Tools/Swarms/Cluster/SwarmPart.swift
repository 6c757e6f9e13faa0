/// Anything that a swarm does; each part can be left out with `--without`, to find out what a failure needs.
package enum SwarmPart: Sendable, Hashable {
    case fault(SwarmFault)
    case administration(SwarmAdminOperation)
    case write(SwarmWrite)
    case variation(SwarmVariation)

    package static let all = Set(allCases)
}

package enum SwarmFault: String, Sendable, Hashable, CaseIterable {
    case kill, pause, slowDisk, clockSkew, packetLoss, cut, oneWayCut, router, configServer
}

package enum SwarmAdminOperation: String, Sendable, Hashable, CaseIterable {
    case split, move, addShard, removeShard, balancer, stepDown
}

/// The collections that clients write to, and how.
package enum SwarmWrite: String, Sendable, Hashable, CaseIterable {
    case registers, counters, items, removals
}

package enum SwarmVariation: String, Sendable, Hashable, CaseIterable {
    /// A majority of a set is killed at once.
    case majorityLoss
    /// After some step-downs, two other members stand for election at the same time.
    case rivals
    /// Ranges also move while a set is disturbed.
    case moveUnderFaults
    /// Commands of several statements, as a driver's bulk writes send them.
    case batches
    case transfers, audits, weakWrites, weakReads
}

/// The raw values are the names used on the command line.
extension SwarmPart: RawRepresentable, CaseIterable {
    package static let allCases: [SwarmPart] =
        SwarmFault.allCases.map(fault) + SwarmAdminOperation.allCases.map(administration)
        + SwarmWrite.allCases.map(write) + SwarmVariation.allCases.map(variation)

    package init?(rawValue: String) {
        guard let part = Self.allCases.first(where: { $0.rawValue == rawValue }) else { return nil }
        self = part
    }

    package var rawValue: String {
        switch self {
        case .fault(let fault): fault.rawValue
        case .administration(let operation): operation.rawValue
        case .write(let write): write.rawValue
        case .variation(let variation): variation.rawValue
        }
    }
}
