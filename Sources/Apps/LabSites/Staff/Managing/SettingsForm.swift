import Classroom
import Grading
import HTTPTypes
import Hummingbird
import LabHosting
import LabServer
import LabViews
import Storage
import Wording

struct SettingsForm {
    enum Action: String, CaseIterable {
        case save, delete, end, reopen, copy
        case timeZone = "time-zone"
        case newCode = "new-code"
    }

    let request: ClassRequest

    private var classes: ClassStore { request.classes }
    private var labClass: LabClass { request.labClass }
    private var path: String { request.address.path("settings") }

    func perform() throws -> Response {
        let action: Action = try request.staff.action(Action.self)
        if labClass.ended != nil, ![.reopen, .copy, .delete].contains(action) { throw SiteError.classHasEnded }
        return switch action {
        case .save: try save()
        case .timeZone: try setTimeZone()
        case .newCode: try replaceCode()
        case .delete: try delete()
        case .end: try end()
        case .reopen: try reopen()
        case .copy: try copy()
        }
    }

    static func storedValues(_ labClass: LabClass) -> StoredValues {
        StoredValues([
            ("name", labClass.name), ("time-zone", labClass.timeZone), ("admission", labClass.admission.rawValue),
            ("home-work", labClass.countsHomeWork ? "on" : nil),
            ("hide-bundled", labClass.hidesBundledLabs ? "on" : nil),
        ])
    }

    private func save() throws -> Response {
        let request: ClassRequest = self.request.with(try Self.storedValues(labClass).merged(into: self.request.fields))
        let (name, zone) = (try request.staff.name(), try timeZone(in: request.fields))
        guard let admission = request.fields["admission"].flatMap(LabClass.Admission.init(rawValue:)) else {
            throw SiteError(.badRequest, "Choose who can join.")
        }
        var change = try RuleChange(self.request)
        change.schedule.labClass.countsHomeWork = request.fields["home-work"] != nil
        let reason: String = zone == labClass.timeZone ? "The setting for work from home changed" : "Settings changed"
        return try change.save(reason: reason, from: path, on: .settings) {
            try classes.changeClass(labClass.id) {
                ($0.name, $0.timeZone, $0.admission) = (name, zone, admission)
                $0.hidesBundledLabs = request.fields["hide-bundled"] != nil
            }
        } ?? .seeOther(path, notice: Change.settings)
    }

    private func setTimeZone() throws -> Response {
        let zone = try timeZone(in: request.fields)
        try classes.changeClass(labClass.id) { $0.timeZone = zone }
        let tab: ClassFrame.Tab = request.fields["tab"] == ClassFrame.Tab.labs.rawValue ? .labs : .settings
        return .seeOther(request.address.path(tab.rawValue), notice: Change.timeZone)
    }

    private func timeZone(in fields: FormFields) throws -> String {
        guard let zone = fields["time-zone"], TimeZoneChoice.isValid(zone) else {
            throw SiteError(.badRequest, "Choose a time zone from the list.")
        }
        return zone
    }

    private func replaceCode() throws -> Response {
        guard request.fields.isConfirmed else {
            let details: Markup = """
                <p>\(labClass.code.description) and its join link stop working. Members keep their access.</p>
                """
            return request.frame(.settings).ask(confirmation("Replace the join code?", details, "Replace", .newCode))
        }
        try classes.replaceCode(of: labClass.id)
        return .seeOther(path, notice: Change.code)
    }

    private func end() throws -> Response {
        let details: Markup = """
            <p>The class becomes read-only, and nobody can join it. Later work changes no grade, and no more grades are
            sent to a learning platform.</p>
            <p>You can still download the grades, and you can reopen the class.</p>
            """
        let decision = Decision(
            request: request, reason: "Class ended", path: path, tab: .settings,
            question: .init(title: "End \(labClass.name)?", details: details, button: "End class"),
            warnings: try EndWarnings(request).all())
        return try decision.make { try classes.setEnded(request.now, of: labClass.id) }
            ?? .seeOther(path, notice: Change.ended)
    }

    private func reopen() throws -> Response {
        try Decision(request: request, reason: "Class reopened", path: path, tab: .settings).make {
            try classes.setEnded(nil, of: labClass.id)
        } ?? .seeOther(path, notice: Change.reopened)
    }

    private func copy() throws -> Response {
        guard request.visitor.isAdministrator else {
            throw SiteError(.forbidden, "Only an administrator can create classes.")
        }
        let days = try MovedDays.value(in: request.fields)
        let copy: LabClass = try classes.copy(labClass, named: request.staff.name(), days: days, clock: request.now)
        return .seeOther(ClassAddress(copy).path("labs"), notice: Change.copied)
    }

    private func delete() throws -> Response {
        guard request.fields.isConfirmed else { return .page(try deletionPage(notice: nil)) }
        guard LearnerName.key(request.fields["name"] ?? "") == LearnerName.key(labClass.name) else {
            let notice = Notice(problem: "That is not the name of the class. Nothing was deleted.")
            return .page(try deletionPage(notice: notice), status: .badRequest)
        }
        let deleted: [Person] = try classes.deleteClass(labClass.id)
        guard deleted.contains(where: { $0.id == request.visitor.id }) else {
            return .seeOther(ClassAddress.list, notice: Change.classDeleted)
        }
        return .page(MessagePage.markup("It was your only class, so you are signed out.", title: "Class deleted"))
    }

    private func deletionPage(notice: Notice?) throws -> String {
        let leaving: [Person] = try classes.people(onlyIn: labClass.id)
        let staying = try classes.members(of: labClass.id).count - leaving.count
        let includesVisitor = leaving.contains { $0.id == request.visitor.id }
        let people = counted(leaving.count, "person", plural: "people") + (includesVisitor ? ", including you," : "")
        let others = counted(staying, "person", plural: "people")
        let details: Markup = """
            <p>This deletes, permanently:</p>
            <ul>
              \(if: !leaving.isEmpty, "<li>\(people) with all of their work</li>")
              <li>the roster, assignments, extensions, overrides, help requests and uploaded submissions</li>
            </ul>
            \(if: staying > 0, "<p>Attempts are kept for \(others) with access to another class.</p>")
            <p>You may want to <a href="\(url: request.address.path("grades"))">download the grades</a> and <a
              href="\(url: request.address.path("export"))">export the class</a> first.</p>
            \(Markup.nameField("Type the name of the class to confirm", value: ""))
            """
        let question = confirmation("Delete \(labClass.name)?", details, "Delete class", .delete)
        return request.frame(.settings).page(question.title, notice: notice, question.markup)
    }

    private func confirmation(_ title: String, _ details: Markup, _ button: String, _ action: Action) -> Confirmation {
        Confirmation(title: title, details: details, button: button, action: path, fields: [("do", action.rawValue)])
    }
}
