package import LabEngine
package import LabFormat
package import Progress
import Wording

/// Guides a learner through a course: which lab is next, and whether a lab may be played yet.
package struct CourseGuide {
    package let progress: CourseProgress
    /// The `--data-dir` of this call, for the calls that are suggested.
    private let dataPath: String?
    private let library: LabSearchPath
    private var course: Course { progress.course }

    package init(
        _ course: Course, learner: String, library: LabSearchPath, store: ProgressStore?, dataPath: String?
    ) throws(LibraryError) {
        self.library = library
        self.dataPath = dataPath
        progress = try CourseProgress(course, learner: learner, store: store)
    }

    /// The lab to continue with.
    package func next() throws(LibraryError) -> String {
        guard let next = progress.next else {
            throw LibraryError(
                "The course \(course.id) is done: \(progress.done) of \(counted(course.labs.count, "lab")). Name a lab to play it again."
            )
        }
        return next.lab
    }

    /// - Throws: a problem for a lab or mode that the course does not have, or a lab whose prerequisites are not done.
    package func checkMayPlay(_ lab: String, mode: Mode, counts: Bool) throws(LibraryError) {
        guard let entry = course.labs.first(where: { $0.lab.name == lab }) else {
            let labs = course.labs.map(\.lab.name).joined(separator: ", ")
            throw LibraryError("The course \(course.id) has no lab \(lab), but \(labs). Leave --course out to play it.")
        }
        guard course.modes.contains(mode) else {
            let modes = course.modes.map(\.rawValue).joined(separator: ", ")
            throw LibraryError(
                "The course \(course.id) is played in \(modes), not in \(mode.rawValue). Choose another --mode.")
        }
        guard counts, let missing = progress.missing(for: entry.lab.name).first else { return }
        let state = missing.steps.map { "\(missing.passed) of \($0) steps passed" } ?? "not begun"
        throw LibraryError(
            "\(lab) comes after \(missing.lab) in the course \(course.id), and that is not done (\(state)). Continue with: \(call(missing.lab))"
        )
    }

    /// - Throws: a problem for a copy of a lab whose checks, commands or answers are not those of the folder `labs`.
    package func checkEdition(_ edition: LabEdition, path: String) throws(LibraryError) {
        guard let texts = try? library.texts(of: edition.lab.id),
            let shelved = try? PlayableLab.edition(texts), shelved.logic != edition.logic
        else { return }
        throw LibraryError(
            "\(path) is another edition of \(edition.lab.id) than the one that the course \(course.id) plays. Leave --course out to play it, or continue with: \(call(edition.lab.id))"
        )
    }

    /// Lines shown as a lab begins: its place in the course, and before the first lab the course's story.
    package func introduction(to lab: String) -> [String] {
        let place = (course.labs.firstIndex { $0.lab.name == lab } ?? 0) + 1
        var lines = ["Lab \(place) of \(course.labs.count) of the course \(course.id): \(course.title)"]
        if !progress.isBegun, !course.story.isEmpty { lines.append(course.story) }
        return lines
    }

    /// Lines shown when a learner leaves a lab; none until the lab is done.
    package func conclusion(of lab: String) -> [String] {
        guard progress.labs.first(where: { $0.lab == lab })?.isDone == true else { return [] }
        let count =
            "\(progress.done) of \(counted(course.labs.count, "lab")), \(counted(progress.points, "point"))"
        guard let next = progress.next else { return ["The course \(course.id) is done: \(count)."] }
        return ["The course \(course.id): \(count). Next is \(next.lab): \(call(nil))"]
    }

    private func call(_ lab: String?) -> String {
        RunCall(lab: lab, learner: progress.learner, course: course.id, dataPath: dataPath).text
    }
}
