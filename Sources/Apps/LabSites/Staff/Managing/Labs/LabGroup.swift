import LabFormat
import LabHosting

/// A course, or labs that are in none.
struct LabGroup {
    /// The name of the field with the deadline for all of its labs.
    let field: String
    let title: String
    /// The ids of the group's labs that the server lists.
    let labs: [String]

    static func all(in catalogue: Catalogue) -> [LabGroup] {
        catalogue.groups.filter { !$0.labs.isEmpty }.enumerated().map { index, group in
            let others: String = group.title == nil ? "others-due" : "others-due-\(group.labs[0])"
            return LabGroup(
                field: group.course.map { "course-due-\($0.id)" } ?? others,
                title: group.title ?? (index == 0 ? "Labs" : "Other labs"), labs: group.labs)
        }
    }

    static func field(ofLab lab: String) -> String { "due-\(lab)" }
}
