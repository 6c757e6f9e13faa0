import LabFormat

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
