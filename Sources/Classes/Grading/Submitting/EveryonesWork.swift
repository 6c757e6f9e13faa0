import LabEngine
package import LabFormat
package import LabLibrary
package import Storage
import SystemIO

/// The work of all learners in a data folder, for `submit --all`.
package enum EveryonesWork {
    /// Each learner who has work that counts, with the labs that it is on; sorted by name.
    ///
    /// - Parameter lab: Only this lab; nil for all.
    package static func find(
        in store: DataStore, library: LabSearchPath, lab: String?, course: String, mode: Mode?
    ) throws -> [(work: LearnerWork, labs: [String])] {
        // A name that is not a course's would select all work.
        if try library.course(played: course) == nil, !course.isEmpty {
            throw PlainError("There is no course \"\(course)\". Run shardlab list --courses to see them.")
        }
        let id = lab.map(LabPath.id)
        let summaries = try store.summaries(lab: id)
        if let id, summaries.isEmpty, library.folder(ofLab: id) == nil { throw library.unknownLab(id) }
        let started = Set(summaries.map(\.attempt.header.lab)).sorted()
        // Anonymous work belongs to the learner who claimed it.
        let isClaimed = try store.claimant() != nil
        var found: [(work: LearnerWork, labs: [String])] = []
        for learner in try store.learners() where learner.name != SessionIdentity.unnamed || !isClaimed {
            let work = try LearnerWork(of: learner.id, store: store, library: library, course: course, mode: mode)
            let labs = try started.filter(work.hasWork)
            if !labs.isEmpty { found.append((work, labs)) }
        }
        return found
    }
}
