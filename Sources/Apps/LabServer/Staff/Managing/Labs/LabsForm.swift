import Classroom
import Hummingbird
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
        let schedule = try request.classes.schedule(of: request.labClass)
        let ticked = Set(request.fields.all("lab"))
        var labs: [String: Int64?] = [:]
        for lab in catalogue.orderedLabs {
            let subject = "The deadline of “\(catalogue.title(ofLab: lab))”"
            let due = try DeadlineField.seconds(LabGroup.field(ofLab: lab), in: request, subject: subject)
            // A new deadline selects its lab.
            if ticked.contains(lab) || (due != nil && due != schedule.deadlines[lab]) { labs[lab] = .some(due) }
        }
        for group in LabGroup.all(in: catalogue) {
            let subject = "The deadline of “\(group.title)”"
            guard let due = try DeadlineField.seconds(group.field, in: request, subject: subject) else { continue }
            let selected = group.labs.filter { labs[$0] != nil }
            for lab in selected.isEmpty ? group.labs : selected { labs[lab] = due }
        }
        let hasAllLabs = labs.count == catalogue.labs.count
        // The form does not show a lab whose file has errors at the moment, or whose pack has been removed.
        for lab in schedule.labs where catalogue.labs[lab] == nil { labs[lab] = .some(schedule.deadlines[lab]) }
        try request.classes.setAssignments(labs, of: request.labClass.id, hasAllLabs: hasAllLabs)
        return .seeOther(request.address.path("labs"), notice: Change.labs)
    }
}
