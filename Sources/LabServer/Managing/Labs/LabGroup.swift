import LabFormat
import LabHosting

/// A course, or the labs that are in none.
struct LabGroup {
    /// The name of the field with the deadline for all of its labs.
    let field: String
    let title: String
    /// The ids of those that the server lists.
    let labs: [String]

    static func all(in catalogue: Catalogue) -> [LabGroup] {
        let courses: [LabGroup] = catalogue.courses.map { course in
            let labs: [String] = course.labs.map(\.lab.name).filter { catalogue.labs[$0] != nil }
            return LabGroup(field: "course-due-\(course.id)", title: course.title, labs: labs)
        }
        let others = LabGroup(
            field: "others-due", title: courses.isEmpty ? "Labs" : "Other labs", labs: catalogue.otherLabs)
        return (courses + [others]).filter { !$0.labs.isEmpty }
    }

    /// Each lab once, in the order of the courses.
    static func labs(in catalogue: Catalogue) -> [String] {
        var seen: Set<String> = []
        return all(in: catalogue).flatMap(\.labs).filter { seen.insert($0).inserted }
    }

    static func field(ofLab lab: String) -> String { "due-\(lab)" }
}
