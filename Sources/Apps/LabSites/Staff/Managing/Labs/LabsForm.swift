import Classroom
import Hummingbird
import LabFormat
import LabHosting
import LabServer
import Storage
import Wording

/// Saves which labs a class has, and their deadlines.
struct LabsForm {
    enum Action: String, CaseIterable {
        case save
    }

    let request: ClassRequest

    static func storedValues(_ schedule: Schedule, _ request: ClassRequest) -> StoredValues {
        let dates: ClassDate = request.dates
        return StoredValues(
            request.catalogue.orderedLabs.filter { schedule.assignment(of: $0).map { !$0.isExam } ?? false }.flatMap {
                lab -> [(String, String?)] in
                [("lab", lab), (LabGroup.field(ofLab: lab), schedule.assignments[lab]?.due.map(dates.fieldValue))]
            })
    }

    func perform() throws -> Response {
        _ = try self.request.staff.action(Action.self)
        var change = try RuleChange(self.request)
        let stored: StoredValues = Self.storedValues(change.old, self.request)
        let request: ClassRequest = self.request.with(try stored.merged(into: self.request.fields, checkboxes: "lab"))
        let catalogue: Catalogue = request.catalogue
        let deadlines: [String: Int64] = change.schedule.homeworkDeadlines
        let ticked = Set(request.fields.all("lab"))
        let groups = LabGroup.all(in: catalogue, outsideExamsOf: change.old)
        var labs: [String: Int64?] = [:]
        var owners: [String: LabGroup] = [:]
        for lab in catalogue.orderedLabs {
            let subject = "The due date of “\(catalogue.title(ofLab: lab))”"
            let due = try DeadlineField.seconds(
                LabGroup.field(ofLab: lab), in: request, subject: subject, was: deadlines[lab])
            // A new deadline selects its lab.
            guard ticked.contains(lab) || (due != nil && due != deadlines[lab]) else { continue }
            labs[lab] = .some(due)
            owners[lab] = groups.owner(of: lab, in: change.old)
            let course = request.fields[LabGroup.courseField(ofLab: lab)] ?? ""
            if due != deadlines[lab] || owners[lab] == nil, due != nil || !course.isEmpty {
                owners[lab] = groups.owner(of: lab, named: course.isEmpty ? owners[lab]?.course : course)
            }
        }
        for group in groups {
            let subject = "The due date of “\(group.title)”"
            guard let due = try DeadlineField.seconds(group.field, in: request, subject: subject) else { continue }
            let own = group.labs.filter { owners[$0] == nil || owners[$0]?.field == group.field }
            let selected = own.filter { labs[$0] != nil }
            for lab in selected.isEmpty ? own : selected {
                try stored.requireUnchanged(LabGroup.field(ofLab: lab), since: request.fields)
                labs[lab] = due
                owners[lab] = group
            }
        }
        // The form does not show a lab whose file has errors at the moment, or whose pack has been removed.
        for (id, lab) in catalogue.labs where change.old.assignments[id]?.exam == nil {
            change.schedule.assignments[id] = try labs[id].map { try assignment(of: lab, due: $0, in: change.schedule) }
            guard let owner = owners[id] else { continue }
            change.schedule.assignments[id]?.course =
                owner.field == groups.listing(id).first?.field ? nil : owner.course
        }
        if change.old.assignments.contains(where: { $1.isImplicit && change.schedule.assignments[$0] == nil }) {
            // Removing a lab from a class with all labs chooses the others.
            for lab in change.schedule.labs { change.schedule.assignments[lab]?.isImplicit = false }
        }
        let deleted = catalogue.orderedLabs.filter { deadlines[$0] != nil && labs[$0] == nil }
        if !deleted.isEmpty, request.fields["preview"] != nil {
            let titles = deleted.map { "“\(catalogue.title(ofLab: $0))”" }
            change.warnings.append("This deletes the dates and rules of \(listed(titles)).")
        }
        let replaced = labsLosingOwnDate(in: groups, from: deadlines, to: change.schedule.homeworkDeadlines)
        if !replaced.isEmpty, request.fields["preview"] != nil {
            change.warnings.append("One due date for several labs replaces the saved dates of \(listed(replaced)).")
        }
        let path: String = request.address.path("labs")
        return try change.save(reason: "Labs or due dates changed", from: path, on: .labs)
            ?? .seeOther(path, notice: Change.labs)
    }

    /// The titles and old dates of labs that get a common date with others of their course, whose dates differed.
    ///
    /// It compares dates, because the page's script sends a course's date in the fields of its labs.
    private func labsLosingOwnDate(in groups: [LabGroup], from old: [String: Int64], to new: [String: Int64])
        -> [String]
    {
        var merged: Set<String> = []
        for group in groups {
            let labsByDate: [Int64?: [String]] = Dictionary(grouping: group.labs) { new[$0] }
            for (date, labs) in labsByDate where date != nil {
                let oldDates: [Int64?] = labs.map { old[$0] }
                if Set(oldDates).count > 1 { merged.formUnion(labs) }
            }
        }
        return request.catalogue.orderedLabs.compactMap { lab -> String? in
            guard merged.contains(lab), let date = old[lab], date != new[lab] else { return nil }
            return "“\(request.catalogue.title(ofLab: lab))” (\(request.dates.text(date)))"
        }
    }

    /// A lab that is new to the class becomes Homework. The others keep their rules.
    private func assignment(of lab: Lab, due: Int64?, in schedule: Schedule) throws -> Assignment {
        var rules = schedule.rules(for: lab, courses: request.catalogue.courses)
        guard due != rules.due else { return rules }
        let old: Assignment = rules
        let skipped = rules.moveDue(to: due, in: request.dates, now: request.now)
        rules.followsPlatform = false
        rules.limitModesIfFirstDue(since: old, lab: lab, courses: request.catalogue.courses)
        let problems: [Assignment.Field: String] = rules.problems(for: lab)
        guard let problem = skipped.values.min() ?? problems[.due] ?? problems[.closes] else { return rules }
        throw SiteError(
            .badRequest, "\u{201C}\(request.catalogue.title(ofLab: lab.id))\u{201D}: \(problem) Change its rules first."
        )
    }
}
