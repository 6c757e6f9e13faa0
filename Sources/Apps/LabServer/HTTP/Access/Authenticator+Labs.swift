import Classroom
import Storage

extension Authenticator {
    /// The class for which a visitor works on a lab, and the packs that they have. Both come from cached schedules.
    func access(
        of visitor: Visitor, _ account: Account, to lab: String?
    ) async throws -> (enrolment: Enrolment?, packs: [ClassPacks]) {
        let followed = try await classes(account.memberships.filter(visitor.follows))
        var packs: [ClassPacks] = followed.packs
        guard let lab else { return (nil, packs) }
        let enrolment = Enrolment(of: visitor.person, lab: lab, in: followed)
        // Two classes may have different versions of the lab.
        if let index = packs.firstIndex(where: { $0.classID == enrolment?.classID }) { packs.swapAt(0, index) }
        // The staff can open the labs of all their classes, whichever one they are viewing as a learner.
        if followed.count < account.memberships.count, followed.allSatisfy({ $0.schedule.foreignLabs.contains(lab) }) {
            packs += try await classes(account.memberships).filter { $0.hasUploaded(lab) }.packs
        }
        return (enrolment, packs)
    }
}

extension ScheduledClass {
    fileprivate func hasUploaded(_ lab: String) -> Bool { schedule.uploadedLabs.contains(lab) }
}

extension [ScheduledClass] {
    /// Those of the newest class first.
    var packs: [ClassPacks] { reversed().compactMap(\.schedule.packs) }
}
