package import LabEngine
package import LabFormat

extension ProseMarkup {
    /// Renders a lab's texts with one learner's variable values.
    package init(_ plan: LabPlan) {
        self.init(file: plan.lab.id, values: plan.values, language: plan.lab.language)
    }

    /// Renders a lab's texts without a learner: its variables appear as "…".
    package init(_ lab: Lab) {
        self.init(file: lab.id, values: lab.ellipsisSubstitution, language: lab.language)
    }

    package init(_ course: Course) {
        self.init(file: "courses/\(course.id)", language: course.language)
    }
}
