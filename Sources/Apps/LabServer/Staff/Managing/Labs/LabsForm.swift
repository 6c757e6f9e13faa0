import Classroom
import Hummingbird
import LabFormat
import LabHosting
import Storage

/// Saves which labs a class has, and their deadlines.
struct LabsForm {
    enum Action: String, CaseIterable {
        case save
    }

    let request: ClassRequest

    func perform() throws -> Response {
        _ = try request.staff.action(Action.self)
        let catalogue: Catalogue = request.catalogue
        var change = try RuleChange(request)
        let deadlines: [String: Int64] = change.schedule.deadlines
        let ticked = Set(request.fields.all("lab"))
        var labs: [String: Int64?] = [:]
        for lab in catalogue.orderedLabs {
            let subject = "The deadline of “\(catalogue.title(ofLab: lab))”"
            let due = try DeadlineField.seconds(
                LabGroup.field(ofLab: lab), in: request, subject: subject, was: deadlines[lab])
            // A new deadline selects its lab.
            if ticked.contains(lab) || (due != nil && due != deadlines[lab]) { labs[lab] = .some(due) }
        }
        for group in LabGroup.all(in: catalogue) {
            let subject = "The deadline of “\(group.title)”"
            guard let due = try DeadlineField.seconds(group.field, in: request, subject: subject) else { continue }
            let selected = group.labs.filter { labs[$0] != nil }
            for lab in selected.isEmpty ? group.labs : selected { labs[lab] = due }
        }
        change.schedule.labClass.hasAllLabs = labs.count == catalogue.labs.count
        // The form does not show a lab whose file has errors at the moment, or whose pack has been removed.
        for (id, lab) in catalogue.labs {
            change.schedule.assignments[id] = try labs[id].map { try assignment(of: lab, due: $0, in: change.schedule) }
        }
        let path: String = request.address.path("labs")
        return try change.save(reason: "Labs or due dates changed", from: path, on: .labs)
            ?? .seeOther(path, notice: Change.labs)
    }

    /// A lab that is new to the class becomes Homework. The others keep their rules.
    private func assignment(of lab: Lab, due: Int64?, in schedule: Schedule) throws -> Assignment {
        // In a class with all labs, those that still have no due date stay as open as they were.
        let isUntouched: Bool = request.labClass.hasAllLabs && schedule.hasAllLabs && due == nil
        let initial = isUntouched ? Assignment() : Assignment(homework: lab, courses: request.catalogue.courses)
        var rules: Assignment = schedule.assignments[lab.id] ?? schedule.applyingDefaults(to: initial)
        guard due != rules.due else { return rules }
        (rules.due, rules.followsPlatform) = (due, false)
        let problems: [Assignment.Field: String] = rules.problems(for: lab)
        guard let problem = problems[.due] ?? problems[.closes] else { return rules }
        throw SiteError(
            .badRequest, "\u{201C}\(request.catalogue.title(ofLab: lab.id))\u{201D}: \(problem) Change its rules first."
        )
    }
}
