import Classroom
import Hummingbird
import LabFormat
import LabHosting
import LabServer
import LabViews
import Storage

/// Reads and saves the rules of one assignment.
struct RulesForm {
    enum Action: String {
        case save
    }

    /// The values of the field for `Assignment.withholdsWrittenPoints`.
    enum WrittenPoints: String {
        case shown, withheld

        static let field = "written-points"

        init(_ rules: Assignment) { self = rules.withholdsWrittenPoints ? .withheld : .shown }
    }

    private var request: ClassRequest
    let lab: Lab
    private(set) var rules: Assignment
    private(set) var problems: [Assignment.Field: String] = [:]
    /// The text of the fields that cannot be parsed.
    private(set) var unreadable: [Assignment.Field: String] = [:]
    private var change: RuleChange
    private let stored: Assignment

    /// Starts with the stored rules.
    init(_ request: ClassRequest) throws {
        guard let lab = request.context.labID.flatMap({ request.catalogue.labs[$0] }) else {
            throw SiteError(.notFound, "This server has no such lab.")
        }
        (self.request, self.lab, change) = (request, lab, try RuleChange(request))
        rules = change.schedule.rules(for: lab, courses: request.catalogue.courses)
        stored = rules
    }

    var path: String { request.address.rules(of: lab.id) }
    /// It takes the place of this form if the lab is part of an exam.
    var examForm: ExamForm? {
        stored.exam.map { ExamForm(request: request, schedule: change.old, stored: change.old.exams[$0]) }
    }
    var isAssigned: Bool { change.schedule.contains(lab.id) }

    /// The class's schedule with the rules that the form shows.
    var schedule: Schedule {
        var schedule: Schedule = change.schedule
        schedule.assignments[lab.id] = rules
        return schedule
    }

    var storedValues: StoredValues { values(of: stored) }

    /// The rules to merge a form with. Storing the lab's own points as the first maximum is not a conflicting change.
    private var mergeBase: Assignment {
        var unscaled: Assignment = stored
        unscaled.maxPoints = nil
        let wasEmpty: Bool = StoredValues.shown(in: request.fields)?[Assignment.Field.maxPoints.rawValue] == nil
        return wasEmpty && stored.maxPoints == unscaled.maximum(for: lab) ? unscaled : stored
    }

    private func values(of stored: Assignment) -> StoredValues {
        let dates: ClassDate = request.dates
        let texts: [(Assignment.Field, String?)] = [
            (.opens, stored.opens.map(dates.fieldValue)), (.due, stored.due.map(dates.fieldValue)),
            (.closes, stored.closes.map(dates.fieldValue)), (.latePercent, String(stored.latePercent)),
            (.attempts, stored.maxAttempts?.description),
            (.maxPoints, stored.maxPoints.map { Points.text($0) }),
        ]
        let follows: Bool = stored.followsPlatform && RulesPage.offersPlatformDate(stored, in: change.old, lab: lab.id)
        let boxes: [(String, Bool)] = [
            ("graded", stored.isGraded), ("hints", stored.hasHints), ("platform-due", follows),
        ]
        var values: [(String, String?)] = texts.map { ($0.rawValue, $1) }
        values += boxes.map { ($0, $1 ? "on" : nil) }
        values += lab.modes.filter(stored.modes.contains).map { (Assignment.Field.modes.rawValue, $0.rawValue) }
        values.append((WrittenPoints.field, WrittenPoints(stored).rawValue))
        return StoredValues(values + [("solutions", stored.solutions.rawValue)])
    }

    mutating func perform() throws -> Response {
        // The lab may have been added to an exam since the page was loaded.
        guard !stored.isExam else { throw StaleForm() }
        request = request.with(
            try values(of: mergeBase).merged(into: request.fields, checkboxes: Assignment.Field.modes.rawValue))
        read()
        if let preset = request.fields["preset"].flatMap(Assignment.Preset.init) {
            rules = rules.applying(preset, to: lab, courses: request.catalogue.courses)
            (problems, unreadable) = ([:], [:])
            return .page(RulesPage(request: request, form: self, isSaved: false).html(notice: nil))
        }
        _ = try request.staff.action(Action.self)
        let entered = rules
        moveUneditedDates()
        problems.merge(rules.problems(for: lab)) { earlier, _ in earlier }
        guard problems.isEmpty else {
            rules = entered
            let notice = Notice(problem: "Nothing was saved. Correct the marked fields.")
            return .page(
                RulesPage(request: request, form: self, isSaved: false).html(notice: notice), status: .badRequest)
        }
        // An empty field stands for the points that the lab has now.
        if rules.maxPoints == nil, case let points = rules.maximum(for: lab), points > 0 { rules.maxPoints = points }
        change.schedule = schedule
        return try change.save(reason: "Rules changed", from: path, on: .labs) ?? .seeOther(path, notice: Change.rules)
    }

    private mutating func moveUneditedDates() {
        var moved = stored
        let skipped = moved.moveDue(to: rules.due, in: request.dates, now: request.now)
        // Otherwise a window that ends at 23:30 could not be extended to 00:30.
        if let opens = moved.opens, let due = moved.due, opens >= due { moved.opens = stored.opens }
        for (field, date) in [(Assignment.Field.opens, \Assignment.opens), (.closes, \.closes)]
        where rules[keyPath: date] == stored[keyPath: date] {
            rules[keyPath: date] = moved[keyPath: date]
            problems[field] = problems[field] ?? skipped[field]
        }
    }

    private mutating func read() {
        let fields: FormFields = request.fields
        rules.isGraded = fields["graded"] != nil
        rules.hasHints = fields["hints"] != nil
        rules.solutions = fields["solutions"].flatMap(Assignment.Solutions.init) ?? stored.solutions
        let written = fields[WrittenPoints.field].flatMap(WrittenPoints.init(rawValue:)) ?? WrittenPoints(stored)
        rules.withholdsWrittenPoints = written == .withheld
        // The form only shows the modes that the lab has.
        let chosen: [Mode] = fields.all(Assignment.Field.modes.rawValue).compactMap(Mode.init)
        rules.modes = stored.modes.subtracting(lab.modes).union(chosen)
        (rules.opens, rules.due) = (date(.opens, was: stored.opens), date(.due, was: stored.due))
        rules.closes = date(.closes, was: stored.closes)
        rules.latePercent = value(.latePercent, "a whole number") { Int($0) } ?? 0
        rules.maxAttempts = value(.attempts, "a whole number") { Int($0) }
        rules.maxPoints = value(.maxPoints, "a number") { Points.value($0).map(Points.rounded) }
        let isOffered: Bool = RulesPage.offersPlatformDate(stored, in: change.schedule, lab: lab.id)
        let isWanted: Bool = isOffered ? fields["platform-due"] != nil : stored.followsPlatform
        // A date that is typed in wins, unless the box has just been ticked.
        rules.followsPlatform = isWanted && (rules.due == stored.due || !stored.followsPlatform)
        if rules.followsPlatform, !stored.followsPlatform { rules.due = stored.platformDue ?? rules.due }
        rules.limitModesIfFirstDue(since: stored, lab: lab, courses: request.catalogue.courses)
    }

    private mutating func date(_ field: Assignment.Field, was stored: Int64?) -> Int64? {
        do {
            return try DeadlineField.seconds(field.rawValue, in: request, subject: "This", was: stored)
        } catch {
            (problems[field], unreadable[field]) = (error.message, request.fields[field.rawValue])
            return stored
        }
    }

    private mutating func value<Value>(_ field: Assignment.Field, _ kind: String, _ parse: (String) -> Value?) -> Value?
    {
        guard let text = request.fields[field.rawValue], !text.isEmpty else { return nil }
        if let value = parse(text) { return value }
        (problems[field], unreadable[field]) = ("Enter \(kind).", text)
        return nil
    }
}
