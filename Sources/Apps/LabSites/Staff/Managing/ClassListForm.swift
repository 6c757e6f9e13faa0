import Classroom
import Foundation
import HTTPTypes
import Hummingbird
import LabEngine
import LabServer
import LabViews
import Storage
import SystemIO

/// What an administrator does on the list of classes.
struct ClassListForm {
    enum Action: String, CaseIterable {
        case create, link, export, delete
        case addAdministrator = "add-administrator"
        case removeAdministrator = "remove-administrator"
    }

    let request: StaffRequest

    private var classes: ClassStore { request.classes }

    func perform() throws -> Response {
        switch try request.action(Action.self) {
        case .create: return try create()
        case .addAdministrator: return try addAdministrator()
        case .link: return try link(for: person(in: classes.administrators()))
        case .removeAdministrator: return try removeAdministrator(person(in: classes.administrators()))
        case .export: return try export(person(in: classes.peopleWithoutClass()))
        case .delete: return try delete(person(in: classes.peopleWithoutClass()))
        }
    }

    private func create() throws -> Response {
        let labClass = try classes.addClass(named: request.name(), clock: request.now)
        if let zone = request.fields["time-zone"], TimeZoneChoice.isValid(zone) {
            try classes.changeClass(labClass.id) { $0.timeZone = zone }
        }
        return .seeOther(ClassAddress(labClass).path("people"), notice: Change.created)
    }

    private func addAdministrator() throws -> Response {
        let name = try request.name()
        let isTaken = try classes.administrators().contains { LearnerName.key($0.name) == LearnerName.key(name) }
        guard !isTaken, !LearnerName.isReserved(name) else {
            throw SiteError(.conflict, "The name \(name) is already taken.")
        }
        return try link(for: classes.addAdministrator(named: name, clock: request.now))
    }

    private func link(for person: Person) throws -> Response {
        let link = try IssuedLink(for: person, request)
        return .secretPage(ClassListPage.frame(link.title, link.markup(back: ClassAddress.list)))
    }

    private func removeAdministrator(_ person: Person) throws -> Response {
        guard request.fields.isConfirmed else {
            let (subject, owner) = person.id == request.visitor.id ? ("You", "your") : ("They", "their")
            return ask(
                "Remove \(person.name) as administrator?", "\(subject) will only have access to \(owner) own classes.",
                button: "Remove", .removeAdministrator, person)
        }
        try classes.removeAdministrator(person.id)
        return .seeOther(ClassAddress.list, notice: Change.role)
    }

    private func export(_ person: Person) throws -> Response {
        .export(try JSONEncoder.sorted().encode(classes.progress.export(person: person.id)), of: person.name)
    }

    private func delete(_ person: Person) throws -> Response {
        guard request.fields.isConfirmed else {
            return ask(
                "Delete \(person.name)?", "This deletes their name, attempts and links. It cannot be undone.",
                button: "Delete", .delete, person)
        }
        try classes.progress.delete(person: person.id)
        return .seeOther(ClassAddress.list, notice: Change.deleted)
    }

    private func person(in people: [Person]) throws -> Person {
        let id: PersonID? = request.id("person")
        guard let person = people.first(where: { $0.id == id }) else {
            throw SiteError(.notFound, "This person is no longer in the list.")
        }
        return person
    }

    private func ask(_ title: String, _ text: String, button: String, _ action: Action, _ person: Person) -> Response {
        let confirmation = Confirmation(
            title: title, details: "<p>\(text)</p>", button: button, action: ClassAddress.list,
            fields: [("do", action.rawValue), ("person", String(person.id))])
        return .page(ClassListPage.frame(title, confirmation.markup))
    }
}
