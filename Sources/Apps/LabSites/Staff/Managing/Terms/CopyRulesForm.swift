import Classroom
import HTTPTypes
import Hummingbird
import LabServer
import Storage
import Wording

/// Gives a class the packs and assignments of an earlier one, or opens it without them.
struct CopyRulesForm {
    enum Action: String {
        case copy, open
    }

    let request: ClassRequest
    /// The other classes that the visitor teaches, newest first. Anybody else's could reveal an exam.
    let sources: [LabClass]

    init(_ request: ClassRequest) throws {
        self.request = request
        sources = try request.classes.memberships(of: request.visitor).reversed().filter {
            $0.role >= .instructor && $0.labClass.id != request.labClass.id && !$0.labClass.awaitsRules
        }.map(\.labClass)
    }

    var path: String { request.address.path(ClassAddress.copyRulesPart) }

    func perform() throws -> Response {
        switch try request.staff.action(Action.self) {
        case .copy: return try copy()
        case .open:
            try request.classes.stopAwaitingRules(in: request.labClass.id)
            return .seeOther(request.address.path("labs"), notice: Change.opened)
        }
    }

    private func copy() throws -> Response {
        let (classes, id) = (request.classes, request.labClass.id)
        guard let source = sources.first(where: { String($0.id) == request.fields["source"] }) else {
            throw SiteError(.badRequest, "Choose a class that you teach.")
        }
        let copy = try classes.planCopy(of: source, into: id, days: MovedDays.value(in: request.fields))
        var change = try RuleChange(request)
        copy.apply(to: &change.schedule)
        let copied = change.schedule.assignments.filter { copy.assignments[$0.key] != nil }
        change.question = try CopyRulesPage(form: self).preview(of: copied, packs: copy.packs, from: source)
        let overdue = copied.values.count { $0.due ?? .max < request.now }
        if overdue > 0 {
            change.warnings = ["\(counted(overdue, "due date")) would be in the past, which can release solutions."]
        }
        return try change.save(reason: "Rules copied from \(source.name)", from: path, on: .settings) {
            try classes.addPacks(of: copy, clock: request.now)
            try classes.changeClass(id) { $0.timeZone = source.timeZone }
            try classes.stopAwaitingRules(in: id)
        } ?? .seeOther(request.address.path("labs"), notice: Change.rulesCopied)
    }
}
