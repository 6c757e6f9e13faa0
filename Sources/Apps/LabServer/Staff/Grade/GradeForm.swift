import Classroom
import Foundation
import Grading
import Hummingbird
import Storage

/// Overrides a grade, excuses a learner, or accepts work that does not count by itself.
struct GradeForm {
    enum Action: String, CaseIterable {
        case set, excuse, clear, accept, exclude
    }

    let target: GradeRequest

    private var request: ClassRequest { target.request }

    func perform() throws -> Response {
        switch try request.staff.action(Action.self) {
        case .set: try save(GradeOverride(points: points(), reason: reason()))
        case .excuse: try save(GradeOverride(points: nil, reason: reason()))
        case .clear: if target.grade?.override != nil { try save(nil) }
        case .accept: try setAccepted(true)
        case .exclude: try setAccepted(false)
        }
        return .seeOther(target.path, notice: Change.grade)
    }

    private func save(_ override: GradeOverride?) throws {
        try target.grader.setOverride(
            override, of: target.lab, for: target.person.id, in: request.labClass, by: request.visitor.id,
            now: request.now)
    }

    private func points() throws -> Double {
        guard let points = request.fields["points"].flatMap(Points.value), (0...target.maximum).contains(points) else {
            throw SiteError(.badRequest, "Enter a grade from 0 to \(Points.text(target.maximum)).")
        }
        return Points.rounded(points)
    }

    private func reason() throws -> String {
        let text: String = request.fields.message("reason")
        guard !text.isEmpty else { throw SiteError(.badRequest, "Enter a reason.") }
        guard text.utf8.count <= GradeOverride.maxReasonBytes else {
            throw SiteError(.contentTooLarge, "The reason is longer than \(GradeOverride.maxReasonBytes) bytes.")
        }
        return text
    }

    private func setAccepted(_ isAccepted: Bool) throws {
        let id: Int64? = request.staff.id("attempt")
        guard let attempt = target.work.attempts.first(where: { $0.attempt.id == id && $0.isGradedWork }) else {
            throw SiteError(.notFound, "This learner has no such attempt at this lab.")
        }
        try target.grader.recordingChanges(
            in: request.labClass.id, people: [target.person.id], by: request.visitor.id,
            reason: isAccepted ? "Other work accepted" : "Other work no longer accepted", now: request.now
        ) { try request.classes.setAccepted(isAccepted, attempt, in: request.labClass.id) }
    }
}
