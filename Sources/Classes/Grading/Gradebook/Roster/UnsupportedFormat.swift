/// An export that can serve as a roster, but whose platform does not import the file that ShardLab makes from it.
package enum UnsupportedFormat: Sendable {
    case blackboard, brightspace, moodleWorksheet, unknown

    /// Recognises a format by its titles alone, which also works if its people cannot be read.
    init?(titles: [String]) {
        let keys = Set(titles.map(ColumnTitle.key))
        if keys.contains("end of line indicator") || keys.contains("orgdefinedid") {
            self = .brightspace
        } else if keys.isSuperset(of: ["last access", "availability"]) || titles.contains(where: Self.isBlackboardItem)
        {
            self = .blackboard
        } else if keys.isSuperset(of: ["identifier", "maximum grade"]) {
            self = .moodleWorksheet
        } else {
            return nil
        }
    }

    /// Nil for the gradebooks of Canvas and Moodle, and for a list of people without grades.
    init?(_ header: RosterHeader, entries: [Roster.Entry], grades: GradeColumns) {
        guard header.platform == .moodle, grades.exportTime == nil else { return nil }
        let titles = (grades.points + grades.withoutPoints).map(\.title)
        if let known = Self(titles: header.titles) {
            self = known
        } else if Self.isTranslatedWorksheet(header.titles, entries) {
            self = .moodleWorksheet
        } else if !titles.isEmpty, !titles.contains(where: { $0.hasSuffix(")") || $0.hasSuffix("）") }) {
            self = .unknown
        } else {
            return nil
        }
    }

    /// Such as "Lab 1 [Total Pts: 10 Score] |4711", in any language.
    private static func isBlackboardItem(_ title: String) -> Bool {
        title.reversed().drop(while: \.isNumber).starts(with: "| ]")
    }

    /// Its rows start with "Participant 17", and it has both "Last modified (submission)" and "Last modified (grade)".
    private static func isTranslatedWorksheet(_ titles: [String], _ entries: [Roster.Entry]) -> Bool {
        let cells = entries.map { $0.cell(0) }
        let words = Set(cells.map { $0.prefix { !$0.isNumber } })
        let stems = titles.filter { $0.hasSuffix(")") }.map { $0.prefix { $0 != "(" } }
        return words.count == 1 && words != [""] && cells.allSatisfy { $0.last?.isNumber == true }
            && Set(stems).count < stems.count
    }

    var platformName: String {
        switch self {
        case .blackboard: "Blackboard"
        case .brightspace: "Brightspace"
        case .moodleWorksheet: "Moodle"
        case .unknown: "another platform"
        }
    }

    /// Completes "This export is".
    var summary: String {
        switch self {
        case .blackboard, .brightspace: "from \(platformName), whose format ShardLab cannot write"
        case .moodleWorksheet: "a Moodle grading worksheet, which ShardLab cannot write"
        case .unknown: "not a Canvas or Moodle gradebook, the only formats that ShardLab can write"
        }
    }

    package var warning: String {
        let remedy =
            self == .moodleWorksheet
            ? "Use Moodle's Grades, Export, Plain text file instead."
            : "Copy the points into your export, and check its maximum and existing grades."
        return "This export is \(summary). Do not import the resulting file as it is. \(remedy)"
    }
}
