import Classroom
import LabFormat
import LabHosting

/// A course, or labs that are in none.
struct LabGroup {
    /// The name of the field with the deadline for all of its labs.
    let field: String
    /// Nil for labs that are in no course.
    let course: String?
    let title: String
    /// The ids of the group's labs that the server lists.
    let labs: [String]

    static func all(in catalogue: Catalogue) -> [LabGroup] {
        catalogue.groups.filter { !$0.labs.isEmpty }.enumerated().map { index, group in
            let others: String = group.title == nil ? "others-due" : "others-due-\(group.labs[0])"
            return LabGroup(
                field: group.course.map { "course-due-\($0.id)" } ?? others, course: group.course?.id,
                title: group.title ?? (index == 0 ? "Labs" : "Other labs"), labs: group.labs)
        }
    }

    /// Without the parts of exams.
    static func all(in catalogue: Catalogue, outsideExamsOf schedule: Schedule) -> [LabGroup] {
        all(in: catalogue).compactMap { group in
            let labs = group.labs.filter { schedule.assignments[$0]?.exam == nil }
            return labs.isEmpty
                ? nil : LabGroup(field: group.field, course: group.course, title: group.title, labs: labs)
        }
    }

    static func field(ofLab lab: String) -> String { "due-\(lab)" }

    /// The field with the course through which a lab is assigned. Only a lab that is in several courses has one.
    static func courseField(ofLab lab: String) -> String { "course-of-\(lab)" }
}

extension [LabGroup] {
    func listing(_ lab: String) -> [LabGroup] { filter { $0.labs.contains(lab) } }

    /// The group whose controls may change a lab: the named course if it lists the lab, or else the first that does.
    func owner(of lab: String, named course: String?) -> LabGroup? {
        listing(lab).first { $0.course == course } ?? listing(lab).first
    }

    /// Nil unless the class has chosen the lab.
    func owner(of lab: String, in schedule: Schedule) -> LabGroup? {
        schedule.hasChosen(lab) ? owner(of: lab, named: schedule.assignments[lab]?.course) : nil
    }
}
