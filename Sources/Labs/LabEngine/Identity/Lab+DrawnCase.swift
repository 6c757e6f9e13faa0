package import LabFormat

extension Lab {
    /// The case of a new attempt; nil if the lab has none.
    ///
    /// A demonstration shows every answer, so its case says nothing about the learner's own.
    package func drawnCase(for identity: SessionIdentity, mode: Mode) -> LabCase? {
        mode == .demo && !identity.isPractice ? cases.first : drawnCase(seed: identity.seed)
    }

    /// The draw is separate from that of the variables, which therefore do not reveal the case.
    ///
    /// It uses rendezvous hashing, so reordering the cases or removing another one does not change it.
    package func drawnCase(seed: UInt64) -> LabCase? {
        let weights: [UInt64] = cases.map { SessionIdentity.seed(of: ["case", $0.id, "\(seed)"]) }
        return weights.indices.max { weights[$0] < weights[$1] }.map { cases[$0] }
    }

    /// The first seed from `start` on that draws a case; nil if the lab does not have that case.
    package func seed(drawing id: String, from start: UInt64 = 1) -> UInt64? {
        guard labCase(id) != nil else { return nil }
        return sequence(first: start) { $0 &+ 1 }.first { drawnCase(seed: $0)?.id == id }
    }

    /// A short seed for practising a case, derived from `origin` without revealing it; nil if there is no such case.
    ///
    /// Each case has its own seeds, so an attempt that was stored before a case was added is not resumed for that case.
    package func practiceSeed(for id: String, origin: UInt64 = 1) -> UInt64? {
        seed(drawing: id, from: SessionIdentity.seed(of: ["practice", id, "\(origin)"]) % 1_000_000)
    }

    package func labCase(_ id: String?) -> LabCase? { cases.first { $0.id == id } }
}

extension Session {
    /// A practice seed for the other case that was opened least often. Of several, it takes the next in the lab's order.
    ///
    /// - Parameter opened: How often the learner has opened each case, by its id.
    package func seedOfNextCase(opened: [String: Int] = [:]) -> UInt64? {
        let ids = plan.lab.cases.map(\.id)
        guard let own = ids.firstIndex(where: { $0 == plan.labCase?.id }),
            let next = (ids[(own + 1)...] + ids[..<own]).min(by: { opened[$0] ?? 0 < opened[$1] ?? 0 })
        else { return nil }
        // With the same origin, the learner would resume their last attempt at that case.
        return plan.lab.practiceSeed(for: next, origin: identity.seed &+ UInt64(opened[next] ?? 0))
    }

    /// The next case has no guidance, if the lab has such a mode.
    package var modeOfNextCase: Mode {
        plan.mode == .lab && plan.lab.modes.contains(.challenge) ? .challenge : plan.mode
    }

    /// The title of the case that is played. Learners see it only at the end, and only if they may see solutions.
    package var caseTitle: String? { plan.labCase.map { plan.replaced($0.title) } }
}
