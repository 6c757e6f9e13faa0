package import Classroom
package import LabFormat
import LabLibrary
package import Storage
import SystemIO

extension LabProvider {
    /// All attempts of a learner, and the resulting progress in each course.
    package func progress(
        of learner: String, in courses: [Course]
    ) throws(HostingError) -> (attempts: [AttemptSummary], courses: [CourseProgress]) {
        do throws(StoreError) {
            let attempts = try store.summaries(learner: learner)
            let progress = try courses.map { course throws(StoreError) in
                try courseRules.progress(
                    in: course, of: learner, attempts: attempts,
                    replayer: editionChecks.replayer(store: store, packs: packs))
            }
            return (attempts, progress)
        } catch {
            throw .progress(error)
        }
    }

    /// Applies the same rules as `shardlab run --course`. A name that is not a course labels a group, and has no rules.
    func checkCourseRules(for key: AttemptKey) throws(HostingError) {
        let course: Course?
        do {
            course = try library.course(played: key.course, lab: key.lab)
        } catch {
            // The message of a broken file names paths on the server; that of a typo suggests the right name.
            let exists = (try? library.course(named: key.course) == nil) != true
            throw exists ? .invalidFile(error.message) : .forbidden(error.message)
        }
        guard let course, let progress = try progress(of: key.learner, in: [course]).courses.first else { return }
        let isGraded = key.mode.counts && key.practiceSeed == nil
        if let refusal = progress.refusal(toOpen: key.lab, mode: key.mode, isGraded: isGraded) {
            throw .forbidden(message(for: refusal, course: course, key: key))
        }
    }

    private func message(for refusal: CourseRefusal, course: Course, key: AttemptKey) -> String {
        switch refusal {
        case .labNotInCourse: return "\(key.lab) is not part of the course \"\(course.title)\"."
        case .modeNotOffered:
            let modes = course.modes.map(\.rawValue).joined(separator: ", ")
            return "The course \"\(course.title)\" does not allow \(key.mode.rawValue) mode. Allowed modes: \(modes)."
        case .prerequisiteNotDone(let missing):
            return "Finish \"\(catalogue().title(ofLab: missing.lab))\" first. This lab builds on it."
        }
    }
}
