package import LabFormat

/// The labs and courses that a server lists.
package struct Catalogue: Sendable {
    /// In the recommended order.
    package let courses: [Course]
    /// By id.
    package let labs: [String: Lab]

    package init(courses: [Course] = [], labs: [String: Lab] = [:]) {
        self.courses = courses
        self.labs = labs
    }

    package func course(_ id: String) -> Course? { courses.first { $0.id == id } }

    /// The id itself for a lab that is not listed.
    package func title(ofLab id: String) -> String { labs[id].map { $0.withoutValues($0.title) } ?? id }

    /// The ids of the labs that are in no course, sorted.
    package var otherLabs: [String] {
        Set(labs.keys).subtracting(courses.flatMap { $0.labs.map(\.lab.name) }).sorted()
    }
}
