import Classroom
import Grading
import Hummingbird
import LabEngine
import LabServer
import LabViews
import Storage
import Wording

/// A change by an instructor that may alter grades. It is only saved once the instructor has seen its consequences.
struct Decision {
    /// For a change that always needs a confirmation.
    struct Question {
        let title: String
        let details: Markup
        let button: String
        var isDangerous = true
    }

    private struct Unconfirmed: Error {
        let confirmation: Confirmation
    }

    private struct Tried: Error {}

    let request: ClassRequest
    /// Recorded in the history of the grades that change.
    let reason: String
    /// The path that the form was posted to.
    let path: String
    let tab: ClassFrame.Tab
    /// Where Cancel leads; by default to `path`.
    var back: String?
    /// The people whose grades it can affect; nil for all. See `ClassGrader.recordingChanges`.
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
        try previewing { try record(change, precondition: precondition, review: review) }
    }

    /// Like `make`, for a change that is too large for one transaction. Each batch of `items` is saved by itself.
    func make<Item>(for items: [Item], _ change: ([Item]) throws -> Void) throws -> Response? {
        let batches = request.classes.progress.batches(of: items, size: DataStore.peoplePerTransaction)
        var differences: [GradeDifference] = []
        for batch in batches {
            do {
                try record {
                    try change(batch)
                } review: {
                    differences += $0
                    throw Tried()
                }
            } catch is Tried {}
        }
        return try previewing {
            try review(differences.sorted { $0.name.lowercased() < $1.name.lowercased() })
            for batch in batches {
                try record {
                    try change(batch)
                } review: { _ in
                }
            }
        }
    }

    private func record(
        _ change: () throws -> Void, precondition: () throws -> Void = {}, review: ([GradeDifference]) throws -> Void
    ) throws {
        try request.grader.recordingChanges(
            in: request.labClass.id, people: people, by: request.visitor.id, reason: reason, now: request.now,
            change, precondition: precondition, review: review)
    }

    private func previewing(_ save: () throws -> Void) throws -> Response? {
        do {
            try save()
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
        let schedule = try request.classes.schedule(of: request.labClass)
        let table = GradeChangeTable(differences: differences) { request.catalogue.title(of: $0, in: schedule) }
        let changes: Markup =
            "<p>\(table.summary) Nothing has been saved yet.</p><div class=\"differences\">\(table.markup)</div>"
        // Beside a warning, this would read as a promise that nothing is lost.
        let unchanged: Markup = warnings.isEmpty ? "<p class=\"dim\">No grade changes.</p>" : ""
        let title: String =
            differences.isEmpty ? "Save this change?" : "This changes \(counted(differences.count, "grade"))"
        var confirmation = Confirmation(
            title: question?.title ?? title,
            details:
                "\(question?.details)\(notices)\(differences.isEmpty ? unchanged : changes)",
            button: question?.button ?? "Save", action: path,
            fields: fields.pairs.filter { ![Self.digestField, Confirmation.field].contains($0.name) } + [
                (Self.digestField, digest)
            ], back: back)
        confirmation.isDangerous =
            question?.isDangerous ?? false || !warnings.isEmpty || differences.contains { $0.direction == .lowered }
        throw Unconfirmed(confirmation: confirmation)
    }
}
