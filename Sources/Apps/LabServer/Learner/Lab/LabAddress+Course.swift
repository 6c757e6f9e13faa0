package import LabFormat

extension LabAddress {
    package init(_ lab: Lab, in course: Course?) {
        self.init(lab: lab.id)
        mode = lab.defaultMode(in: course)
        self.course = course?.id ?? ""
    }
}

extension Lab {
    func modes(allowedBy course: Course?) -> [Mode] { modes.filter { course?.modes.contains($0) ?? true } }

    /// Lab mode, or else the first graded mode that the lab and the course allow.
    package func defaultMode(in course: Course?) -> Mode {
        let modes = modes(allowedBy: course)
        return modes.contains(.lab) ? .lab : modes.first(where: \.counts) ?? modes.first ?? .lab
    }
}
