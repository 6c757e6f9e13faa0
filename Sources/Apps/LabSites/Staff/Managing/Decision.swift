import Classroom
import Grading
import Hummingbird
import LabEngine
import LabServer
import LabViews
import Storage
import Wording

/// A change by an instructor that may alter grades. It is tried in a transaction, which is rolled back if the
/// instructor has not seen its consequences yet.
struct Decision {
    /// For a change that always needs a confirmation.
    struct Question {
        let title: String
        let details: Markup
        let button: String
    }

    private struct Unconfirmed: Error {
        let confirmation: Confirmation
    }

    let request: ClassRequest
    /// Recorded in the history of the grades that change.
    let reason: String
    /// The path that the form was posted to.
    let path: String
    let tab: ClassFrame.Tab
    /// The people whose grades it can affect; nil for all.
    var people: [PersonID]?
    var question: Question?
    /// Any warning also requires a confirmation.
    var warnings: [String] = []

    /// The pages' forms have this field. Programs that send a form without it get no preview of the grades.
    static let previewField: Markup = .hidden("preview", "1")
    /// The field with the digest of the preview that was confirmed.
    static let digestField = "previewed"
    static let outdated = Notice(
        problem: "Something has changed since your preview, so nothing was saved. Review it again.")

    /// Applies the change and returns nil, or returns the preview if it needs confirmation first.
    ///
    /// - Parameter precondition: Runs first in the same transaction.
    func make(_ change: () throws -> Void, precondition: () throws -> Void = {}) throws -> Response? {
        let grader: ClassGrader = try request.grader
        do {
            try request.classes.progress.transaction {
                try precondition()
                try grader.recordingChanges(
                    in: request.labClass.id, people: people, by: request.visitor.id, reason: reason, now: request.now,
                    change, review: review)
            }
            return nil
        } catch let error as Unconfirmed {
            let notice: Notice? = request.fields[Self.digestField] == nil ? nil : Self.outdated
            return .page(request.frame(tab).page(error.confirmation.title, notice: notice, error.confirmation.markup))
        }
    }

    private func review(_ differences: [GradeDifference]) throws {
        let fields: FormFields = request.fields
        let digest: String = SHA256Text.of(differences.digest + warnings.joined())
        let needsConfirmation: Bool =
            question != nil || !warnings.isEmpty || fields["preview"] != nil && !differences.isEmpty
        if fields[Self.digestField].map({ $0 == digest }) ?? (fields.isConfirmed || !needsConfirmation) { return }

        let notices: [Markup] = warnings.map { "<p class=\"notice\">\($0)</p>" }
        let table = GradeChangeTable(differences: differences, catalogue: request.catalogue)
        let changes: Markup =
            "<p>\(table.summary) Nothing has been saved yet.</p><div class=\"differences\">\(table.markup)</div>"
        let title: String =
            differences.isEmpty ? "Save this change?" : "This changes \(counted(differences.count, "grade"))"
        var confirmation = Confirmation(
            title: question?.title ?? title,
            details:
                "\(question?.details)\(notices)\(differences.isEmpty ? "<p class=\"dim\">No grade changes.</p>" : changes)",
            button: question?.button ?? "Save", action: path,
            fields: fields.pairs.filter { ![Self.digestField, Confirmation.field].contains($0.name) } + [
                (Self.digestField, digest)
            ])
        confirmation.isDangerous =
            question != nil || !warnings.isEmpty || differences.contains { $0.direction == .lowered }
        throw Unconfirmed(confirmation: confirmation)
    }
}
