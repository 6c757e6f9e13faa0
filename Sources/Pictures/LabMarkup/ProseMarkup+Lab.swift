package import LabEngine
package import LabFormat

extension ProseMarkup {
    /// For a lab as one learner plays it.
    package init(_ plan: LabPlan) {
        self.init(file: plan.lab.id, values: plan.values, language: plan.lab.language)
    }

    /// For a lab that nobody is playing: its variables appear as "…".
    package init(_ lab: Lab) {
        self.init(file: lab.id, values: lab.valuesLeftOut, language: lab.language)
    }

    package init(_ course: Course) {
        self.init(file: "courses/\(course.id)", language: course.language)
    }
}
