package import Classroom
import LabEngine
package import Storage

/// The stored facts that the grades of a class are computed from.
package struct StoredWork: Sendable {
    /// The work of one learner on one lab.
    struct Part: Sendable {
        /// Oldest first.
        var attempts: [MemberAttempt] = []
        var uploads: [Upload] = []
        var demoOpened: Int64?
    }

    /// Each lab's are oldest first.
    package private(set) var attempts: [MemberAttempt]
    let uploads: [Upload]
    var answerGrades: [AnswerGrade.Key: AnswerGrade]
    private(set) var checks: [Int64: AttemptCheck]
    /// By person and lab.
    private(set) var parts: [PersonID: [String: Part]] = [:]
    let people: [PersonID]?
    /// Nil for all.
    let labs: [String]?
    /// The labs whose `answerGrades` are left out.
    private(set) var unreleasedLabs: Set<String> = []

    /// - Parameters:
    ///   - people: Nil for all learners.
    ///   - lab: Nil for all labs.
    package init(of classID: ClassID, in classes: ClassStore, people: [PersonID]? = nil, lab: String? = nil)
        throws(StoreError)
    {
        try self.init(of: classID, in: classes, people: people, labs: lab.map { [$0] })
    }

    /// The work that the grades of one lab or exam are computed from.
    package init(of column: String, in schedule: Schedule, _ classes: ClassStore, people: [PersonID]? = nil)
        throws(StoreError)
    {
        try self.init(of: schedule.labClass.id, in: classes, people: people, labs: schedule.labs(in: column))
    }

    private init(of classID: ClassID, in classes: ClassStore, people: [PersonID]?, labs: [String]?) throws(StoreError) {
        self.people = people
        self.labs = labs
        let filters: [String?] = labs ?? [nil]
        // A draft that is committed between the two queries is then found in the status.
        let drafts: [Int64: [Draft]] = try classes.drafts(in: classID, people: people)
        attempts = []
        for lab in filters { attempts += try classes.attempts(in: classID, lab: lab, people: people) }
        for index in attempts.indices where !drafts.isEmpty {
            attempts[index].drafts = drafts[attempts[index].attempt.id] ?? []
        }
        checks = try classes.checks(in: classID, attempts: people == nil ? nil : attempts.map(\.attempt.id))
        uploads = try classes.uploads(in: classID, people: people)
        let mayHaveAnswers = uploads.count + drafts.count + attempts.count { !$0.status.written.isEmpty } > 0
        answerGrades = [:]
        for lab in filters where mayHaveAnswers {
            answerGrades.merge(try classes.answerGrades(in: classID, lab: lab, people: people)) { first, _ in first }
        }
        for work in attempts {
            parts[work.person, default: [:]][work.attempt.header.lab, default: Part()].attempts.append(work)
        }
        for upload in uploads {
            guard let person = upload.person, let id = upload.result?.lab, labs?.contains(id) ?? true else { continue }
            parts[person, default: [:]][id, default: Part()].uploads.append(upload)
        }
        for (person, views) in try classes.demoViews(in: classID, people: people) {
            for (lab, time) in views { parts[person]?[lab]?.demoOpened = time }
        }
    }

    /// The same work without the points and comments that have not been released. Whatever a learner can see is
    /// computed from this, so that neither a total nor the choice of the better attempt reveals them.
    package func visibleToLearners(in schedule: Schedule) -> StoredWork {
        let labs = Set<String>(schedule.assignments.filter(\.value.withholdsWrittenPoints).keys)
        var work: StoredWork = self
        (work.unreleasedLabs, work.answerGrades) = (labs, answerGrades.filter { !labs.contains($0.key.lab) })
        return work
    }

    /// The same work with some attempts as they would be after a regrade.
    func replacing(_ moved: [MemberAttempt]) -> StoredWork {
        let byID = Dictionary(uniqueKeysWithValues: moved.map { ($0.attempt.id, $0) })
        var work: StoredWork = self
        work.attempts = attempts.map { byID[$0.attempt.id] ?? $0 }
        for new in moved {
            let (person, lab): (PersonID, String) = (new.person, new.attempt.header.lab)
            work.checks[new.attempt.id] = nil
            work.parts[person]?[lab]?.attempts = parts[person]?[lab]?.attempts.map { byID[$0.attempt.id] ?? $0 } ?? []
        }
        return work
    }

    /// How many attempts and accepted uploads did not replay when the class was verified.
    func differingCount(in schedule: Schedule) -> Int {
        let stored: Int = attempts.count {
            checks[$0.attempt.id]?.problem != nil && $0.isInClass && schedule.contains($0.attempt.header.lab)
        }
        return stored + uploads.compactMap(\.result).count { !$0.isRefused && $0.problem != nil }
    }
}

extension MemberAttempt {
    /// False for practice, demonstrations, and a lab that was only opened.
    package var isGradedWork: Bool { attempt.header.isGraded && (status.inputs > 0 || !drafts.isEmpty) }
}
