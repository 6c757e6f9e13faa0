package import Storage

/// A learner's class that grades a lab, but not the work that they are doing on it.
package struct OtherClass: Sendable, Hashable, Codable {
    package let id: ClassID
    package let name: String
    package let hasEnded: Bool
    /// Why the work does not count.
    package let notice: String
    private let isExam: Bool
    /// The attempts that count there all the same, such as those that an instructor has accepted.
    private(set) var countedAttempts: Set<Int64> = []

    /// A class that has ended only matters if no other one has the lab.
    ///
    /// - Parameter enrolment: The assignment in which the lab is opened.
    init?(for lab: String, besides enrolment: Enrolment?, among classes: [ScheduledClass]) {
        let grading = classes.filter { $0.membership.role == .learner && $0.schedule.isGraded(lab) }
        let other: ScheduledClass
        if let enrolment {
            let others = grading.filter { $0.labClass.id != enrolment.classID && !$0.hasEnded }
            guard let assigning = others.last(where: { $0.schedule.hasChosen(lab) }) else { return nil }
            other = assigning
            notice =
                "You are working in \(enrolment.className). "
                + "This work does not count in \(other.labClass.name), which has assigned this lab."
        } else {
            guard let ended = grading.last(where: \.hasEnded) else { return nil }
            other = ended
            notice = "\(other.labClass.name) has ended, so this work does not count towards your grade."
        }
        id = other.labClass.id
        name = other.labClass.name
        hasEnded = other.hasEnded
        isExam = other.schedule.assignments[lab]?.isExam ?? false
    }

    package mutating func loadAttempts(of person: Person, lab: String, in store: DataStore) throws(StoreError) {
        guard !hasEnded else { return }
        let own = try store.gradedAttempts(of: person.learner, lab: lab, in: AttemptScope(classID: id, isExam: isExam))
        countedAttempts = try store.acceptedAttempts(of: person.learner, lab: lab, in: id).union(own.map(\.id))
    }
}
