import Classroom
import HTTPTypes
import Hummingbird
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

/// Sets the rules of several labs at once, after a preview. An empty field leaves that rule of each lab as it is.
struct BulkRulesForm {
    enum Field: String {
        case preset, opens, due, interval, move, exam
        case maxPoints = "max-points"
        case latePercent = "late-percent"
        case lateDays = "late-days"
    }

    static let daysRange = 1...365
    static let moveRange = -365...365
    static let positionsRange = 1...200

    private let request: ClassRequest
    private let preset: Assignment.Preset?
    private let opens: Int64?
    private let due: Int64?
    /// The days from one position to the next.
    private let interval: Int?
    /// The days by which all dates move.
    private let move: Int?
    private let maxPoints: Double?
    private let latePercent: Int?
    private let lateDays: Int?

    static func positionField(ofLab lab: String) -> String { "position-\(lab)" }

    init(_ request: ClassRequest) throws {
        self.request = request
        preset = request.fields[Field.preset.rawValue].flatMap(Assignment.Preset.init)
        opens = try DeadlineField.seconds(Field.opens.rawValue, in: request, subject: "The opening date")
        due = try DeadlineField.seconds(Field.due.rawValue, in: request, subject: "The due date")
        interval = try request.number(Field.interval.rawValue, in: Self.daysRange, subject: "The interval")
        move = try request.number(Field.move.rawValue, in: Self.moveRange, subject: "The number of days to move")
        maxPoints = try request.fields[Field.maxPoints.rawValue].flatMap(Self.points)
        latePercent = try request.number(Field.latePercent.rawValue, in: 0...100, subject: "The credit for late work")
        lateDays = try request.number(Field.lateDays.rawValue, in: Self.daysRange, subject: "The number of late days")
        if interval != nil, opens == nil, due == nil { throw SiteError(.badRequest, "An interval needs a first date.") }
        if move != nil, opens != nil || due != nil {
            throw SiteError(.badRequest, "Either move the dates, or enter new ones.")
        }
    }

    /// Nil if the field is empty.
    private static func points(_ text: String) throws -> Double? {
        guard !text.isEmpty else { return nil }
        guard let points = Points.value(text) else { throw SiteError(.badRequest, "The worth must be a number.") }
        return Points.rounded(points)
    }

    func perform() throws -> Response {
        let labs = try tickedLabs()
        var change = try RuleChange(request)
        for (lab, position) in labs {
            let old = change.old.rules(for: lab, courses: request.catalogue.courses)
            guard !old.isExam else { throw SiteError(.conflict, "\(title(of: lab.id)) is part of an exam.") }
            let rules = try changed(old, of: lab, at: position)
            try check(rules, of: lab)
            change.schedule.assignments[lab.id] = rules
        }
        let ids = labs.map(\.lab.id) + (try moveExams(in: &change.schedule))
        guard !ids.isEmpty else { throw SiteError(.badRequest, "Tick at least one lab.") }

        let table = PlanTable(labs: ids, schedule: change.schedule, request: request)
        change.question = Decision.Question(
            title: "Save the rules of \(counted(ids.count, "lab"))?", details: table.markup, button: "Save",
            isDangerous: false)
        let entered = request.fields.pairs.filter { !$0.value.isEmpty }.map { ($0.name, $0.value) }
        change.back = request.address.path(ClassAddress.bulkRulesPart, entered)
        return try change.save(
            reason: "Rules changed", from: request.address.path(ClassAddress.bulkRulesPart), on: .labs)
            ?? .seeOther(request.address.path("labs"), notice: Change.rules)
    }

    /// In the order of their positions. A lab without one follows the lab above it in the form.
    private func tickedLabs() throws -> [(lab: Lab, position: Int)] {
        var labs: [(lab: Lab, position: Int)] = []
        for id in request.fields.all("lab") where !labs.contains(where: { $0.lab.id == id }) {
            guard let lab = request.catalogue.labs[id] else {
                throw SiteError(.notFound, "This server has no such lab.")
            }
            let typed = try request.number(
                Self.positionField(ofLab: id), in: Self.positionsRange, subject: "The position of \(title(of: id))")
            labs.append((lab, typed ?? (labs.last?.position ?? 0) + 1))
        }
        return labs.sorted { $0.position < $1.position }
    }

    private func changed(_ old: Assignment, of lab: Lab, at position: Int) throws -> Assignment {
        let courses = request.catalogue.courses
        var rules = preset.map { old.applying($0, to: lab, courses: courses) } ?? old
        try refuse(setDates(of: &rules, at: position), of: lab)
        if due != nil || rules.due != old.due { rules.followsPlatform = false }
        if let maxPoints { rules.maxPoints = maxPoints }
        if let latePercent { rules.latePercent = latePercent }
        rules.limitModesIfFirstDue(since: old, lab: lab, courses: courses)
        return rules
    }

    /// Returns the problems of dates whose time the clocks skip.
    private func setDates(of rules: inout Assignment, at position: Int) -> [Assignment.Field: String] {
        let dates = request.dates
        let offset = ClassDate.Distance(days: (position - 1) * (interval ?? 0))
        if latePercent == 0 { rules.closes = nil }
        var problems = move.map { rules.moveDates(days: $0, in: dates, now: request.now) } ?? [:]
        if due != nil {
            var date = due
            let problem = dates.move(&date, by: offset, subject: "The due date")
            problems = rules.moveDue(to: date, in: dates, now: request.now)
            problems[.due] = problem
        }
        if let opens {
            rules.opens = opens
            problems[.opens] = dates.move(&rules.opens, by: offset, subject: "The opening date")
        }
        if let lateDays {
            // Without a due date, the check reports that this closing date needs one.
            rules.closes = rules.due ?? request.now
            problems[.closes] = dates.move(&rules.closes, by: .init(days: lateDays), subject: "The closing date")
        }
        return problems
    }

    private func refuse(_ problems: [Assignment.Field: String], of lab: Lab) throws {
        guard let problem = Assignment.Field.allCases.compactMap({ problems[$0] }).first else { return }
        throw SiteError(.badRequest, "\(title(of: lab.id)): \(problem)")
    }

    private func check(_ rules: Assignment, of lab: Lab) throws {
        try refuse(rules.problems(for: lab), of: lab)
        guard [rules.opens, rules.due, rules.closes].compactMap(\.self).allSatisfy(request.dates.hasValidYear) else {
            let years = ClassDate.years
            throw SiteError(
                .badRequest, "\(title(of: lab.id)): Its dates must be from \(years.lowerBound) to \(years.upperBound).")
        }
    }

    /// Returns the ids of the ticked exams. The other fields do not apply to them.
    private func moveExams(in schedule: inout Schedule) throws -> [String] {
        let exams = schedule.orderedExams.map(\.id).filter(request.fields.all(Field.exam.rawValue).contains)
        for exam in exams {
            guard let move else { throw SiteError(.badRequest, "This form can only move an exam by a number of days.") }
            let title = request.catalogue.title(of: exam, in: schedule)
            try schedule.changeRules(of: exam) { rules in
                rules.followsPlatform = false
                guard let problem = rules.moveDates(days: move, in: request.dates, now: request.now).values.min() else {
                    return
                }
                throw SiteError(.badRequest, "\u{201C}\(title)\u{201D}: \(problem)")
            }
        }
        return exams
    }

    private func title(of lab: String) -> String { "\u{201C}\(request.catalogue.title(ofLab: lab))\u{201D}" }
}

extension ClassRequest {
    /// Nil if the field is empty.
    fileprivate func number(_ name: String, in range: ClosedRange<Int>, subject: String) throws -> Int? {
        guard let text = staff.fields[name], !text.isEmpty else { return nil }
        guard let number = Int(text), range.contains(number) else {
            throw SiteError(
                .badRequest, "\(subject) must be a whole number from \(range.lowerBound) to \(range.upperBound).")
        }
        return number
    }
}
