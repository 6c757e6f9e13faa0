import Classroom
import HTTPTypes
import Hummingbird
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

    func perform() throws -> Response {
        switch try request.staff.action(Action.self) {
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
        let deadlines = try request.classes.schedule(of: request.labClass).deadlines.filter {
            lab.isEmpty || $0.key == lab
        }
        guard !deadlines.isEmpty else { throw SiteError(.badRequest, "Choose a lab that has a deadline.") }
        try request.classes.setExtensions(extended(deadlines), for: people, in: classID)
        return .seeOther(path, notice: Change.extended)
    }

    private func extended(_ deadlines: [String: Int64]) throws -> [String: Int64] {
        let due = try DeadlineField.seconds("due", in: request, subject: "The new deadline")
        let hasDays: Bool = request.fields["days"]?.isEmpty == false
        guard hasDays != (due != nil) else {
            throw SiteError(.badRequest, "Enter either extra days or a new deadline.")
        }
        if let due {
            let earlier = deadlines.filter { $0.value < due }
            guard !earlier.isEmpty else {
                throw SiteError(.badRequest, "The new deadline must be later than the deadline of the class.")
            }
            return earlier.mapValues { _ in due }
        }
        guard let days = request.fields.number("days"), (1...Self.maxDays).contains(days) else {
            throw SiteError(.badRequest, "Enter 1 to \(Self.maxDays) extra days.")
        }
        let dates = request.dates
        return deadlines.mapValues { dates.adding(days: days, to: $0) }
    }

    /// The button's value is a person's id and a lab.
    private func remove() throws -> Response {
        let words = (request.fields["extension"] ?? "").split(separator: " ", maxSplits: 1)
        let person = try request.member(words.first.flatMap { PersonID($0) }).person
        try request.classes.setExtension(nil, of: String(words.last ?? ""), for: person.id, in: classID)
        let back: String = request.fields["back"] == "person" ? request.address.person(person.id) : path
        return .seeOther(back, notice: Change.extensionRemoved)
    }
}
