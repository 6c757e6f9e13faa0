package import LabEngine
package import LabFormat
import Synchronization

/// The learners with whom one case of a lab is tested, or the whole lab if it has no cases.
///
/// They are those of learner-1, learner-2 and so on whose seed draws the case, so a name reproduces a failure.
package final class TestLearners: Sendable {
    /// There are at least this many, because some findings are confirmed with further seeds.
    package static let minCount = 4

    let source: LabEdition
    let caseID: String?
    let names: [String]
    /// The first learner's session at the start of a case, whose setup usually simulates several minutes.
    private let opening = Mutex<Session?>(nil)

    init(_ source: LabEdition, caseID: String?, count: Int, firstNumber: Int = 1) {
        self.source = source
        self.caseID = caseID
        var names: [String] = []
        for number in firstNumber... {
            guard names.count < max(count, Self.minCount) else { break }
            let identity = SessionIdentity(lab: source.lab.id, learner: SessionIdentity.testLearner(number))
            if caseID == nil || source.lab.drawnCase(seed: identity.seed)?.id == caseID {
                names.append(identity.learner)
            }
        }
        self.names = names
    }

    /// The session of a learner, counted from 0, at the start of the lab.
    package func session(of index: Int, in mode: Mode) throws(SessionError) -> Session {
        guard caseID != nil, index == 0, mode == source.lab.primaryMode else {
            return try newSession(of: index, in: mode)
        }
        return try opening.withLock { (known: inout Session?) throws(SessionError) -> Session in
            if let known { return known }
            let session: Session = try newSession(of: index, in: mode)
            known = session
            return session
        }
    }

    func newSession(of index: Int, in mode: Mode) throws(SessionError) -> Session {
        let identity = SessionIdentity(lab: source.lab.id, learner: names[index])
        return try Session(source.lab, enhancements: source.enhancements, identity: identity, mode: mode)
    }
}

extension Lab {
    /// The graded mode with the fewest blanks.
    package var primaryMode: Mode { modes.contains(.lab) ? .lab : modes.first { $0.counts } ?? .lab }
}
