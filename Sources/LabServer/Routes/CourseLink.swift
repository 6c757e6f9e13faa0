import LabFormat
import LabHosting

/// A link to the next lab of a course.
struct CourseLink: Sendable {
    let title: String
    let address: LabAddress

    /// Nil after the last lab.
    init?(after address: LabAddress, in catalogue: Catalogue) {
        guard let (lab, course) = catalogue.next(after: address.lab, inCourse: address.course) else { return nil }
        title = lab.withoutValues(lab.title)
        // Work on a lab that was opened by itself may not meet the course's prerequisites.
        self.address = LabAddress(lab, in: course.id == address.course ? course : nil)
    }
}

extension LabAddress {
    /// Opens a lab in lab mode, or else in the first graded mode that the lab and the course allow.
    init(_ lab: Lab, in course: Course?) {
        self.init(lab: lab.id)
        let modes = lab.modes(allowedBy: course)
        mode = modes.contains(.lab) ? .lab : modes.first(where: \.counts) ?? modes.first ?? .lab
        self.course = course?.id ?? ""
    }
}

extension Lab {
    func modes(allowedBy course: Course?) -> [Mode] { modes.filter { course?.modes.contains($0) ?? true } }
}
