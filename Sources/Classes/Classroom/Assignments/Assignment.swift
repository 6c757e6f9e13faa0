import LabEngine
package import LabFormat
import SQLDatabase

/// The rules of one lab in one class. Times are seconds since 1970.
///
/// The defaults are those of Homework. Without dates, they leave everything open.
package struct Assignment: Sendable, Hashable, Codable {
    /// When solutions, the demonstration and practice seeds are available.
    package enum Solutions: String, Sendable, Codable, CaseIterable {
        case open
        /// After the assignment has closed for everybody; immediately if it has no due date.
        case afterClose = "after-close"
        case withheld
    }

    /// A preset only fills in the rules, and is not stored.
    package enum Preset: String, Sendable, CaseIterable {
        case practice, homework
    }

    package static let restartWarning =
        "Points that you lost to hints, solutions and wrong answers stay lost in your grade."

    package var isGraded = true
    /// The id of the `Exam` that the lab is part of. Only work that was started in the exam counts then.
    package var exam: String?
    /// Its position in the exam.
    package var part = 0
    package var opens: Int64?
    package var due: Int64?
    /// Nil if it closes when it is due.
    package var closes: Int64?
    /// The credit for points that are earned after it is due and before it closes.
    package var latePercent = 0
    package var maxAttempts: Int?
    /// The time limit of the whole exam.
    package var minutes: Int?
    /// Set in an exam with deferred scoring. One that was started before 0.15.0 has none, and is scored like homework.
    package var checksPerStep: Int?
    package var modes = Set(Mode.allCases)
    package var hasHints = true
    package var solutions = Solutions.afterClose
    /// Whether learners cannot see the points and comments for their written answers yet.
    package var withholdsWrittenPoints = false
    /// The maximum that grades are scaled to; nil until the assignment first appears in the grades.
    package var maxPoints: Double?
    /// The due date that the class's learning platform has reported.
    package var platformDue: Int64?
    /// The opening date that the platform has reported. `opens` follows it as long as both are equal.
    package var platformOpens: Int64?
    /// Whether `due` changes with `platformDue`.
    package var followsPlatform = false
    /// The id of the course through which the lab was assigned; nil for the first course that lists it.
    package var course: String?
    /// Whether the class only has the lab because it had all labs in an earlier release. Such a lab is not listed
    /// until it has a due date or work, and its demo stays open.
    package var isImplicit = false

    package init(due: Int64? = nil) { self.due = due }

    /// Homework in the modes of the courses that have the lab.
    package init(homework lab: Lab, courses: [Course]) {
        let allowed = Set<Mode>(courses.filter { $0.labs.contains { $0.lab.name == lab.id } }.flatMap(\.modes))
        if lab.modes.contains(where: { $0.counts && allowed.contains($0) }) { modes = allowed }
    }

    package var isExam: Bool { exam != nil }

    /// The preset that these rules are closest to.
    package var preset: Preset { isGraded ? .homework : .practice }

    /// The lab's graded modes that are allowed, easiest first.
    package func gradedModes(of lab: Lab) -> [Mode] {
        Mode.allCases.filter { $0.counts && modes.contains($0) && lab.modes.contains($0) }
    }

    package func maximum(for lab: Lab) -> Double {
        maxPoints ?? Double(lab.classPoints(in: (gradedModes(of: lab).first ?? .lab).rawValue))
    }

    /// An implicit assignment allows every mode. With its first due date it becomes Homework
    /// in the modes of its courses, unless other modes are chosen.
    package mutating func limitModesIfFirstDue(since old: Assignment, lab: Lab, courses: [Course]) {
        guard old.due == nil, due != nil, preset == .homework, old.modes == Set(Mode.allCases), modes == old.modes
        else { return }
        modes = Assignment(homework: lab, courses: courses).modes
    }

    /// The names of the rules that differ from the closest preset.
    package func deviations(for lab: Lab, courses: [Course]) -> [String] {
        let usual: Assignment = applying(preset, to: lab, courses: courses)
        let allowed: [Mode] = gradedModes(of: lab)
        let isOpen: Bool = due == nil && modes == Set(Mode.allCases)
        let rules: [(String, Bool)] = [
            ("attempts", maxAttempts != usual.maxAttempts),
            ("modes", !isOpen && allowed != usual.gradedModes(of: lab)),
            ("hints", hasHints != usual.hasHints), ("solutions", solutions != usual.solutions),
            ("written points", lab.hasWrittenPoints && withholdsWrittenPoints != usual.withholdsWrittenPoints),
        ]
        return rules.filter(\.1).map(\.0)
    }

    /// The rules of a preset. The dates and the maximum stay.
    package func applying(_ preset: Preset, to lab: Lab, courses: [Course]) -> Assignment {
        var rules = Assignment(homework: lab, courses: courses)
        (rules.opens, rules.due, rules.closes, rules.maxPoints) = (opens, due, closes, maxPoints)
        (rules.platformDue, rules.followsPlatform) = (platformDue, followsPlatform)
        rules.platformOpens = platformOpens
        rules.course = course
        rules.isImplicit = isImplicit
        if preset == .practice {
            rules.isGraded = false
            rules.modes = Set(Mode.allCases)
            rules.solutions = .open
        }
        return rules
    }
}

extension Assignment {
    init(_ row: Row) throws {
        isGraded = try row.decode(forColumn: "is_graded")
        exam = try row.decode(forColumn: "exam")
        checksPerStep = try row.decode(forColumn: "checks_per_step")
        part = try row.decode(forColumn: "part")
        (opens, due) = (try row.decode(forColumn: "opens"), try row.decode(forColumn: "due"))
        (closes, latePercent) = (try row.decode(forColumn: "closes"), try row.decode(forColumn: "late_percent"))
        (maxAttempts, minutes) = (try row.decode(forColumn: "max_attempts"), try row.decode(forColumn: "minutes"))
        let names: String = try row.decode(forColumn: "modes")
        modes = Set(names.split(separator: " ").compactMap { Mode(rawValue: String($0)) })
        (hasHints, maxPoints) = (try row.decode(forColumn: "has_hints"), try row.decode(forColumn: "max_points"))
        solutions = Solutions(rawValue: try row.decode(forColumn: "solutions")) ?? .withheld
        platformDue = try row.decode(forColumn: "platform_due")
        platformOpens = try row.decode(forColumn: "platform_opens")
        followsPlatform = try row.decode(forColumn: "follows_platform")
        withholdsWrittenPoints = try row.decode(forColumn: "withholds_written_points")
        course = try row.decode(forColumn: "course")
        isImplicit = try row.decode(forColumn: "is_implicit")
    }

    var columns: KeyValuePairs<String, (any SQLConvertible)?> {
        [
            "is_graded": isGraded, "exam": exam, "part": part, "opens": opens, "due": due, "closes": closes,
            "late_percent": latePercent, "max_attempts": maxAttempts, "minutes": minutes,
            "modes": modes.map(\.rawValue).sorted().joined(separator: " "), "has_hints": hasHints,
            "solutions": solutions.rawValue, "max_points": maxPoints, "platform_due": platformDue,
            "follows_platform": followsPlatform, "withholds_written_points": withholdsWrittenPoints,
            "course": course, "is_implicit": isImplicit, "platform_opens": platformOpens,
            "checks_per_step": checksPerStep,
        ]
    }
}
