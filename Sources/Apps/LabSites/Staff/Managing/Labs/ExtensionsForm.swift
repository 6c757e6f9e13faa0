import Classroom
import HTTPTypes
import Hummingbird
import LabHosting
import LabServer
import Storage

/// Gives and removes extensions.
struct ExtensionsForm {
    enum Action: String, CaseIterable {
        case extend, remove
    }

    static let maxDays = 365

    let request: ClassRequest

    private var classID: ClassID { request.labClass.id }
    private var path: String { request.address.path("extensions") }

    static func storedValues(_ schedule: Schedule) -> StoredValues {
        let all: [String] = schedule.extensions.flatMap { person, dates in dates.map { "\(person) \($0) \($1)" } }
        return StoredValues(state: all.sorted().joined(separator: "\n"))
    }

    func perform() throws -> Response {
        try Self.storedValues(request.classes.schedule(of: request.labClass)).requireUnchanged(since: request.fields)
        return switch try request.staff.action(Action.self) {
        case .extend: try extend()
        case .remove: try remove()
        }
    }

    private func extend() throws -> Response {
        let chosen: Set<PersonID?> = Set(request.fields.all("person").map { PersonID($0) })
        guard !chosen.isEmpty else { throw SiteError(.badRequest, "Choose at least one learner.") }
        let people: [PersonID] = try request.classes.members(of: classID).map(\.person.id).filter {
            chosen.contains($0)
        }
        guard people.count == chosen.count else { throw SiteError(.notFound, "This person is not in the class.") }
        let lab: String = request.fields["lab"] ?? ""
        var change = try RuleChange(request)
        let deadlines = change.schedule.homeworkDeadlines.filter { lab.isEmpty || $0.key == lab }
        guard !deadlines.isEmpty else { throw SiteError(.badRequest, "Choose a lab that has a due date.") }
        let dates: [String: Int64] = try extended(deadlines)
        for person in people { change.schedule.extensions[person, default: [:]].merge(dates) { _, new in new } }
        change.people = people
        return try change.save(reason: "Extension given", from: path, on: .labs)
            ?? .seeOther(path, notice: Change.extended)
    }

    private func extended(_ deadlines: [String: Int64]) throws -> [String: Int64] {
        let due = try DeadlineField.seconds("due", in: request, subject: "The new due date")
        let hasDays: Bool = request.fields["days"]?.isEmpty == false
        guard hasDays != (due != nil) else {
            throw SiteError(.badRequest, "Enter either extra days or a new due date.")
        }
        if let due {
            let earlier = deadlines.filter { $0.value < due }
            guard !earlier.isEmpty else {
                throw SiteError(.badRequest, "The new due date must be later than the due date of the class.")
            }
            return earlier.mapValues { _ in due }
        }
        guard let days = request.fields.number("days"), (1...Self.maxDays).contains(days) else {
            throw SiteError(.badRequest, "Enter 1 to \(Self.maxDays) extra days.")
        }
        let dates = request.dates
        return deadlines.mapValues { dates.adding(days: days, to: $0) }
    }

    /// The button's value is a person's id and a lab's id, separated by a space.
    private func remove() throws -> Response {
        let words = (request.fields["extension"] ?? "").split(separator: " ", maxSplits: 1)
        let person = try request.member(words.first.flatMap { PersonID($0) }).person
        var change = try RuleChange(request)
        change.schedule.extensions[person.id]?[String(words.last ?? "")] = nil
        let back: String = request.fields["back"] == "person" ? request.address.person(person.id) : path
        return try change.save(reason: "Extension removed", from: path, on: .labs)
            ?? .seeOther(back, notice: Change.extensionRemoved)
    }
}
