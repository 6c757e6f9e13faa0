import LabEngine
package import LabFormat
package import Progress

/// A learner's progress in a course: the best attempt on each lab that was played in it.
package struct CourseProgress {
    package struct LabProgress: Encodable {
        package let lab: String
        package var passed = 0
        /// Nil until the lab is begun.
        package var steps: Int?
        package var points = 0
        package var of: Int?

        package var isDone: Bool { steps.map { passed >= $0 } ?? false }
    }

    package let course: Course
    package let learner: String
    package let labs: [LabProgress]

    package init(_ course: Course, learner: String, store: ProgressStore?) throws(LibraryError) {
        self.course = course
        self.learner = learner
        var rows: [AttemptRow] = []
        if let store {
            rows = try LibraryError.wrapping { () throws(ProgressError) in
                try store.summaries(learner: learner).map { AttemptRow($0, store: store) }
            }
        }
        labs = course.labs.map { entry in
            let best = rows.filter { $0.course == course.id && $0.lab == entry.lab.name && !$0.practice }
                .max { ($0.isDone ? 1 : 0, $0.points, $0.passed) < ($1.isDone ? 1 : 0, $1.points, $1.passed) }
            guard let best else { return LabProgress(lab: entry.lab.name) }
            return LabProgress(
                lab: entry.lab.name, passed: best.passed, steps: best.steps, points: best.points, of: best.of)
        }
    }

    package var done: Int { labs.count { $0.isDone } }

    package var points: Int { labs.reduce(0) { $0 + $1.points } }

    var isBegun: Bool { labs.contains { $0.steps != nil } }

    /// The first lab that is not done and whose prerequisites are.
    package var next: LabProgress? { labs.first { !$0.isDone && missing(for: $0.lab).isEmpty } }

    /// Prerequisites of a lab that are not done.
    func missing(for lab: String) -> [LabProgress] {
        let needs = course.labs.first { $0.lab.name == lab }?.requires.map(\.name) ?? []
        return labs.filter { needs.contains($0.lab) && !$0.isDone }
    }
}
